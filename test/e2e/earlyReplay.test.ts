// A run that is replayed while its program runs has the report of its file.

import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { createCheckReport } from '../../src/cli/check/checkReport.ts';
import { EarlyReplay } from '../../src/cli/summary/earlyReplay.ts';
import { runTraced } from '../../src/host/launch/runTraced.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { makeFolder } from './support/runs.ts';

const program = `
const { Worker, isMainThread } = require('node:worker_threads');
const { setTimeout: sleep } = require('node:timers/promises');
async function forgotten() { await new Promise(() => {}); }
async function main() {
  if (isMainThread) new Worker(__filename);
  for (let pass = 0; pass < 10000; pass++) await pass;
  for (let pass = 0; pass < 3000 && !require('node:fs').existsSync('go'); pass++) await sleep(20);
  forgotten();
}
main();`;

let replays: Record<'idle' | 'busy' | 'small' | 'other', EarlyReplay>;
let path: string;

beforeAll(async () => {
  vi.spyOn(process, 'availableMemory').mockReturnValue(8e9);
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), program);
  const running = runTraced({
    kind: 'program',
    command: ['app.cjs'],
    node: process.execPath,
    cwd,
    environment: process.env,
    level: 'full',
    preload: resolve('dist/preload.cjs'),
    onStart({ folder }) {
      const start = (maxRecords: number, spareMs: number) => new EarlyReplay(folder, maxRecords, () => spareMs);
      replays = { busy: start(1e6, 0), small: start(25_000, 500), idle: start(1e6, 500), other: start(1e6, 500) };
    },
    onEnd() {
      for (const replay of Object.values(replays)) replay.stop();
    },
  });
  await vi.waitFor(() => expect(Math.min(replays.idle.records, replays.other.records)).toBeGreaterThan(0), { timeout: 60_000 });
  writeFileSync(join(cwd, 'go'), '');
  path = (await running).trace!;
});

it('adds the last records from the file, and finds the same', () => {
  const [early, usual] = [replays.idle.finish(readRecordedRun(path))!, loadTrace(path).trace].map((trace) => {
    const { outcome, findings, missing } = createCheckReport(trace, null);
    return { events: trace.events.count, outcome, missing, findings: findings.map(({ rule, count, place }) => [rule, count, place]) };
  });
  expect(early).toEqual(usual);
  expect(early.findings.flat()).toContain('never-settled');
});

it('does nothing without spare CPU time, and gives up a run with too many records', () => {
  expect(replays.busy.records).toBe(0);
  expect(replays.small.finish(readRecordedRun(path))).toBeUndefined();
});

it('leaves a file that lacks replayed records to the report', () => {
  expect(replays.other.finish({ ...readRecordedRun(path), threads: [] })).toBeUndefined();
});
