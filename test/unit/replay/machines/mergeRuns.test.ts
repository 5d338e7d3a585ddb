// Merging runs: which sockets are paired, how the clocks are aligned, and what stays apart.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { threadName } from '../../../../src/analysis/threadNames.ts';
import { packRun } from '../../../../src/host/traces/packRun.ts';
import { clockErrorAt, createMapping } from '../../../../src/model/stored/merged.ts';
import { type RecordedRun, readRun } from '../../../../src/model/stored/recordedRun.ts';
import { runOf, uncertaintyOfEvents } from '../../../../src/model/trace/runs.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { unmatchedReasons } from '../../../../src/model/vocabulary.ts';
import { type MergeInput, mergeRuns } from '../../../../src/replay/machines/mergeRuns.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { totalsOf } from '../../../../src/replay/totals/runTotals.ts';
import { describeOutcome } from '../../../../src/report/outcome.ts';
import { testManifest } from '../../../support/recordStream.ts';
import { exchangesEvery, type SimulatedConnection, simulateMachines } from '../../../support/simulatedMachines.ts';
import { byEffort } from '../../../support/thorough.ts';
import { checkTrace } from '../../../support/traceInvariants.ts';

const second = 1e9;
const stored = (inputs: readonly MergeInput[]): RecordedRun => readRun(Buffer.concat([...packRun(mergeRuns(inputs, 'merged').run)]));
const traceOf = ({ manifest, threads }: RecordedRun): Trace => replay(manifest, threads);
const late = (trueNs: number): number => trueNs + 3600 * second;
const merged = (connections: readonly SimulatedConnection[]): Trace =>
  traceOf(stored(simulateMachines([{ name: 'a' }, { name: 'b', clock: late }], connections, 100 * second)));

function reasonsOf({ messages }: Trace): Record<string, number> {
  const all = Object.groupBy(
    Array.from({ length: messages.count }, (_, at) => unmatchedReasons[messages.reason[at]]),
    String,
  );
  return Object.fromEntries(Object.entries(all).map(([reason, same]) => [reason, same!.length]));
}

function latencies({ messages, events }: Trace): number[] {
  return Array.from({ length: messages.count }, (_, at) => events.timeNs.at(messages.receive[at]) - events.timeNs.at(messages.send[at]));
}

