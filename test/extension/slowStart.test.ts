// A timeline waits for its program, and recovers from an error by itself.

import { copyFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openWindow } from '../support/standIn/openWindow.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

const statesOf = ({ received }) => received.map(({ kind }) => kind).filter((kind) => ['starting', 'opened', 'error'].includes(kind));

it('a timeline waits for a start that takes a minute, and says so', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const w = openWindow({ settings: { findings: 'never' } });
  const run = await w.startRun('slow.ts');
  const page = await w.timeline();
  await page.last('starting');
  await vi.advanceTimersByTimeAsync(60_000);
  await run.end('words');
  await page.last('opened');
  expect(statesOf(page)).toEqual(['starting', 'opened']);
});

it('a timeline shows one error until its file is mended, and then the trace', async () => {
  const w = openWindow({ files: { 'copied.ctrace': '' } });
  await w.vscode.commands.executeCommand('vscode.open', w.uri('copied.ctrace'));
  const page = await w.timeline();
  await page.last('error');
  copyFileSync(addStoredRun(w.folder, 'words'), w.path('copied.ctrace'));
  expect((await (await page.read()).overview()).title).toBe('two words.ts');
  expect(statesOf(page)).toEqual(['error', 'opened']);
});
