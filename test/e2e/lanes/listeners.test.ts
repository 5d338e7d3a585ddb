// The listeners of a real program have lanes and tasks of their own.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { functionsOfThread } from '../../../src/layout/rows/threadFunctions.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

describe.each(nodes)('synchronous listeners under Node $version', ({ path }) => {
  it('are functions of the user, with one task for each call that is certain', async () => {
    const traced = await record(['--level', 'full', 'listeners.mjs'], { node: path, cwd: `${programs}/causes` });
    expect(traced.stderr).toBe('');
    const { trace } = loadTrace(traced.trace);
    expect(checkTrace(trace)).toEqual([]);
    const index = new TraceIndex(trace);
    const rows = [...trace.threads.keys()].flatMap((thread) => functionsOfThread(index, thread, true).functions);
    const describeRow = (lane: number): string =>
      `${trace.lanes[lane]!.name}:${trace.sources.line[trace.lanes[lane]!.source]} ×${index.groups.get(lane)!.tasks.length}`;
    expect(rows.map(describeRow).sort()).toEqual([
      'asynchronous:22 ×1',
      'first:19 ×1',
      'net.createServer(…):30 ×1',
      "parentPort.on('message', …):45 ×2",
      'port2.onmessage:25 ×1',
      'second:17 ×1',
      "socket.on('data', …):31 ×1",
      "worker.on('message', …):38 ×2",
    ]);
  });
});
