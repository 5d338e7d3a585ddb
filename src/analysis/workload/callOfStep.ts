// Finds the command of a database, or the HTTP call, that a step has waited for.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { endedAt, sentAt } from '../attribution/commandFacts.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { callOfWait, callOnSocket } from '../calls/callParts.ts';
import type { PathStep } from '../path/pathSteps.ts';
import { serviceWaitOf } from '../services/serviceWaits.ts';

export interface AwaitedCall {
  /** It has the name of the command or the call. */
  readonly span: SpanIndex;
  readonly basis: Basis;
}

/** Null if there is none. */
export function callOfStep(trace: Trace, { what, row, chain, startNs, endNs }: PathStep): AwaitedCall | null {
  if (what !== 'waited' || row?.kind !== 'wait') return null;
  const task = trace.waits.task[row.index];
  const isIo = taskKinds[trace.tasks.kind[task]] === 'io';
  const middleNs = (startNs + endNs) / 2;
  if (!isIo) return row.index === chain?.wait ? (callThatEnded(trace, row.index) ?? commandAt(trace, row.index, middleNs)) : null;

  const outgoing = callOnSocket(trace, task, middleNs);
  if (outgoing >= 0) return { span: outgoing, basis: 'recorded' };
  return chain === null ? null : (commandAt(trace, chain.wait, middleNs) ?? callThatEnded(trace, chain.wait));
}

/** The command or HTTP call that explains at least half of a wait. */
export function callThatEnded(trace: Trace, wait: WaitIndex): AwaitedCall | null {
  const service = serviceWaitOf(trace, wait);
  if (service !== null) return { span: service.command.span, basis: service.basis };
  const outgoing = callOfWait(trace, wait);
  return outgoing === null ? null : { span: outgoing.call, basis: outgoing.basis };
}

/** One wait can be for several commands in turn. Returns the one that was under way at a time. */
function commandAt(trace: Trace, wait: WaitIndex, atNs: Nanoseconds): AwaitedCall | null {
  if (trace.commands === undefined) return null;
  const own = callsOf(trace).byWait.get(wait) ?? [];
  const running = own[countBefore(own.length, (at) => sentAt(trace, own[at]) <= atNs) - 1];
  if (running === undefined || endedAt(trace, running) < atNs || endedAt(trace, running) > endOfWait(trace, wait)) return null;
  // The path follows only the member of a combinator that has settled last.
  const isOnPath = aggregateOfWait(trace, wait) < 0 || running.connection === serviceWaitOf(trace, wait)?.command.connection;
  return isOnPath ? { span: running.span, basis: callsOf(trace).byCommand.get(running)!.basis } : null;
}
