// Each template from its creation in a subfolder: its picture, an edit that is not saved, the line of an arrow, and a planted bug.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { pick } from '../../support/vscode/debugging.ts';
import { useSharedWorkbench, waitForRunsToEnd, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 5 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

async function accept(text: string): Promise<void> {
  await workbench.page.locator('.quick-input-widget').getByText(text).first().waitFor();
  await workbench.execute('workbench.action.acceptSelectedQuickOpenItem');
}

async function expectRunOfApp(window: Workbench, screenshot: string): Promise<void> {
  const timeline = await window.timeline('.status .counts');
  await timeline.getByText('messages among 4 nodes').filter({ visible: true }).first().waitFor();
  await window.takeScreenshot(screenshot);
  expect(await timeline.locator('.status').textContent()).toContain('ended normally');
  await timeline.locator('.status').click();
  expect(await timeline.locator('.run-facts').textContent()).toMatch(/4\sprocesses/);
}

/** Replaces a text in a file of app/, and leaves the file open and unsaved. */
async function edit(id: string, { file, from, to }: Edit): Promise<void> {
  const isDirty = await workbench.evaluate(
    async ({ window, Range, Uri }, path, before, after) => {
      const editor = await window.showTextDocument(Uri.file(path), { preview: false });
      const { document } = editor;
      const start = document.getText().indexOf(before);
      if (start < 0) throw new Error(`${path} lacks ${before}`);
      await editor.edit((change) =>
        change.replace(new Range(document.positionAt(start), document.positionAt(start + before.length)), after),
      );
      return document.isDirty;
    },
    join(workspace, id, 'app', file),
    from,
    to,
  );
  expect(isDirty).toBe(true);
}

/** Waits until the panel shows a run of this project that has ended. */
function endedRun(id: string): Promise<Frame> {
  return workbench.timeline(`.run-status:has(.run-title:has-text("${id}: ")) .counts`);
}

async function click(id: string, name: string): Promise<void> {
  await (await endedRun(id)).getByRole('button', { name, exact: true }).click();
}

function lineAtCursor(): Promise<string | undefined> {
  return workbench.evaluate(({ window: { activeTextEditor: editor } }) => editor?.document.lineAt(editor.selection.active.line).text);
}

function listProblems(): Promise<string[]> {
  return workbench.evaluate(({ languages }) =>
    languages.getDiagnostics().flatMap(([, all]) => all.map(({ source, message }) => `${source}: ${message}`)),
  );
}

interface Edit {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const randomState: Edit = { file: 'machine.ts', from: 'set(lock, owner)', to: 'set(lock, owner + Math.random())' };

/** `file` is not the main one. `call` is a part of the line that sends the message `arrow`. */
const journeys = [
  {
    id: 'rpc',
    view: 'Messages',
    file: 'contract.ts',
    arrow: 'addNote',
    call: 'api.addNote',
    bug: { file: 'main.ts', from: "await api.addNote({ text: 'make tea' })", to: 'api.getNote({ id: 9 })' },
    problem: 'There is no note 9',
  },
  {
    id: 'actors',
    view: 'Messages',
    file: 'actors.ts',
    arrow: 'add',
    call: 'counter.tell',
    bug: { file: 'main.ts', from: 'actors.counter', to: 'actors.countre' },
    problem: "doesn't export this actor",
  },
  {
    id: 'fetch',
    view: /Lanes|Overview/,
    file: 'standIn.ts',
    arrow: 'POST',
    call: 'fetchWithProgress(',
    bug: { file: 'main.ts', from: '{id}', to: '{customerId}' },
    problem: 'customerId',
  },
  {
    id: 'raft',
    view: 'Messages',
    file: 'machine.ts',
    arrow: 'POST /v3/apply',
    call: 'await ',
    bug: randomState,
    problem: 'differ after entry',
  },
];

describe.each(journeys)('the template $id', ({ id, view, file, arrow, call, bug, problem }) => {
  it('shows its own picture when it is created, without the problems of the run before', async () => {
    const { page } = workbench;
    await workbench.evaluate(({ commands }, name) => void commands.executeCommand('traceConcurrency.newFromTemplate', name), id);
    await page.locator('.quick-input-widget .label-name', { hasText: /^\s*\.\.\s*$/ }).waitFor();
    await page.getByRole('button', { name: 'Create Here' }).click();
    await accept('Name of the new project');
    await waitFor(() => existsSync(join(workspace, id, 'package-lock.json')), 'the installation', 3 * timeoutMs);
    const timeline = await endedRun(id);
    await timeline.locator('.views [aria-pressed=true]', { hasText: view }).waitFor();
    await timeline.locator('.finding-lines :is(strong, .text)').first().waitFor();
    await workbench.takeScreenshot(`template-${id}`);
    expect(await timeline.locator('.status').textContent()).toContain('ended normally');
    expect((await listProblems()).filter((text) => !text.includes(`· ${id}: `))).toEqual([]);
  });

  it('runs an unsaved edit with the run button of another file', async () => {
    await workbench.clearNotifications();
    const before = await endedRun(id);
    await edit(id, { file: 'main.ts', from: 'import ', to: "process.getBuiltinModule('fs').writeFileSync('edited', '');\nimport " });
    await workbench.open(`${id}/app/${file}`);
    await workbench.page.getByRole('button', { name: 'Run App with Timeline' }).last().click();
    await waitFor(() => existsSync(join(workspace, id, 'edited')) && before.isDetached(), 'the edited program to run');
  });

  it('opens the call in app/ from its arrow', async () => {
    await endedRun(id);
    await waitForRunsToEnd(workbench);
    const timeline = await endedRun(id);
    await timeline.locator('.views').getByRole('button', { name: 'Messages' }).click();
    await timeline.locator('.message-names li').first().waitFor({ state: 'attached' });
    const search = timeline.getByRole('searchbox', { name: 'Find a name, node or mark' });
    await search.fill(arrow);
    await search.press('Enter');
    await timeline.locator('.messages').getByRole('tab', { name: 'Selection' }).click();
    await timeline.locator('.headline:visible', { hasText: `sent ${arrow}` }).waitFor();
    await timeline
      .locator('.messages .panel')
      .getByText(/^main\.ts:\d+$/)
      .first()
      .click();
    await expect.poll(lineAtCursor).toContain(call);
    await workbench.takeScreenshot(`template-${id}-arrow`);
  });

  it('reports an unsaved bug after Run Again', async () => {
    await edit(id, bug);
    await click(id, 'Run Again');
    await workbench.timeline('.status .failed');
    await expect.poll(listProblems).toContainEqual(expect.stringMatching(`· ${id}: main.ts: .*${problem}`));
    await workbench.takeScreenshot(`template-${id}-bug`);
    await waitForRunsToEnd(workbench);
  });
});

it('Find a Failure names the entry after which the states of raft differ', async () => {
  const settings = join(workspace, 'raft/.vscode/settings.json');
  writeFileSync(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, 'utf8')), 'traceConcurrency.explore.runs': 3 }));
  await click('raft', 'Find a Failure');
  await workbench.page.getByText('Invariants of raft: main.ts').waitFor();
  await workbench.takeScreenshot('template-invariants');
  await accept('raft/invariants.ts');
  await workbench.timeline('body:has(> h1:has-text("raft: main.ts")):has-text("differ after entry")');
  // The timeline of the failing run opens last, and takes the focus.
  await workbench.timeline('.status :text("simulated:")');
  await workbench.takeScreenshot('template-broken');
});

