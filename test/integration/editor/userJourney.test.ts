// The journey of tracing, live: a program is run, watched, stopped and run again. Each test goes on where the one before has ended.

import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { isThorough, onlyThorough } from '../../support/thorough.ts';
import { findProcesses } from '../../support/vscode/processes.ts';
import { selectWithKeys } from '../../support/vscode/selectWithKeys.ts';
import { closeEditors, configure, useSharedWorkbench, withoutTimeline, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

const themes = [
  ['Light Modern', 'vs', 'light'],
  ...onlyThorough(
    ['Default High Contrast Light', 'hc-light', 'contrast-light'],
    ['Default High Contrast', 'hc-black', 'contrast-dark'],
    ['Dark Modern', 'vs-dark', 'dark'],
  ),
] as const;

const pollOptions = { timeout: timeoutMs, interval: 200 };

/** Returns the visible time range as text, or null before the first paint. */
const visibleRange = (timeline: Frame): Promise<string | null> => timeline.locator('.minimap .window').getAttribute('aria-valuetext');
const callsOfStep = (timeline: Frame): Promise<string> => timeline.locator('.labels .row:has-text("step") .facts').innerText();

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
/** The server keeps the terminals of closed windows for a while. */
let earlierTerminals: readonly number[] = [];
const findTerminals = (): readonly number[] =>
  findProcesses(workbench.server, 'terminalMain.cjs').filter((pid) => !earlierTerminals.includes(pid));
useSharedWorkbench((shared) => {
  workbench = shared;
  earlierTerminals = findTerminals();
});

const waitForOutput = (text: RegExp): Promise<void> =>
  workbench.page.locator('.terminal-wrapper.active .xterm-rows', { hasText: text }).waitFor();

describe('packaged extension', () => {
  /** Calls `read` until it returns the same value twice within a second. */
  const waitUntilStable = (read: () => Promise<string | null>, what: string): Promise<string> =>
    waitFor(async () => {
      const before = await read();
      await workbench.page.waitForTimeout(1000);
      return before === (await read()) && before;
    }, what);

  it('Ctrl+K F5 runs the current file, and shows its lanes while it runs', async () => {
    await workbench.open('slow.ts');
    await workbench.page.locator('.editor-actions a[aria-label^="Run Current File"]').waitFor();
    await workbench.page.locator('.view-line', { hasText: 'const rounds' }).click();
    // Try again, because an editor that was just opened may ignore keys. But a second run would replace the timeline of the first one.
    await waitFor(async () => {
      for (const key of ['Control+K', 'F5']) await workbench.page.keyboard.press(key);
      await workbench.page.locator('.statusbar-item', { hasText: 'slow.ts' }).waitFor({ timeout: 30_000 });
      return true;
    }, 'the run that the keys start');
    const timeline = await workbench.timeline();
    const first = await callsOfStep(timeline);
    expect(tracesIn(workspace)).toEqual([]);
    await timeline.locator('.status .recording', { hasText: /^recording/ }).waitFor();
    await waitFor(async () => (await callsOfStep(timeline)) !== first, 'more tasks');
    // The second line of output opens the terminal.
    await waitForOutput(/round\s\d+\s*round\s\d/);
    await workbench.takeScreenshot('live');
  });

  it('a click in the status bar shows the hidden timeline, which has kept its time range and goes on growing', async () => {
    const timeline = await workbench.timeline();
    // Zooming in stops following the latest events.
    await timeline.locator('.timeline').press('w');
    const selectedRange = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
    // A file covers the timeline only if they share a group.
    await workbench.page.locator('.editor-group-container.locked').waitFor();
    await workbench.execute('workbench.action.joinAllGroups');
    // Until the extension has unlocked the only group, VS Code opens a file in a new one.
    await workbench.page.locator('.editor-group-container.locked').waitFor({ state: 'detached' });
    await workbench.open('slow.ts');
    await waitFor(async () => (await workbench.timelines()).length === 0, 'the timeline to be hidden');
    await workbench.page.locator('.statusbar-item', { hasText: 'slow.ts' }).click();
    const again = await workbench.timeline('.status .recording');
    const shown = await callsOfStep(again);
    await waitFor(async () => (await callsOfStep(again)) !== shown, 'more tasks');
    expect(await visibleRange(again)).toBe(selectedRange);
  });

  it('Stop in the status bar ends the program, and keeps the terminal and its output', async () => {
    await workbench.page.locator('.statusbar-item', { hasText: /^\s*Stop$/ }).click();
    await workbench.timeline('.status .outcome:has-text("killed by SIGTERM")');
    await workbench.page.locator('.statusbar-item', { hasText: 'slow.ts' }).waitFor({ state: 'detached' });
    await waitForOutput(/round\s\d+\s*Program\sended\s\(SIGTERM\)/);
    await workbench.takeScreenshot('stopped');
  });

  it('Ctrl+K L shows the latest timeline, where keys select a call and open its source', async () => {
    const { page } = workbench;
    await workbench.open('slow.ts');
    await waitFor(async () => (await workbench.timelines()).length === 0, 'the timeline to be hidden');
    for (const key of ['Control+K', 'L']) await page.keyboard.press(key);
    const timeline = await workbench.timeline();
    await workbench.execute('workbench.action.moveEditorToRightGroup');
    await timeline.locator('.timeline').press('0');
    await selectWithKeys(timeline, 'step');
    await timeline.locator('.timeline').press('Enter');
    await page.locator('.statusbar-item', { hasText: /^Ln [89], Col/ }).waitFor();
    await workbench.execute('cursorTop');
    await timeline.locator('.timeline').press('Escape');
  });

  it('a double-click on a slice or wait opens its source line', async () => {
    const timeline = await workbench.timeline();
    const row = timeline.locator('.labels .row', { hasText: 'step' }).first();
    // The rows are replaced when the recording ends.
    const { y, height } = await waitFor(() => row.boundingBox(), 'the row');
    const lanes = (await timeline.locator('.timeline').boundingBox())!;
    const detail = timeline.locator('[data-page=selection]', { hasText: /step #\d/ });
    // On a busy machine, the start and the exit of the program can fill much of the run.
    const parts = [0.8, 0.5, 0.9, 0.65, 0.3];
    let attempt = 0;
    await waitFor(async () => {
      await workbench.page.mouse.dblclick(lanes.x + lanes.width * parts[attempt++ % parts.length], y + height / 2);
      await detail.waitFor({ timeout: 10_000 });
      return true;
    }, 'a call of the function');
    await workbench.takeScreenshot('selected');
    // The clicks hit a wait in a short run, and a slice in a long one. The line of the item is the first one in its details.
    const line = /slow\.ts:([89])/.exec((await detail.textContent()) ?? '')?.[1];
    expect(line).toBeDefined();
    await workbench.page.locator('.statusbar-item', { hasText: new RegExp(`^Ln ${line}, Col`) }).waitFor();
    await workbench.takeScreenshot('source');
  });

  for (const [label, kind, theme] of themes) {
    it(`applies the theme ${label} immediately`, async () => {
      await workbench.theme(label, kind);
      const timeline = await workbench.timeline();
      await timeline.locator(`html[data-theme=${theme}]`).waitFor({ state: 'attached' });
      // The canvas uses the colors of the editor too.
      await waitFor(
        () =>
          timeline.evaluate(() => {
            const canvas = document.querySelector<HTMLCanvasElement>('.timeline canvas')!;
            const wanted = document.createElement('span');
            wanted.style.color = 'var(--vscode-editor-background)';
            document.body.append(wanted);
            const { color } = getComputedStyle(wanted);
            wanted.remove();
            // A line of the time grid can cover one of the pixels.
            return [2, 6].some((fromRight) => {
              const [red, green, blue] = canvas.getContext('2d')!.getImageData(canvas.width - fromRight, canvas.height - 2, 1, 1).data;
              return color === `rgb(${red}, ${green}, ${blue})`;
            });
          }),
        'the canvas in the new theme',
      );
      await workbench.takeScreenshot(`theme-${theme}`);
    });
  }

  it('Ctrl+Z goes back in the timeline, and F1 opens only the Command Palette', async () => {
    const timeline = await workbench.timeline();
    await timeline.locator('.timeline').press('w');
    const before = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
    await timeline.locator('.timeline').press('0');
    await expect.poll(() => visibleRange(timeline), pollOptions).not.toBe(before);
    await timeline.locator('.timeline').press('Control+z');
    await expect.poll(() => visibleRange(timeline), pollOptions).toBe(before);
    await timeline.locator('.timeline').press('F1');
    await workbench.page.locator('.quick-input-widget input[type="text"]').press('Escape');
    expect(await timeline.getByRole('dialog').count()).toBe(0);
  });

  it('the timeline page can’t make network requests, not even to the VS Code server', async () => {
    const timeline = await workbench.timeline();
    const reached = await timeline.evaluate(async (address) => {
      const image = new Promise<string>((done) => {
        const picture = new Image();
        picture.addEventListener('load', () => done('image'));
        picture.addEventListener('error', () => done('nothing'));
        picture.src = `${address}/favicon.ico`;
      });
      const fetched = fetch(address).then(
        () => 'fetch',
        () => 'nothing',
      );
      return Promise.all([image, fetched]);
    }, workbench.server.url);
    expect(reached).toEqual(['nothing', 'nothing']);
    expect(workbench.blockedRequests.filter((address) => /trace-concurrency|ctrace/.test(address))).toEqual([]);
  });

  it('the next run replaces the terminal and the timeline, and its error stays in view above its findings', async () => {
    writeFileSync(
      join(workspace, 'slow.ts'),
      "setTimeout(() => {\n  throw new Error('out of stock');\n});\n// trace-concurrency-ignore-file event-loop-blocked\n",
    );
    await workbench.execute('workbench.action.focusFirstEditorGroup');
    await workbench.command('Trace Concurrency: Run Current File with Timeline');
    await waitForOutput(
      /Error:\sout\sof\sstock.*Node\.js\sv[\d.]+\s*error:.*stock\s*slow\.ts:2\s\(uncaught-exception\)\s*Program\sended\s\(1\)/s,
    );
    await workbench.timeline('.findings:has-text("out of stock")');
    const tabs = workbench.page.locator('.tab .label-name', { hasText: /Timeline|ctrace/ });
    await expect.poll(() => tabs.allInnerTexts()).toEqual([expect.stringMatching(/^Timeline: slow\.ts \(\d+:\d\d/)]);
    await expect.poll(findTerminals).toHaveLength(1);
    await workbench.takeScreenshot('replaced');
  });

  it('a program that prints nothing opens no terminal and unfolds no folder, until it fails', async () => {
    const { page } = workbench;
    await configure(workbench, withoutTimeline);
    await workbench.execute('workbench.action.closePanel');
    const program = `import { existsSync, writeFileSync } from 'node:fs';
setTimeout(() => writeFileSync('started', ''), 500);
setInterval(() => existsSync('enough') && process.exit(3), 50);\n`;
    writeFileSync(join(workspace, 'slow.ts'), program);
    await page.locator('.view-line', { hasText: 'existsSync' }).first().waitFor();
    // With the focus in the timeline, the command takes the source that is visible.
    await page.locator('.tab', { hasText: 'Timeline: ' }).click();
    await workbench.execute('traceConcurrency.runCurrentFile');
    await waitFor(() => existsSync(join(workspace, 'started')), 'the program');
    await (await workbench.findInExplorer('slow.ts')).waitFor();
    const unfolded = await page.locator('.explorer-folders-view .monaco-list-row', { hasText: '.ctrace' }).count();
    expect({ unfolded, hasPanel: await page.locator('.part.panel').isVisible() }).toEqual({ unfolded: 0, hasPanel: false });
    writeFileSync(join(workspace, 'enough'), '');
    await waitForOutput(/Program\sended\s\(3\)/);
    expect(await page.locator('.terminal-wrapper .xterm.focus').count()).toBe(0);
  });

  it('Run npm Script runs the selected script', async () => {
    await workbench.command('Trace Concurrency: Run npm Script');
    await workbench.page.locator('.quick-input-list .monaco-list-row', { hasText: 'greet' }).click();
    const name = await waitFor(() => tracesIn(workspace).find((each) => each.endsWith('greet.ctrace')), 'the trace');
    const { header, lanes } = loadTrace(join(workspace, '.trace-concurrency', name)).trace;
    expect(header.command.join(' ')).toBe('npm run greet');
    expect(lanes.filter(({ kind }) => kind === 'process')).toHaveLength(2);
  });

  it('the Runs view shows which runs have failed and which were stopped', async () => {
    const rows = await workbench.runs();
    const states = () => rows.evaluateAll((all) => all.map((row) => /recording|failed|stopped/.exec(row.ariaLabel!)?.[0] ?? ''));
    await expect.poll(states).toEqual(['', 'failed', 'failed', 'stopped']);
    await workbench.takeScreenshot('runs');
  });

  it('Run the Sample in the walkthrough shows a timeline beside it, and its run and findings in Runs, and completes its steps', async ({
    onTestFinished,
  }) => {
    const { page, server } = workbench;
    // Other test files expect no runs in the shared window.
    onTestFinished(() =>
      rmSync(join(server.home, 'data/User/globalStorage/trace-concurrency.trace-concurrency/sample'), { recursive: true }),
    );
    await configure(workbench, {});
    await closeEditors(workbench);
    await workbench.begin('welcome.showAllWalkthroughs');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Get Started with Trace Concurrency' }).click();
    await page.locator('.getting-started-step[data-step-id$="#run"]').click();
    // Only the user's own program has run so far.
    await page.locator('.complete[data-done-step-id$="#own"]').waitFor();
    expect(await page.locator('.complete[data-done-step-id$="#run"]').count()).toBe(0);
    const button = page.locator('.getting-started-step.expanded .monaco-button', { hasText: 'Run the Sample' });
    await button.click();
    const timeline = await workbench.timeline('.findings:has-text("never settled")');
    await (await workbench.runs()).filter({ hasText: /crawler\.ts.*\d finding/ }).waitFor();
    expect(await page.locator('.gettingStartedContainer').isVisible()).toBe(true);
    await waitForOutput(/never-settled.*Program\sended/s);
    await timeline.locator('.findings .covering').first().click();
    for (const step of ['run', 'read', 'own']) await page.locator(`.complete[data-done-step-id$="#${step}"]`).waitFor();
    await workbench.takeScreenshot('walkthrough');
  });

  // A reload costs as much as ten other tests.
  if (isThorough)
    it('keeps the visible time range after a reload of the window', async () => {
      await workbench.execute('workbench.action.closeAllEditors', 'traceConcurrency.showTimeline');
      const timeline = await workbench.timeline();
      await timeline.locator('.timeline').press('w');
      const before = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
      await workbench.reload();
      await expect.poll(async () => visibleRange(await workbench.timeline()), pollOptions).toBe(before);
    });
});
