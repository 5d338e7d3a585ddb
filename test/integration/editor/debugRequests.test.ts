// A debug session with three requests to a server, whose picture only grows.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { afterAll, expect, it, vi } from 'vitest';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { type DebugWindow, openDebugWindow, useSharedWorkbench } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

/** The first two requests both read before either writes. */
const server = `import { renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
const bothHaveRead = Promise.withResolvers();
let visits = 0;
let readers = 0;
function load() { if (++readers === 2) setTimeout(bothHaveRead.resolve); return bothHaveRead.promise; }
async function visit(request, response) {
  const seen = visits;
  await load();
  visits = seen + 1;
  response.end(String(visits));
}
createServer(visit).listen(0, '127.0.0.1', function announce() {
  writeFileSync(new URL('port.new', import.meta.url), String(this.address().port));
  renameSync(new URL('port.new', import.meta.url), new URL('port', import.meta.url));
});
`;

let window: DebugWindow;
let timeline: Frame;
useSharedWorkbench(async (shared) => {
  window = await openDebugWindow(shared, { 'traceConcurrency.findings': 'never' });
  await window.workbench.page.setViewportSize({ width: 1440, height: 900 });
  writeFileSync(join(window.workspace, 'visits.mjs'), server);
  await window.workbench.open('visits.mjs');
});
afterAll(() => window.close());

const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const lanes = async (): Promise<string[]> =>
  (await timeline.locator('.labels .name').allTextContents()).filter((name) => /POST/.test(name));
const click = (name: string): Promise<void> => timeline.getByRole('button', { name, exact: true }).click();

async function post(): Promise<string> {
  const file = join(window.workspace, 'port');
  await waitFor(() => existsSync(file), 'the port of the server');
  return (await fetch(`http://127.0.0.1:${readFileSync(file, 'utf8')}/visit`, { method: 'POST' })).text();
}

async function waitForStop(call: number, line: number): Promise<void> {
  const name = call === 1 ? 'visit' : `visit #${call}`;
  timeline = await window.workbench.timeline(`.debug-bar li:first-child:has-text("${name}"):has-text("visits.mjs:${line}")`);
}

it('keeps the lanes of ended requests and its axis until the user clears them, and shows the statement of a stop', async () => {
  const { workbench } = window;
  await toggleBreakpoint(workbench, 10);
  await workbench.execute('traceConcurrency.debugCurrentFile');
  const responses = Promise.all([post(), post()]);
  await waitForStop(1, 10);
  await poll(lanes).toEqual(['POST /visit #1', 'POST /visit #2']);
  await poll(() => timeline.locator('.step-state').textContent()).toContain('visits = seen + 1');
  await workbench.takeScreenshot('debug-requests-1');
  await timeline.locator('.corner .axis-choice').evaluate((axes) => {
    const note = (): void => void (axes.textContent !== 'Axis: steps' && axes.classList.add('switched'));
    new MutationObserver(note).observe(axes, { subtree: true, attributeFilter: ['aria-pressed'] });
  });

  await click('Continue');
  await waitForStop(2, 10);
  await click('Step Over');
  await waitForStop(2, 11);
  await poll(lanes).toEqual(['POST /visit #1', 'POST /visit #2']);
  await timeline.locator('.shown-finding').waitFor();
  await workbench.takeScreenshot('debug-requests-2');
  await click('Continue');
  expect(await responses).toEqual(['1', '1']);

  const third = post();
  await waitForStop(3, 10);
  await poll(lanes).toEqual(['POST /visit #1', 'POST /visit #2', 'POST /visit #3']);
  await timeline.getByText('Durations leave out pauses').waitFor();
  await workbench.takeScreenshot('debug-requests-3');
  expect(await timeline.locator('.axis-choice.switched').count()).toBe(0);
  await click('Continue');
  await third;
  await timeline.locator('.debug-bar', { hasText: 'Running in the debugger' }).waitFor();
  await click('Clear Lanes');
  await timeline.locator('.view.activity-lanes').waitFor();
});
