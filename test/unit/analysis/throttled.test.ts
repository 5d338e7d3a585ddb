// What readers conclude from the records of a throttled server, which are only samples.

import { describe, expect, it } from 'vitest';
import { endsArbitrarily } from '../../../src/analysis/path/endsArbitrarily.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { activityFacts } from '../../../src/layout/activityRows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { type ActivityOutcome, activityOutcomes, codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { describeFailedRequests } from '../../../src/report/activityCounts.ts';
import { translateText } from '../../../src/text/translate.ts';
import { describeSpan } from '../../../src/viewmodel/detail/describeSpan.ts';
import { findMatches } from '../../../src/viewmodel/search/findMatches.ts';
import { parseQuery, type Query } from '../../../src/viewmodel/search/parseQuery.ts';
import { caveatOf } from '../../../src/viewmodel/statistics/scope.ts';
import { siteTimings } from '../../../src/viewmodel/statistics/siteTimings.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;
const request = codeOf(spanKinds, 'request');
const [callOfF, awaitInF, callOfG] = [1, 2, 3];

/** The trace is saved at 5 s, while the server runs. */
function traceOf(write: (records: RecordWriter) => void): Trace {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2), site('async function', 'g', 3)]);
    records.watchStart(0);
    records.throttleStart(1000);
    records.turnEnd(1000);
    write(records);
    records.turnEnd(5000 * ms);
  });
  const trigger = { kind: 'command', atNs: 5000 * ms, durationNs: 0, detail: '' } as const;
  const { ended: _ended, ...running } = testManifest;
  return replay({ ...running, level: 'watch', trigger }, [segment]);
}

function startCall(records: RecordWriter, atMs: number, callSite = callOfF): number {
  records.promise(0);
  records.enter(atMs * ms, callSite);
  records.suspend(atMs * ms, records.tasks, awaitInF, unknownAwaited);
  records.turnEnd(atMs * ms);
  return records.tasks;
}

function endCall(records: RecordWriter, task: number, atMs: number): void {
  records.resume(atMs * ms, task);
  records.exit(atMs * ms, task);
}

function endRequest(records: RecordWriter, id: number, atMs: number, outcome: ActivityOutcome = 'succeeded'): void {
  records.activityEnd(atMs * ms, id, request, 'GET /', 0, codeOf(activityOutcomes, outcome), '', 200);
}

/** Requests of 200 ms, one each second. During each, a call runs between these times. */
function slowRequests(calls: readonly (readonly [fromMs: number, toMs: number])[], throttledCount = calls.length): Trace {
  return traceOf((records) =>
    calls.forEach(([fromMs, toMs], at) => {
      const startMs = (at + 1) * 1000;
      if (at === throttledCount) records.watchStart((startMs - 1) * ms);
      records.activityStart(startMs * ms, at + 1, request, 'GET /');
      endCall(records, startCall(records, startMs + fromMs), startMs + toMs);
      endRequest(records, at + 1, startMs + 200);
    }),
  );
}

/** As {@link slowRequests}. A call spans each, while another long call runs. `otherRoute` has a request right before the first call. */
function requestsWithRival(count: number, otherRoute?: string, rivalSite = callOfG): Trace {
  return traceOf((records) => {
    for (let id = 1; id <= count; id++) {
      const startMs = id * 1000;
      records.activityStart(startMs * ms, id, request, 'GET /');
      if (otherRoute !== undefined) records.activityStart((startMs + 4) * ms, count + id, request, otherRoute);
      const [spanning, rival] = [startCall(records, startMs + 5), startCall(records, startMs + 20, rivalSite)];
      endCall(records, rival, startMs + 190);
      endCall(records, spanning, startMs + 199.8);
      endRequest(records, id, startMs + 200);
    }
  });
}

