// Writes the records of two processes, of which one sends to a queue and the other handles what it receives.

import { observationTypes } from '../../src/model/facts/observations.ts';
import { activityOutcomes, codeOf, spanKinds } from '../../src/model/vocabulary.ts';
import { replay } from '../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from './recordStream.ts';

const ms = 1e6;
const common = { handoff: 'job', library: 'Queue', channel: 'pay', channelKey: 1 };
const sites = [
  site('async function', 'order', 1),
  { ...site('async function', 'flush', 2), usesBuffer: true },
  site('async function', 'charge', 3),
  site('error', '', 4),
];

function observe(records, atMs, kind, fields, at = 0): void {
  const type = observationTypes[kind];
  records.observation(atMs * ms, type.code, at, type.fields.encode(fields));
}

function enter(records, atMs, at): number {
  records.promise(0);
  records.enter(atMs * ms, at);
  return records.tasks;
}

/** Each request makes its `sends` at `atMs`. A send can have an `id`, a `payload`, a `queueLength` and `fromBuffer`. */
function writeRequests(records, requests): void {
  let count = 0;
  for (const [at, { atMs, name, sends }] of requests.entries()) {
    records.activityStart(atMs * ms, at + 1, codeOf(spanKinds, 'request'), name);
    for (const { id = 0, payload = 0, queueLength = 0, fromBuffer = false } of sends) {
      const call = enter(records, atMs, fromBuffer ? 2 : 1);
      observe(records, atMs, 'handoffSent', { ...common, send: ++count, payloadKey: payload }, 1);
      observe(records, atMs, 'handoffSettled', { send: count, idKey: id, queueLength });
      records.exit(atMs * ms, call);
    }
    records.activityEnd((atMs + 1) * ms, at + 1, codeOf(spanKinds, 'request'), name, 0, codeOf(activityOutcomes, 'succeeded'), '', 202);
  }
}

/** Each job takes 1 ms. It can have an `id`, a `payload`, an `attempt`, a `subscriber`, an `outcome` and an `error`. */
function writeJobs(records, jobs): void {
  for (const [at, { atMs, id = 0, payload = 0, attempt = 1, subscriber = 0, outcome = 'succeeded', error }] of jobs.entries()) {
    const activity = at + 1;
    records.activityStart(atMs * ms, activity, codeOf(spanKinds, 'job'), 'pay/charge');
    observe(records, atMs, 'handoffReceived', { ...common, activity, idKey: id, payloadKey: payload, attempt, subscriber });
    records.exit(atMs * ms, enter(records, atMs, 3));
    if (error !== undefined) {
      observe(records, atMs, 'error', { error: activity, className: 'Error', text: error }, 4);
      observe(records, atMs, 'handlerFailed', { activity, error: activity });
    }
    records.activityEnd((atMs + 1) * ms, activity, codeOf(spanKinds, 'job'), 'pay/charge', 0, codeOf(activityOutcomes, outcome), '', 0);
  }
}

/** A request responds at 11 ms, and two reactions of a library later, the job with the id 1 is sent. */
export function writeLateSend(records): void {
  const request = codeOf(spanKinds, 'request');
  records.string('HTTPINCOMINGMESSAGE');
  records.asyncInit(ms, 5, 1, 0);
  records.asyncBefore(10 * ms, 5);
  records.activityStart(10 * ms, 1, request, 'late');
  records.promise(0);
  records.promise(1);
  records.activityEnd(11 * ms, 1, request, 'late', 0, codeOf(activityOutcomes, 'succeeded'), '', 202);
  records.asyncAfter(11 * ms, 5);
  records.settle(20 * ms, 1);
  records.reactionStart(20 * ms, 2);
  records.promise(1);
  records.reactionEnd(20 * ms, 2);
  records.reactionStart(21 * ms, 3);
  observe(records, 21, 'handoffSent', { ...common, send: 1, idKey: 1 });
  records.reactionEnd(21 * ms, 3);
}

/** `requests`: or a function that writes the records of the sender. */
export function traceOfHandoffs(requests, jobs) {
  const processOf = (pid, write) =>
    segmentOf({ pid }, (records) => {
      records.sourceFile('/app/app.ts', sites);
      write(records);
      records.end(1000 * ms, 0, 0);
    });
  return replay(testManifest, [
    processOf(1, Array.isArray(requests) ? (records) => writeRequests(records, requests) : requests),
    processOf(2, (records) => writeJobs(records, jobs)),
  ]);
}
