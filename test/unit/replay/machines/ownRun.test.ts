// In a merged trace, times and gaps are those of a thread's own run, unless another one may matter.

import { expect, it } from 'vitest';
import { traceHas } from '../../../../src/analysis/coverage.ts';
import { partWithContacts } from '../../../../src/analysis/runContacts.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import { endOf } from '../../../../src/layout/tracks/track.ts';
import { markCode } from '../../../../src/model/codes.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { mergeRuns } from '../../../../src/replay/machines/mergeRuns.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { describeEnd, describeOutcome } from '../../../../src/report/outcome.ts';
import { headlineWithoutPath } from '../../../support/runTime.ts';
import { exchangesEvery, type SimulatedConnection, type SimulatedMachine, simulateMachines } from '../../../support/simulatedMachines.ts';

const second = 1e9;
const startedAt = '2026-01-01T01:00:00.000Z';

/** Both run for 9 s. */
function merged(a: Partial<SimulatedMachine>, b: Partial<SimulatedMachine>, connections: readonly SimulatedConnection[] = []): Trace {
  const machines = [
    { name: 'a', ...a },
    { name: 'b', ...b },
  ];
  const { manifest, threads } = mergeRuns(simulateMachines(machines, connections, 9 * second), 'merged').run;
  return replay(manifest, threads);
}

it('counts the time of a trigger from the start of its own run', () => {
  const trigger = { kind: 'slow-request', atNs: 8 * second, durationNs: second, detail: 'GET /' } as const;
  const { header } = merged({}, { hasNoEnd: true, manifest: { startedAt, trigger } });
  expect(describeOutcome(header, [])).toContain(', 8.00 s after the start of the run');
});

it('says how long the run took that has failed', () => {
  const trace = merged({}, { manifest: { startedAt, ended: { atNs: 9 * second, code: 1, signal: null } } });
  expect(headlineWithoutPath(trace)).toBe('Failed after 9.00 s: exit code 1');
});

it('does not explain an exit code with the error of another run', () => {
  const finish: SimulatedMachine['finish'] = (records, endNs) => {
    records.mark(second, markCode.unhandledRejection, 'Error: survived');
    records.end(endNs, 0, 0);
  };
  const trace = merged({ finish }, { manifest: { ended: { atNs: 9 * second, code: 1, signal: null } } });
  expect(describeEnd(trace)).toBe('exit code 1');
});

it('ends an open wait with its run', () => {
  const finish: SimulatedMachine['finish'] = (records, endNs) => {
    records.enter(second, 1);
    records.suspend(second, 2, 1, 0);
    records.end(endNs, 0, 0);
  };
  const { trace, waits } = new TraceIndex(merged({ finish }, { manifest: { startedAt } }));
  expect([trace.waits.endNs.at(0), endOf(waits, 0)]).toEqual([Number.NaN, 9 * second]);
});

it.each([
  ['no messages', [], true],
  ['messages with it', [1], false],
  ['unmatched messages', [-1], false],
])('needs all records of another run only if it may be a peer: %s', (_, servers, isComplete) => {
  const connections = servers.map((server) => ({ client: 0, server, exchanges: exchangesEvery(second, 3) }));
  const trace = merged({}, { manifest: { level: 'watch' } }, connections);
  expect(traceHas(partWithContacts(trace, [0]), 'all records')).toBe(isComplete);
});
