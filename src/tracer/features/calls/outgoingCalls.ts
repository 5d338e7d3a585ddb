// Records each HTTP request of a client as an activity, from its creation until the end of its response.

import { isEffectOfCall } from '../../../model/schedule/callEffects.ts';
import type { ResponseListener } from '../../../model/schedule/retries.ts';
import { statusOf } from '../../../model/wire/responses.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Activity, ActivityResult } from '../../recording/activity.ts';
import type { HttpCall } from '../../resources/httpMessages.ts';
import { Shares } from '../../resources/stackBudget.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import { connectTimeOf } from '../../sources/sockets.ts';
import { topicOf } from '../../sources/topics.ts';
import { ChunkTimes } from '../requests/chunkTimes.ts';
import { createNameLimit, normalizePath, urlPathOf } from '../requests/frameworkRoutes.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import { type CallBody, followCallBody } from './callBodies.ts';
import { CallQueues } from './callQueues.ts';
import { CallTargets, type Target } from './callTargets.ts';
import { followUndiciPools, queuedInAgent } from './queueSizes.ts';

interface Call {
  readonly startNs: number;
  /** Undefined for a call over the budget. */
  readonly activity: Activity | undefined;
  readonly target: Target | undefined;
  readonly body: CallBody | undefined;
  /** Set if it belongs to a job that `explore --retry` disturbs. */
  readonly onResponse: ResponseListener | undefined;
  /** The line of the user that has created it. Only `explore --retry` pays for that stack, so it is otherwise 0. */
  readonly site: number;
  status: number;
  chunks?: ChunkTimes;
}

/** A call over the budget is recorded after all if it takes longer than this, or fails. */
const slowNs = 100e6;
const timeoutStatus = 408;
const rateLimitStatus = 429;

export const outgoingCalls: Feature = { name: 'outgoing calls', level: 'watch', start: recordCalls };

