// Which request has caused a job, when that stays unknown, and what follows from the link.

import { describe, expect, it } from 'vitest';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { causesOfActivity, queuedSinceNs } from '../../../src/analysis/attribution/handoffs.ts';
import { happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { traceOfHandoffs, writeLateSend } from '../../support/drawnHandoffs.ts';

const request = (name, atMs, ...sends) => ({ name, atMs, sends });

/** For each job: its request and the basis, or why it has none. */
function linksOf(requests, jobs) {
  const trace = traceOfHandoffs(requests, jobs);
  return activitiesOf(trace)[1].map((job) => {
    const [{ owner, reason = 'no owner' }] = causesOfActivity(trace, job);
    return owner === null ? reason : `${trace.strings[trace.spans.name[owner.span]]} ${owner.basis}`;
  });
}

describe('the cause of a job', () => {
  it('is the send with its id, in whichever order the jobs run', () => {
    const requests = [request('a', 10, { id: 1, payload: 9 }), request('b', 20, { id: 2, payload: 9 })];
    const jobs = [
      { atMs: 30, id: 2, payload: 9 },
      { atMs: 40, id: 1, payload: 9 },
    ];
    expect(linksOf(requests, jobs)).toEqual(['b recorded', 'a recorded']);
  });

  it('is not a send with an equal payload and another id', () => {
    expect(linksOf([request('a', 10, { id: 1, payload: 9 })], [{ atMs: 30, id: 2, payload: 9 }])).toEqual(['notTraced']);
  });

  it('is presumed to be the only earlier send with its payload', () => {
    const requests = [request('a', 10, { payload: 1 }), request('b', 20, { payload: 2 }), request('later', 50, { payload: 1 })];
    expect(linksOf(requests, [{ atMs: 30, payload: 1 }])).toEqual(['a presumed']);
  });

  it.each(['payload', 'id'])('is unknown if two requests have sent the same %s', (key) => {
    const requests = [request('a', 10, { [key]: 1 }), request('b', 20, { [key]: 1 })];
    expect(linksOf(requests, [{ atMs: 30, [key]: 1 }])).toEqual(['ambiguous']);
  });

  it('is the request that has made all equal sends', () => {
    expect(linksOf([request('a', 10, { payload: 1 }, { payload: 1 })], [{ atMs: 30, payload: 1 }])).toEqual(['a presumed']);
  });

  it('is unknown if a payload was received more often than it was sent, unless by different subscribers', () => {
    const requests = [request('a', 10, { payload: 1 })];
    const twice = (subscriber) => [
      { atMs: 30, payload: 1 },
      { atMs: 40, payload: 1, subscriber },
    ];
    expect(linksOf(requests, twice(0))).toEqual(['notTraced', 'notTraced']);
    expect(linksOf(requests, twice(1))).toEqual(['a presumed', 'a presumed']);
  });

  it('is unknown if the queue was longer than its recorded sends', () => {
    expect(linksOf([request('a', 10, { payload: 1, queueLength: 2 })], [{ atMs: 30, payload: 1 }])).toEqual(['backlog']);
  });

  it('is unknown if an earlier send on its channel has no hash', () => {
    expect(linksOf([request('a', 10, { payload: 1 }), request('b', 20, {})], [{ atMs: 30, payload: 1 }])).toEqual(['noKey']);
  });

  it('is presumed to be the request whose library sends after the response', () => {
    expect(linksOf(writeLateSend, [{ atMs: 30, id: 1 }])).toEqual(['late presumed']);
  });

  it('is not the request that has drained a buffer', () => {
    expect(linksOf([request('a', 10, { id: 1, fromBuffer: true })], [{ atMs: 30, id: 1 }])).toEqual(['no owner']);
  });
});

const attempts = (...outcomes) =>
  outcomes.map((outcome, at) => ({
    atMs: 30 + 100 * at,
    id: 1,
    attempt: at + 1,
    outcome,
    ...(outcome !== 'succeeded' && { error: 'card declined' }),
  }));

it('a send happens before each attempt of its job', () => {
  const trace = traceOfHandoffs([request('a', 10, { id: 1 })], attempts('retried', 'succeeded'));
  const { send, receive } = trace.messages;
  expect([0, 1].map((message) => happensBefore(indexClocks(trace), send[message], receive[message]))).toEqual([true, true]);
});

it('the first attempt waits from the send, and the next from the end of the first', () => {
  const trace = traceOfHandoffs([request('a', 10, { id: 1 })], attempts('retried', 'succeeded'));
  expect(activitiesOf(trace)[1].map((job) => Math.round(queuedSinceNs(trace, job) / 1e6))).toEqual([10, 31]);
});

it.each([
  [['retried', 'failed'], 'warning app.ts:4 1 of 2 jobs pay/charge failed: Error: card declined'],
  [
    ['retried', 'retried', 'succeeded'],
    'information app.ts:4 1 of 2 jobs pay/charge failed: Error: card declined. A later attempt succeeded.',
  ],
  [
    ['retried'],
    'information app.ts:4 1 of 2 jobs pay/charge failed: Error: card declined. The trace ends before the result of the next attempt.',
  ],
])('a job with the attempts %j is one finding', (outcomes, expected) => {
  const findings = collectFindings(traceOfHandoffs([], [{ atMs: 10, id: 2 }, ...attempts(...outcomes)]));
  expect(findings.map(({ severity, location, message }) => `${severity} app.ts:${location.line} ${translateText(message)}`)).toEqual([
    expected,
  ]);
});