it('Search Again takes the unsaved fix, and shows a run although none has failed', async () => {
  await edit('raft', { ...randomState, from: randomState.to, to: randomState.from });
  await (await workbench.timeline('text=Search Again')).getByText('Search Again').click();
  await workbench.timeline('text=No failure in 3 runs');
  const simulated = await workbench.timeline('.status :text("simulated run")');
  await simulated.getByText('messages among 4 nodes').filter({ visible: true }).first().waitFor();
  await workbench.takeScreenshot('template-break');
});

it('runs the app with F5 from the file that was opened first', async () => {
  await workbench.execute('traceConcurrency.closeTimelinePanel');
  await workbench.open('raft/app/machine.ts');
  await workbench.page.locator('.part.statusbar').press('F5');
  await pick(workbench, 'Node.js with Timeline');
  await expectRunOfApp(workbench, 'template-f5-subfolder');
});

it('runs the app with F5 in its own window', async ({ onTestFinished }) => {
  const own = await workbench.openWorkspace(join(workspace, 'raft'));
  onTestFinished(() => own.page.close());
  await own.open('app/machine.ts');
  await own.page.locator('.part.statusbar').press('F5');
  // The question comes only if the Node.js of the login shell is too old.
  const offer = own.page.getByRole('button', { name: /^Use Node\.js/ });
  await offer.or(own.page.locator('.part.panel:visible')).first().waitFor();
  if (await offer.isVisible()) await offer.click();
  await expectRunOfApp(own, 'template-f5');
});
