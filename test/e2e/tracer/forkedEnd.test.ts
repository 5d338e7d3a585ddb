// A parent can give a forked child little time to end, so the child takes no heap snapshot then.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

it('of a parent and its forked child that both end while a call waits, only the parent takes a snapshot', async () => {
  const cwd = makeFolder();
  writeFileSync(
    join(cwd, 'app.cjs'),
    `(async () => await new Promise(() => {}))();
if (!process.connected) require('node:child_process').fork(__filename);`,
  );
  const { trace } = loadTrace((await record(['app.cjs'], { node: process.execPath, cwd, takesHeapSnapshot: true })).trace);
  expect([trace.threads.length, observationsOf(trace, 'heapSnapshot').map(({ task }) => trace.tasks.thread[task])]).toEqual([2, [0]]);
});