describe('a throttled server', () => {
  const [spanning, late, early] = [
    [5, 199.8],
    [15, 199.8],
    [5, 198],
  ] as const;

  it.each([
    ['a call that spans the request', [spanning], [2]],
    ['a call that began later', [late], []],
    ['a call that ended earlier', [early], []],
    ['calls that span most requests', [spanning, late, spanning], [2]],
    ['a call that spans one of three requests', [spanning, late, early], [undefined]],
  ])('with %s has slow awaits at these lines', (_what, calls, lines) => {
    expect(collectFindings(slowRequests(calls)).map(({ location }) => location?.line)).toEqual(lines);
  });

  it.each([
    [1, 'GET / took 200 ms, but the line at which it waited is unknown, because its thread was throttled.'],
    [2, 'GET / took 200 ms, but the line at which it waited is unknown, because its thread was throttled.'],
    [3, 'GET / took 200 ms, of which f waited 195 ms at app.ts:2.'],
  ])('with other long calls during %d slow requests reports "%s"', (count, text) => {
    expect(collectFindings(requestsWithRival(count)).map(({ message }) => translateText(message))).toEqual([text]);
  });

  it('names no line of a function that has more long calls than there are slow requests', () => {
    expect(collectFindings(requestsWithRival(3, undefined, callOfF)).map(({ location }) => location)).toEqual([null]);
  });

  it('has no critical path', () => {
    const trace = slowRequests([spanning]);
    const { trigger: _trigger, ...header } = trace.header;
    expect(endsArbitrarily({ ...trace, header })).toBe(true);
  });

  it('does not take a call that followed a request to another route', () => {
    expect(collectFindings(requestsWithRival(3, 'GET /other')).filter(({ rule }) => rule === 'slow-await')).toEqual([]);
  });

  it('keeps the slow await of a request that came when it was not throttled', () => {
    expect(collectFindings(slowRequests([late, late, spanning], 2)).map(({ location }) => location?.line)).toEqual([2]);
  });

  it.each([
    [0.1, [2]],
    [5, []],
  ])('relates a call that began %d ms after an open request to it at the lines %j', (delayMs, lines) => {
    const trace = traceOf((records) => {
      records.activityStart(1000 * ms, 1, request, 'GET /');
      startCall(records, 1000 + delayMs);
    });
    const { related } = collectFindings(trace).find(({ id }) => id === 'openRequest GET /')!;
    expect(related.map(({ location }) => location.line)).toEqual(lines);
  });

  it('counts the omitted requests in its totals, and states no share for a route', () => {
    const trace = traceOf((records) => {
      for (const id of [1, 2]) {
        records.activityStart(id * ms, id, request, 'GET /');
        endRequest(records, id, id + 0.5, id === 1 ? 'failed' : 'succeeded');
      }
      records.observation(3 * ms, codeOf(observationKinds, 'omittedRequests'), 0, [98, 2]);
    });
    expect(describeFailedRequests(trace)).toBe('3 of 100 requests failed');
    expect(activityFacts(new TraceIndex(trace), trace.spans.lane[[...trace.spans.kind].indexOf(request)])).toBe('1 failed');
  });

  it('says in its statistics that they have only samples, if requests were omitted', () => {
    const omitting = traceOf((records) => records.observation(3 * ms, codeOf(observationKinds, 'omittedRequests'), 0, [98, 0]));
    const onLevel = 'These numbers exclude short calls and promise callbacks, which are recorded only at the full level.';
    expect(caveatOf(omitting)).toBe(`These numbers include slow or failed requests, but only samples of the others. ${onLevel}`);
    expect(caveatOf(traceOf(() => undefined))).toBe(onLevel);
  });

  it('has a span that a search for "throttled" finds, and whose details say what was recorded', () => {
    const index = new TraceIndex(traceOf(() => undefined));
    const found = findMatches(index, parseQuery('throttled') as Query).flatMap(({ items }) => [...items]);
    const text = 'because of heavy load, only slow or failed requests, calls of over 10.0 ms, and samples of the rest';
    expect(found.map((span) => describeSpan(index, span))).toMatchObject([
      { title: 'level watch, throttled', facts: expect.arrayContaining([{ name: 'recorded', value: [{ text }] }]) },
    ]);
  });

  it('is at level watch, and has no timings for code lenses', () => {
    const trace = slowRequests([spanning]);
    expect([trace.header.level, siteTimings(trace)]).toEqual(['watch', []]);
  });
});
