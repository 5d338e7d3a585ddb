// The rule `pool-size` for workers, with constant samples, because real ones depend on the machine.

import { expect, it } from 'vitest';
import { poolSize } from '../../../src/analysis/rules/pool-size/rule.ts';
import { replay } from '../../../src/replay/replay.ts';
import { translateText } from '../../../src/text/translate.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

/** Each worker wants a CPU for two seconds, and gets it for the fraction `running`. */
function messagesOf(workers: number, running: number): readonly string[] {
  const ids = Array.from({ length: workers }, (_, at) => at + 1);
  const samples = ids.flatMap((id) => [
    { kind: 'running' as const, pid: 1, osThread: id + 1, values: Array(2000).fill(running * 1e4) },
    { kind: 'runnable' as const, pid: 1, osThread: id + 1, values: Array(2000).fill(1e4 - running * 1e4) },
  ]);
  const threads = [0, ...ids].map((threadId) => segmentOf({ threadId, osThread: threadId + 1 }, (records) => records.end(2e9, 0, 0)));
  const trace = replay({ ...testManifest, machine: { ...testManifest.machine, cpus: 2 } }, [...threads, samplerSegment(samples)]);
  return poolSize.find(trace).map(({ message }) => translateText(message));
}

it('reports four busy workers per CPU', () => {
  expect(messagesOf(8, 0.25)).toEqual(['8 busy workers competed for the CPUs for 2.00 s; the machine has 2.']);
});

it('ignores two workers per CPU, and workers that only started slowly on a busy machine', () => {
  expect([...messagesOf(4, 0.5), ...messagesOf(8, 0.05)]).toEqual([]);
});