describe('clocks', () => {
  const trip = fc.integer({ min: 20_000, max: 5e6 });
  const machine = fc.record({
    offsetNs: fc.integer({ min: 0, max: 1e9 }),
    ppm: fc.tuple(...[0, 1].map(() => fc.integer({ min: -190, max: 190 }))),
  });
  const link = fc.array(fc.tuple(fc.integer({ min: 20e6, max: 3 * second }), trip, trip), { minLength: 1, maxLength: 30 });
  const turnNs = 30 * second;

  it('property: with drift that changes, no message goes backwards, and the true time is inside the bounds @variant', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(machine, link, fc.nat()), { minLength: 1, maxLength: 4 }), fc.option(link), (others, extra) => {
        const clocks = [
          (trueNs: number) => trueNs,
          ...others.map(([{ offsetNs, ppm }]) => (trueNs: number) => {
            return trueNs + offsetNs * 86_400 + (Math.min(trueNs, turnNs) * ppm[0] + Math.max(0, trueNs - turnNs) * ppm[1]) / 1e6;
          }),
        ];
        const connect = (client: number, server: number, steps: readonly number[][]): SimulatedConnection => {
          let atNs = 0;
          const exchanges = steps.map(([pause, there, back]) => {
            atNs += pause;
            return [atNs, atNs + there, atNs + there + 1000, atNs + there + 1000 + back] as const;
          });
          return { client, server, exchanges };
        };
        const connections = others.map(([, steps, to], at) => connect(at + 1, to % (at + 1), steps));
        if (extra !== null) connections.push(connect(0, others.length, extra));
        const trace = traceOf(
          stored(
            simulateMachines(
              clocks.map((clock, at) => ({ name: `m${at}`, clock })),
              connections,
              100 * second,
            ),
          ),
        );
        expect(Object.keys(reasonsOf(trace))).toEqual(['none']);
        expect(Math.min(...latencies(trace))).toBeGreaterThanOrEqual(0);
        expect(trace.header.gaps).toEqual([]);
        const { machines } = trace.header.merged!;
        const reference = createMapping(machines[0].clock, 0);
        for (const [at, own] of machines.entries())
          for (let trueNs = 0; trueNs < 100 * second; trueNs += 0.7 * second) {
            const traceNs = createMapping(own.clock, 0)(clocks[at](trueNs));
            expect(Math.abs(traceNs - reference(trueNs))).toBeLessThanOrEqual(clockErrorAt(own, traceNs) + 2);
          }
      }),
      { numRuns: byEffort(40, 2000) },
    );
  });

  it('frequent messages bound a clock to about one trip, with few points, and a latency has that uncertainty', () => {
    const trace = merged([{ client: 0, server: 1, exchanges: exchangesEvery(10e6, 2000) }]);
    expect(trace.header.merged!.machines[1].clock.length).toBeLessThan(10);
    const uncertaintyNs = uncertaintyOfEvents(trace, trace.messages.send[2000], trace.messages.receive[2000]);
    expect(uncertaintyNs).toBeGreaterThanOrEqual(100_000);
    expect(uncertaintyNs).toBeLessThan(140_000);
    expect(checkTrace(trace)).toEqual([]);
  });

  it('a clock that has stood still for a while is bent, so that no message goes backwards', () => {
    const clock = (trueNs: number): number => (trueNs < 10.5 * second ? trueNs : trueNs - 0.05 * second);
    const connections = [{ client: 0, server: 1, exchanges: exchangesEvery(second, 20) }];
    const trace = traceOf(stored(simulateMachines([{ name: 'a' }, { name: 'b', clock }], connections, 30 * second)));
    expect(Math.min(...latencies(trace))).toBeGreaterThanOrEqual(0);
    expect(trace.header.merged!.machines[1].anchor).toBe(0);
  });

  it('a machine without messages is placed by wall clock, and the trace says so', () => {
    const inputs = simulateMachines([{ name: 'a' }, { name: 'b', manifest: { startedAt: '2026-01-01T00:00:07.000Z' } }], [], second);
    const { threads, header } = traceOf(stored(inputs));
    expect(threads.map(({ startNs }) => startNs)).toEqual([0, 7 * second]);
    expect(header.gaps).toEqual([expect.stringMatching(/^b is placed by its wall clock/)]);
  });

  it('runs of one machine share its clock and its loopback addresses', () => {
    const later = {
      name: 'a',
      clock: (trueNs: number) => trueNs - second,
      manifest: { origin: '6000000000', startedAt: '2026-01-01T00:00:01.020Z' },
    };
    const keys = ['127.0.0.1:5000>127.0.0.1:80', '127.0.0.1:80>127.0.0.1:5000'] as const;
    const connections = [{ client: 0, server: 1, keys, exchanges: exchangesEvery(2 * second, 1) }];
    const trace = traceOf(stored(simulateMachines([later, { name: 'a', manifest: { origin: '5000000000' } }], connections, 9 * second)));
    expect(trace.header.merged!.machines).toHaveLength(1);
    expect(latencies(trace)).toEqual([100_000, 100_000]);
  });

  it('a trace whose arrows point backwards says so, also in its totals', () => {
    const inputs = simulateMachines(
      [{ name: 'a' }, { name: 'b', clock: late }],
      [{ client: 0, server: 1, exchanges: exchangesEvery(second, 3) }],
      9 * second,
    );
    const threads = inputs.flatMap(({ run }) => run.threads);
    for (const read of [replay, totalsOf])
      expect(read(testManifest, threads).header.gaps).toEqual([expect.stringMatching(/^3 messages were received before they were sent/)]);
  });

  it('a message points backwards only if it is early by more than the errors of both clocks, which are 100 ns each', () => {
    const gapsIfEarlyBy = (earlyNs: number) => {
      const connections = [{ client: 0, server: 1, exchanges: [[second, second - earlyNs, 2 * second, 3 * second] as const] }];
      const threads = simulateMachines([{ name: 'a' }, { name: 'b' }], connections, 9 * second).flatMap(({ run }) => run.threads);
      return replay(testManifest, threads).header.gaps;
    };
    expect(gapsIfEarlyBy(200)).toEqual([]);
    expect(gapsIfEarlyBy(201)).toEqual([expect.stringMatching(/^1 message was received before it was sent/)]);
  });
});

describe('sockets', () => {
  const throughNat = (port: number): readonly [string, string] => [`172.17.0.2:${port}>10.0.0.3:80`, `172.17.0.2:8080>10.0.0.1:${port}`];
  const at = (seconds: number): SimulatedConnection['exchanges'] => exchangesEvery(1e6, 2, seconds * second);

  it('are paired through a NAT by the port of the client, also if it is used again', () => {
    const connections = [40_000, 40_001, 40_002, 40_000].map((port, index) => ({
      client: 0,
      server: 1,
      keys: throughNat(port),
      exchanges: at(index + 1),
    }));
    const trace = merged(connections);
    expect(reasonsOf(trace)).toEqual({ none: 16 });
    expect(Math.max(...latencies(trace))).toBeLessThan(200_000);
  });

  it('with untraced peers are not paired because they have the same port: their bytes or their times differ', () => {
    const trace = merged([
      { client: 0, server: 1, exchanges: at(1) },
      { client: 0, server: -1, keys: throughNat(40_000), exchanges: at(2) },
      { client: -1, server: 1, keys: throughNat(40_000), exchanges: at(5) },
      { client: 0, server: -1, keys: throughNat(40_001), exchanges: at(7), requestBytes: 130 },
      { client: -1, server: 1, keys: throughNat(40_001), exchanges: at(7) },
    ]);
    expect(reasonsOf(trace)).toEqual({ none: 4, peerNotTraced: 16 });
  });

  it('are ambiguous if nothing tells two connections of a port apart', () => {
    const connections = [1, 2].map((seconds) => ({ client: 0, server: 1, keys: throughNat(40_000), exchanges: at(seconds) }));
    expect(reasonsOf(merged(connections))).toEqual({ ambiguous: 16 });
  });

  it('are paired through a relay by their TLS session', () => {
    const keysOf = (port: number) => [`10.0.0.2:${port}>10.0.0.9:443`, `10.0.0.3:443>10.0.0.9:${port + 7}`] as const;
    const connections = [1, 2].map((session) => ({ client: 0, server: 1, keys: keysOf(40_000 + session), session, exchanges: at(1) }));
    expect(reasonsOf(merged(connections))).toEqual({ none: 8 });
  });

  it('on the loopback addresses of different machines are not paired', () => {
    const keys = ['127.0.0.1:5000>127.0.0.1:80', '127.0.0.1:80>127.0.0.1:5000'] as const;
    expect(reasonsOf(merged([{ client: 0, server: 1, keys, exchanges: at(1) }]))).toEqual({ peerNotTraced: 8 });
  });
});

