// Wakers of waits on events, queues and streams: compares the trace with what the traced program prints.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { replay } from '../../../src/replay/replay.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { wakersOfFunction } from '../../support/wakerToText.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

interface Printed {
  readonly woken: string;
  readonly by: string;
}

describe.each(nodes)('wakers under Node $version', ({ path }) => {
  it('a wait on an event, a queue or a stream names the function that ended it', async () => {
    const file = join(programs, 'synchronization/dispatch.mjs');
    const { stdout, stderr, code, trace: traceFile } = await record([file], { node: path });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const lines = stdout.trimEnd().split('\n');
    const printed = Map.groupBy(
      lines.map((line) => JSON.parse(line) as Printed),
      ({ woken }) => woken,
    );
    const run = readRun(readFileSync(traceFile));
    const trace = replay(run.manifest, run.threads);
    // Ignore the waits for an iterator to close at the end of a loop, which the function ends itself.
    const found = [...printed.keys()].map((name) => [name, wakersOfFunction(trace, name).filter((by) => by !== 'itself')]);
    expect(found).toEqual([...printed].map(([name, edges]) => [name, edges.map(({ by }) => by)]));
    expect(checkTrace(trace)).toEqual([]);
  });
});
