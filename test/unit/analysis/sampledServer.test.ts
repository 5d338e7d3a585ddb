// What readers conclude from the records of a server at level `watch`, which are only samples.

import { describe, expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { endsArbitrarily } from '../../../src/analysis/path/endsArbitrarily.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { activityFacts } from '../../../src/layout/activityRows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { observationKinds } from '../../../src/model/facts/observations.ts';
import { claimKinds } from '../../../src/model/kinds/claimKinds.ts';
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
const [callOfF, awaitInF, callOfG, awaitInG] = [1, 2, 3, 4];

/** The trace is saved at 5 s, while the server runs. */
function traceOf(write: (records: RecordWriter) => void, level: 'samplingStart' | 'throttleStart' = 'samplingStart'): Trace {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [
      site('async function', 'f', 1),
      site('await', 'f', 2),
      site('async function', 'g', 3),
      site('await', 'g', 4),
    ]);
    records[level](0);
    records.turnEnd(1000);
    write(records);
    records.turnEnd(5000 * ms);
  });
  const trigger = { kind: 'command', atNs: 5000 * ms, durationNs: 0, detail: '' } as const;
  const { ended: _ended, ...running } = testManifest;
  return replay({ ...running, level: 'watch', trigger }, [segment]);
}

function startCall(records: RecordWriter, atMs: number, claim?: number, callSite = callOfF): number {
  records.promise(0);
  records.enter(atMs * ms, callSite);
  if (claim !== undefined) records.observation(atMs * ms, codeOf(observationKinds, 'claim'), 0, [claim, claimKinds.indexOf('context') + 1]);
  records.suspend(atMs * ms, records.tasks, awaitInF, unknownAwaited);
  records.turnEnd(atMs * ms);
  return records.tasks;
}

function endCall(records: RecordWriter, task: number, atMs: number): void {
  records.resume(atMs * ms, task);
  records.exit(atMs * ms, task);
}

function endRequest(records: RecordWriter, id: number, atMs: number, outcome: ActivityOutcome = 'succeeded', name = 'GET /'): void {
  records.activityEnd(atMs * ms, id, request, name, 0, codeOf(activityOutcomes, outcome), '', 200);
}

/** A request of 200 ms, during which a call runs between these times. `claim`: the id that the call has in its async context. */
function slowRequest(fromMs: number, toMs: number, claim?: number): Trace {
  return traceOf((records) => {
    records.activityStart(1000 * ms, 1, request, 'GET /');
    endCall(records, startCall(records, 1000 + fromMs, claim), 1000 + toMs);
    endRequest(records, 1, 1200);
  });
}

const messagesOf = (trace: Trace) => collectFindings(trace).map(({ message }) => translateText(message));