describe('runs', () => {
  const crashed = { ended: { atNs: 9 * second, code: 1, signal: null } };
  const connections = [1, 2].map((server) => ({ client: 0, server, exchanges: exchangesEvery(second, 3) }));
  const inputs = simulateMachines([{ name: 'a' }, { name: 'b', manifest: crashed }, { name: 'c', clock: late }], connections, 9 * second);

  it('keep their own processes and endings, although they have the same pid', () => {
    const trace = traceOf(stored(inputs));
    expect(trace.threads.map((_, thread) => `${threadName(trace, thread)} ${runOf(trace, thread).ended?.code}`)).toEqual([
      'a: app.ts 0',
      'b: app.ts 1',
      'c: app.ts 0',
    ]);
    expect(trace.lanes.filter(({ kind }) => kind === 'machine').map(({ name }) => name)).toEqual(['a', 'b', 'c']);
    expect(trace.header.ended).toEqual({ code: 1, signal: null });
  });

  it('are each named in the outcome, the failures first', () => {
    const { header } = traceOf(stored(inputs));
    expect(describeOutcome(header, [])).toMatch(/^3 runs within .*: exit code 1 \(.* on b\); exit code 0 \(2 runs\)\.$/);
  });

  it('are also named if one was saved at a trigger and another has failed', () => {
    const trigger = { kind: 'slow-request', atNs: 8 * second, durationNs: second, detail: 'GET /' } as const;
    const machines = [
      { name: 'a', hasNoEnd: true as const, manifest: { trigger } },
      { name: 'b', manifest: crashed },
    ];
    const { header } = traceOf(stored(simulateMachines(machines, [], 9 * second)));
    expect(describeOutcome(header, [])).toMatch(/^Saved because .*; 2 runs within .*exit code 1 \(.* on b\)/);
  });

  it('keep their records, and merging in two steps gives the same trace', () => {
    const whole = stored(inputs);
    const payloads = ({ threads }: RecordedRun) => threads.map(({ frames }) => Buffer.from(frames[0].payload).toString('hex'));
    expect(payloads(whole)).toEqual(inputs.flatMap(({ run }) => payloads(run)));
    const again = stored([{ name: 'ab', run: stored(inputs.slice(0, 2)) }, inputs[2]]);
    expect([again.manifest, payloads(again)]).toEqual([whole.manifest, payloads(whole)]);
  });

  it('are refused if one is given twice, or if they are months apart', () => {
    expect(() => stored([inputs[0], { ...inputs[0], name: 'copy' }])).toThrow('copy: expected another run, found the same one as in a');
    const apart = simulateMachines([{ name: 'a' }, { name: 'b', manifest: { startedAt: '2027-01-01T00:00:00.000Z' } }], [], second);
    expect(() => stored(apart)).toThrow('expected runs within 100 days, found that b ends 366 days after');
  });

  it.each([
    [
      'a clock that runs backwards',
      {
        machines: [
          {
            name: 'a',
            anchor: 0,
            messages: 0,
            clock: [
              [5, 5, 0],
              [6, 4, 0],
            ],
          },
        ],
      },
      'clock: expected points in order',
    ],
    [
      'an unknown anchor',
      { machines: [{ name: 'a', anchor: 4, messages: 0, clock: [[0, 0, 0]] }] },
      'anchor: expected a machine from 0 to 0',
    ],
    ['no runs', { runs: [] }, 'runs: expected 1 to 1000 entries'],
  ])('a manifest with %s is damaged', (_, change, error) => {
    const run = stored(inputs);
    const damaged = { ...run, manifest: { ...run.manifest, merged: { ...run.manifest.merged!, ...change } } } as RecordedRun;
    expect(() => readRun(Buffer.concat([...packRun(damaged)]))).toThrow(error);
  });
});
