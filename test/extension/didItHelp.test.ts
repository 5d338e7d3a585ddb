// The line "Since the last run" says what has become faster, and opens the table of operations.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { library, lineOf } from '../support/libraryRuns.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { programFiles, storedCwd } from '../support/storedRuns.ts';
import { copyRelocated } from '../support/vscode/stored.ts';

it('says in one line that a route is faster than in the last run, and opens the table, which leads to the line of the part', async () => {
  const w = openWindow({ files: programFiles('compare', 'library.mjs') });
  const stored = [await library(), await library({ IS_PARALLEL: '1' })];
  const traces = stored.map((_, at) => w.path(`.trace-concurrency/2026-01-0${at + 1}T00-00-00-library.ctrace`));
  for (const [at, trace] of traces.entries()) copyRelocated(stored[at], trace, storedCwd, storedCwd);
  await w.vscode.commands.executeCommand('vscode.open', w.uri(traces[1]));
  const page = await w.timeline();
  await expect
    .poll(async () => (await page.last('sinceLastRun')).text)
    .toMatch(/^Since the last run · .*GET \/books is [\d.]+ times as fast\./);

  page.send({ kind: 'compareWithLast' });
  const { text, click } = await until(w.comparison);
  expect(text).toMatch(/^GET \/books is .*\nGET \/books\n10 → 10\n.*\nGET \/authors\n.*within the spread/s);
  const line = `library.mjs:${lineOf('sleep(Number(LOOKUP_MS')}`;
  await click(line);
  expect(w.cursor()).toBe(line);
});

it('compares a run that continues only after its start', async () => {
  const w = openWindow();
  await (await w.startRun('slow.ts')).end('words', { startedAt: '2026-01-01T00:00:00Z' });
  const later = await w.startRun('slow.ts');
  cpSync(join(import.meta.dirname, '../fixtures/releases/98e7869a/folder'), later.folder, { recursive: true });
  const manifest = JSON.parse(readFileSync(join(later.folder, 'run.json'), 'utf8'));
  later.begin({ ...manifest, cwd: w.folder, command: later.args, startedAt: '2026-01-02T00:00:00Z' });
  const page = await w.timeline();
  await until(() => page.received.some(({ kind, live }) => kind === 'opened' && live));
  expect(w.workerScripts).not.toContain('compareWorker.cjs');
  w.elapse(10_000);
  await expect.poll(() => w.workerScripts).toContain('compareWorker.cjs');
});

it('says in that line that a route fails now', async () => {
  const w = openWindow({ files: programFiles('compare', 'library.mjs') });
  const stored = [await library(), await library({ IS_BROKEN: '1' })];
  const traces = stored.map((_, at) => w.path(`.trace-concurrency/2026-01-0${at + 1}T00-00-00-library.ctrace`));
  for (const [at, trace] of traces.entries()) copyRelocated(stored[at], trace, storedCwd, storedCwd);
  await w.vscode.commands.executeCommand('vscode.open', w.uri(traces[1]));
  const page = await w.timeline();
  await expect.poll(async () => (await page.last('sinceLastRun')).text).toContain('GET /books failed in B (10 of 10), but not in A.');
});
