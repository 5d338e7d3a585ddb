// Writes the records of an API and a worker, whose requests and jobs can send jobs, take them in batches and print lines.

import { observationTypes } from '../../src/model/facts/observations.ts';
import { activityOutcomes, codeOf, markKinds, spanKinds } from '../../src/model/vocabulary.ts';
import { replay } from '../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from './recordStream.ts';

interface Drawn {
  /** Its name. Without one, it is a job. */
  readonly request?: string;
  readonly atMs: number;
  readonly ms?: number;
  /** The ids of the jobs that it handles, and of those that it sends at its start. */
  readonly takes?: readonly number[];
  readonly sends?: readonly number[];
  /** Instead of an activity, only a send: by top-level code, or else by a call that works for nobody. */
  readonly loneSend?: { readonly id: number; readonly isTopLevel: boolean };
  /** Further fields of what it sends and takes. */
  readonly fields?: object;
  readonly attempt?: number;
  /** The text of an uncaught error: in its own call, and after that call. */
  readonly throws?: string;
  readonly othersThrow?: string;
  /** Whether a loop that has waited for a timer takes its jobs. */
  readonly isPolled?: boolean;
  /** How many jobs after it are only counted. */
  readonly omits?: number;
  readonly prints?: string;
  /** The names of spans of OpenTelemetry, each within the one before it. */
  readonly otelSpans?: readonly string[];
  readonly error?: string;
  readonly outcome?: (typeof activityOutcomes)[number];
}

const common = { handoff: 'job', library: 'Queue', channel: 'pay', channelKey: 1 };
const sites = [site('async function', 'order', 1), site('async function', 'charge', 2), site('error', '', 3)];

function write(records, drawn: Drawn, activity: number, key: string): void {
  const { request, atMs, ms = 1, takes = [], sends = [], attempt = 1, prints, error, outcome = 'succeeded' } = drawn;
  const atNs = atMs * 1e6;
  const kind = codeOf(spanKinds, request === undefined ? 'job' : 'request');
  const name = request ?? 'pay/charge';
  const observe = (type, fields, at = 0): void =>
    records.observation(atNs, observationTypes[type].code, at, observationTypes[type].fields.encode(fields));

  if (drawn.loneSend) {
    const { id, isTopLevel } = drawn.loneSend;
    if (!isTopLevel) records.promise(0);
    if (!isTopLevel) records.enter(atNs, 1);
    observe('handoffSent', { ...common, send: id, name: 'charge', [key]: id }, 1);
    if (!isTopLevel) records.exit(atNs, records.tasks);
    return;
  }
  if (drawn.isPolled) {
    records.promise(0);
    records.enter(atNs - 2e6, 1);
    records.suspend(atNs - 2e6, records.tasks, 1, 0);
    records.mark(atNs - 1e6, codeOf(markKinds, 'console'), 'polling');
    records.resume(atNs, records.tasks);
  }
  const loop = records.tasks;
  records.activityStart(atNs, activity, kind, name);
  for (const id of takes) observe('handoffReceived', { ...common, activity, [key]: id, attempt, handler: 'charge', ...drawn.fields });
  records.promise(0);
  records.enter(atNs, request === undefined ? 2 : 1);
  const call = records.tasks;
  for (const id of sends) observe('handoffSent', { ...common, send: id, name: 'charge', [key]: id, ...drawn.fields });
  if (prints !== undefined) records.mark(atNs, codeOf(markKinds, 'console'), prints);
  for (const [at, title] of (drawn.otelSpans ?? []).entries()) {
    const id = 1000 * activity + at;
    records.activityStart(atNs, id, codeOf(spanKinds, 'otelSpan'), title);
    observe('otelSpanStarted', { activity: id, parent: at === 0 ? 0 : id - 1 });
    records.activityEnd(atNs, id, codeOf(spanKinds, 'otelSpan'), title, 0, codeOf(activityOutcomes, 'succeeded'), '', 0);
  }
  if (drawn.throws) records.mark(atNs, codeOf(markKinds, 'uncaughtException'), drawn.throws);
  records.exit(atNs, call);
  if (drawn.isPolled) records.exit(atNs, loop);
  if (request === undefined) observe('handlerReturned', { activity });
  if (drawn.othersThrow) records.mark(atNs + 5e6, codeOf(markKinds, 'uncaughtException'), drawn.othersThrow);
  if (drawn.omits) observe('omittedHandlers', { handoff: 'job', count: drawn.omits });
  if (outcome === 'unfinished') return;
  if (error !== undefined) {
    observe('error', { error: activity, className: 'Error', text: error }, 3);
    observe('handlerFailed', { activity, error: activity });
  }
  records.activityEnd(atNs + ms * 1e6, activity, kind, name, 0, codeOf(activityOutcomes, outcome), '', request === undefined ? 0 : 202);
}

/** `laterJobs`: those of a second worker. Each process ends a second after its last activity has started. */
export function segmentsOfFlows(
  requests: readonly Drawn[],
  jobs: readonly Drawn[],
  key: 'idKey' | 'payloadKey' = 'idKey',
  laterJobs?: readonly Drawn[],
) {
  return [requests, jobs, ...(laterJobs ? [laterJobs] : [])].map((all, at) =>
    segmentOf({ pid: at + 1, name: at === 0 ? 'api' : 'worker' }, (records) => {
      records.sourceFile('/app/app.ts', sites);
      for (const [position, drawn] of all.entries()) write(records, drawn, position + 1, key);
      records.end(((all.at(-1)?.atMs ?? 0) + 1000) * 1e6, 0, 0);
    }),
  );
}

export function traceOfFlows(...drawn: Parameters<typeof segmentsOfFlows>) {
  return replay({ ...testManifest, ended: { atNs: 0, code: 0, signal: null } }, segmentsOfFlows(...drawn));
}