function recordCalls(tracer: Tracer): Listening {
  const { recorder, contract, stacks } = tracer;
  const shares = new Shares('large');
  const calls = new SafeWeakMap<HttpCall, Call>();
  /** By socket: the start of the call that waits for it to connect. */
  const connecting = new SafeWeakMap<object, number>();
  const [targets, queues, limitName] = [new CallTargets(recorder), new CallQueues(recorder), createNameLimit()];
  const budget = new RequestBudget(() =>
    recorder.note('Under load, the lanes of outgoing calls show only slow or failed calls, and samples of the others.'),
  );
  const lateBudget = new RequestBudget(() => recorder.note('Some slow or failed outgoing calls are missing from their lanes.'));
  const startActivity = ({ method, host, path }: HttpCall, startNs?: number): Activity =>
    recorder.startActivity('outgoing', limitName(method, host + normalizePath(urlPathOf(path))), startNs);
  return {
    undiciConnected: followUndiciPools((pool, host, read) => queues.add(pool, host, read)),
    callCreated(http) {
      // At level `watch`, a client may do nothing else that reads the clock.
      if (http.upgrade) return void (recorder.hasFullDetail || recorder.now());
      const activity = budget.take(recorder.now(), !recorder.hasFullDetail) ? startActivity(http) : undefined;
      const startNs = recorder.clock.time;
      // Only level `full` has the causes that show whether a call is a retry.
      const hasCause = activity !== undefined && recorder.hasFullDetail;
      if (hasCause) topicOf('callStarted').publish();
      const injector = findInjector(contract);
      const onResponse = injector?.expectResponse();
      const body = hasCause ? followCallBody(tracer, http, startNs) : undefined;
      const target = hasCause ? targets.open(http, startNs, body) : undefined;
      const site = hasCause && injector !== undefined ? stacks.currentSite(shares.of('call')) : 0;
      calls.set(http, { startNs, activity, target, body, onResponse, site, status: 0 });
      if (http.limitedAgent) queues.add(http.limitedAgent, http.host, queuedInAgent);
      queues.onCall(http.host, activity === undefined ? 0 : startNs);
    },
    callSent(http) {
      const call = recorder.hasFullDetail ? calls.get(http) : undefined;
      if (call?.activity === undefined) return;
      recorder.observe('callSent', call.site, { callNs: call.startNs, connectNs: connectTimeOf(http.socket) });
      if (dataProperty(http.socket, 'connecting') === true) connecting.set(http.socket!, call.startNs);
    },
    callOnStream(http) {
      const call = recorder.hasFullDetail ? calls.get(http) : undefined;
      if (call?.activity !== undefined) recorder.observe('callOnStream', 0, { callNs: call.startNs });
    },
    socketWriting(socket) {
      const callNs = connecting.get(socket);
      if (callNs === undefined || dataProperty(socket, 'connecting') === true) return;
      connecting.delete(socket);
      recorder.observe('callConnected', 0, { callNs });
    },
    callResponded(http) {
      const call = calls.get(http);
      if (call === undefined || (http.client === 'undici' && http.status < 200)) return;
      call.status = statusOf(http.status);
      call.onResponse?.(effectOf(http, ''));
      if (call.activity !== undefined) recorder.begin().activityStatus(call.activity.id, call.status);
      if (call.activity !== undefined && recorder.hasFullDetail) recorder.observe('callAnswered', 0, { callNs: call.startNs });
      if (call.target !== undefined && isFailure(http.status)) targets.fail(call.target, call.startNs);
      if (isFailure(http.status)) call.body?.want();
    },
    callChunk(http) {
      const call = recorder.hasFullDetail ? calls.get(http) : undefined;
      if (call?.activity === undefined) return;
      if (call.chunks === undefined) call.chunks = new ChunkTimes(recorder.now());
      else call.chunks.add(recorder.now());
    },
    callEnded(http, error) {
      const call = calls.get(http);
      if (call === undefined) return;
      calls.delete(http);
      if (error === undefined) call.onResponse?.();
      else if (call.status === 0) call.onResponse?.(effectOf(http, nameOfError(error)), true);
      if (call.activity !== undefined && recorder.hasFullDetail) topicOf('recordedCallEnded').publish(http, call.startNs);
      const result = resultOf(call.status, error === undefined ? '' : nameOfError(error));
      const hasFailed = result.outcome === 'failed';
      if (call.target !== undefined) targets.close(call.target, call.startNs, hasFailed);
      if (hasFailed) call.body?.want();
      if (call.activity !== undefined && recorder.hasFullDetail) call.chunks?.record(recorder, call.activity.id);
      const isLate = (): boolean => (hasFailed || recorder.now() - call.startNs > slowNs) && lateBudget.take(recorder.clock.time);
      if (call.activity !== undefined || isLate()) recorder.endActivity(call.activity ?? startActivity(http, call.startNs), result);
    },
    afterActivity: () => queues.recordChanges(),
    beforeEnd: () => queues.recordChanges(),
  };
}

/** Undefined unless the call may have written something. */
function effectOf({ method, path }: HttpCall, errorCode: string): string | undefined {
  return isEffectOfCall(method, errorCode) ? `${method} ${normalizePath(urlPathOf(path))}` : undefined;
}

function isFailure(status: number): boolean {
  return status >= 500 || status === rateLimitStatus || status === timeoutStatus;
}

/** A program that cancels the body of a good response has what it wanted. */
function resultOf(status: number, error: string): ActivityResult {
  if (isFailure(status)) return { outcome: 'failed', status };
  return error === '' || (status !== 0 && error === 'aborted') ? { outcome: 'succeeded', status } : { outcome: 'failed', detail: error };
}

/** Only a code, because a message can contain the URL. An abort can have any reason. */
function nameOfError(error: unknown): string {
  const code = dataProperty(error, 'code');
  return typeof code === 'string' && /^[A-Z][A-Z_\d]{1,40}$/.test(code) && !code.includes('ABORT') ? code : 'aborted';
}