describe('a server under load', () => {
  it.each([
    ['of the request', 15, 199.8, 1, ['GET / took 200 ms, of which f waited 185 ms at app.ts:2.']],
    ['of the request that ended long before it', 1, 150, 1, []],
    [
      'without a record of its request that began with it',
      1,
      199.8,
      undefined,
      ['GET / took 200 ms, probably because f waited 199 ms at app.ts:2.'],
    ],
    [
      'without a record of its request that ended with it',
      15,
      199.8,
      undefined,
      ['GET / took 200 ms, probably because f waited 185 ms at app.ts:2.'],
    ],
    ['without a record of its request that began later and ended earlier', 15, 190, undefined, []],
  ])('with a call %s has these findings', (_what, fromMs, toMs, claim, messages) => {
    expect(messagesOf(slowRequest(fromMs, toMs, claim))).toEqual(messages);
  });

  it('names the line of each of two requests with the same times, which get their records only at their ends', () => {
    const trace = traceOf((records) => {
      const [ofSecond, ofFirst] = [startCall(records, 1001, 2, callOfG), startCall(records, 1001, 1)];
      for (const task of [ofSecond, ofFirst]) endCall(records, task, 1199);
      for (const id of [1, 2]) {
        records.lateActivityStart(1200 * ms, id, request, 'GET /', 200 * ms);
        endRequest(records, id, 1200, 'succeeded', `GET /${id}`);
      }
    });
    expect(messagesOf(trace)).toEqual([
      'GET /1 took 200 ms, of which f waited 198 ms at app.ts:2.',
      'GET /2 took 200 ms, of which g waited 198 ms at app.ts:2.',
    ]);
  });

  it('only presumes that a wait was for a call that has ended in the same turn', () => {
    const trace = traceOf((records) => {
      records.activityStart(1000 * ms, 1, request, 'GET /');
      const calls = [callOfF, callOfG].map((callSite) => {
        records.promise(0);
        records.enter(1001 * ms, callSite);
        records.observation(1001 * ms, codeOf(observationKinds, 'claim'), 0, [1, claimKinds.indexOf('context') + 1]);
        return records.tasks;
      });
      for (const task of calls.toReversed()) records.suspend(1001 * ms, task, task === calls[0] ? awaitInF : awaitInG, unknownAwaited);
      records.turnEnd(1001 * ms);
      for (const [at, task] of calls.toReversed().entries()) endCall(records, task, 1198 + at);
      endRequest(records, 1, 1200);
    });
    expect(messagesOf(trace)).toEqual(['GET / took 200 ms, probably because g waited 197 ms at app.ts:4.']);
  });

  it('does not presume that a call of a request without records belongs to the one that arrived before', () => {
    expect(messagesOf(slowRequest(1, 199.8, 7))).toEqual([]);
  });

  it.each([
    ['throttleStart', 0, true],
    ['samplingStart', 98, true],
    ['samplingStart', 0, false],
  ] as const)('after %s, with %d omitted requests, lacks a critical path: %s', (level, omitted, expected) => {
    const trace = traceOf((records) => {
      records.activityStart(1 * ms, 1, request, 'GET /');
      // Its client is traced. A server of other clients never has a path.
      records.activityStart(1 * ms, 2, codeOf(spanKinds, 'outgoing'), 'GET /');
      endRequest(records, 1, 2);
      if (omitted > 0) records.observation(3 * ms, codeOf(observationKinds, 'omittedRequests'), 0, [omitted, 0]);
    }, level);
    const { trigger: _trigger, ...header } = trace.header;
    expect(endsArbitrarily({ ...trace, header })).toBe(expected);
  });

  it.each([
    [0.1, [2]],
    [6, []],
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

  it.each([
    [
      'samplingStart',
      'sampled',
      'level watch, sampled to 10.0 ms',
      'HTTP requests, calls that took over 10.0 ms, and a sample of the other calls. The time of a call can be up to 10.0 ms too early',
    ],
    [
      'throttleStart',
      'throttled',
      'level watch, throttled',
      'because of heavy load, only slow or failed HTTP requests, calls that took over 10.0 ms, and a sample of the other calls',
    ],
  ] as const)('has a span from %s that a search for "%s" finds, and whose details say what was recorded', (level, word, title, text) => {
    const index = new TraceIndex(traceOf(() => undefined, level));
    const found = findMatches(index, parseQuery(word) as Query).flatMap(({ items }) => [...items]);
    expect(found.map((span) => describeSpan(index, span))).toMatchObject([
      { title, facts: expect.arrayContaining([{ name: 'recorded', value: [{ text }] }]) },
    ]);
  });

  it('is at level watch, and has no timings for code lenses', () => {
    const trace = slowRequest(1, 199.8);
    expect([trace.header.level, siteTimings(trace)]).toEqual(['watch', []]);
  });
});

it('the critical path does not call a thread waiting while it works without records', () => {
  const trace = traceOf((records) => endCall(records, startCall(records, 10), 20));
  const unrecordedWork = [{ fromNs: 100 * ms, toNs: 5000 * ms, ns: 4900 * ms, share: 1 }];
  const endOfPath = (of: Trace) => [...criticalPath(of)].at(-1)?.endNs;
  expect(endOfPath(trace)).toBe(5000 * ms);
  expect(endOfPath({ ...trace, threads: trace.threads.map((thread) => ({ ...thread, unrecordedWork })) })).toBe(100 * ms);
});
