// Processes that were killed are missing from later parts of a long run. Idle ones are not.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { excerptOf } from '../../../src/model/trace/excerpt.ts';
import { replay } from '../../../src/replay/replay.ts';
import { record } from '../support/record.ts';
import { exportLines, makeFolder } from '../support/runs.ts';

const program = `
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { Worker, isMainThread, parentPort } from 'node:worker_threads';
if (!isMainThread) parentPort.on('message', () => process.exit()).postMessage('ready');
else if (process.argv[2] === 'child') {
  process.on('message', () => process.exit());
  process.send('ready');
} else {
  const worker = new Worker(new URL(import.meta.url));
  const [killed, idle] = [1, 2].map(() => fork(import.meta.filename, ['child']));
  await Promise.all([worker, killed, idle].map((each) => once(each, 'message')));
  killed.kill('SIGKILL');
  await new Promise((resume) => setTimeout(resume, 3000));
  performance.mark('waited');
  worker.postMessage('end');
  idle.send('end');
}
`;

it('an excerpt has no processes that were killed before, but those that are idle', async () => {
  const path = join(makeFolder(), 'program.mjs');
  writeFileSync(path, program);
  const { trace } = await record([path], { node: process.execPath });
  const run = readRecordedRun(trace);
  const threadsFrom = (fromNs: number): number => {
    const { manifest, threads } = excerptOf(run, { fromNs, toNs: Infinity });
    return replay(manifest, threads).threads.length;
  };
  expect(threadsFrom(0)).toBe(4);
  // Not counted from the end of the run, because a busy machine can take long to end the threads.
  const waitedNs = Number(exportLines(trace).find(({ type, name }) => type === 'event' && name === 'waited')!.timeNs);
  expect(threadsFrom(waitedNs - 500e6)).toBe(3);
});
