// Compares a trace with the logs of its actors: the steps, their times, their messages and their order.

import { isAccept } from '../../../src/analysis/blocks/arrivals.ts';
import { happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { transportCode } from '../../../src/model/codes.ts';
import { eventAt } from '../../../src/model/trace/threadEvents.ts';
import { boundOf } from '../../../src/model/trace/timeBounds.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { eventKinds, taskKinds, unmatchedReasons } from '../../../src/model/vocabulary.ts';
import { checkTrace } from '../traceInvariants.ts';
import { type Log, type LoggedStep, readLog } from './logs.ts';
import { ownEndings, type Plan } from './plan.ts';

interface Pair extends LoggedStep {
  readonly of: number;
  readonly name: string;
  readonly event: number;
}

/** The steps of one actor with their events. */
interface Alignment {
  readonly pairs: readonly Pair[];
  /** The arrivals that were recorded, but no longer reached the actor's code. */
  readonly unlogged: readonly number[];
  /** −1 if it has none. */
  readonly exit: number;
  /** Whether the trace lacks steps, and says so. */
  readonly isCut: boolean;
  readonly problems: readonly string[];
}

export interface Verdict {
  readonly problems: readonly string[];
  readonly steps: number;
  /** The sends in which their actor was ended. */
  readonly interrupted: number;
  readonly bounds: number;
  /** The actors that have lost records. */
  readonly cut: number;
}

export function judge(plan: Plan, folder: string, traceFile: string): Verdict {
  const [{ trace }, { manifest }] = [loadTrace(traceFile), readRecordedRun(traceFile)];
  const logs = plan.actors.map((_, actor) => readLog(folder, actor, BigInt(manifest.origin)));
  const actors = logs.map((log, actor) => align(trace, plan, log, actor));
  const pairs = actors.flatMap((actor) => actor.pairs);
  const cut = actors.filter(({ isCut }) => isCut).length;
  const unfinished = [...logs.keys()].filter((actor) => ownEndings.includes(plan.actors[actor].ending) && !logs[actor].isDone);
  const misaligned = [...unfinished.map((actor) => `actor ${actor} has not finished`), ...actors.flatMap(({ problems }) => problems)];
  const compare = (): readonly string[] => [
    ...pairs.flatMap(({ name, event, fromNs, toNs }) => timeProblems(trace, name, event, fromNs, toNs)),
    ...actors.flatMap((own, actor) => exitProblems(trace, plan, logs, actor, own)),
    ...messageProblems(trace, pairs, cut > 0),
    ...orderProblems(trace, actors, cut > 0),
    ...checkTrace(trace),
  ];
  return {
    problems: (misaligned.length > 0 ? misaligned : compare()).slice(0, 10),
    steps: pairs.length,
    interrupted: pairs.filter(({ kind, toNs }) => kind === 'send' && toNs === Infinity).length,
    bounds: trace.timeBounds?.size ?? 0,
    cut,
  };
}

const arrivals: readonly string[] = ['receive', 'join'];

/** The events of a thread that stand for steps, and its exit. */
function eventsOf(trace: Trace, thread: number): { readonly event: number; readonly kind: string }[] {
  const { events, messages, tasks, threads } = trace;
  const connects = new Set(Array.from({ length: events.count }, (_, event) => (isAccept(trace, event) ? events.cause[event] : -1)));
  const receives = new Set(Array.from({ length: messages.count }, (_, row) => messages.receive[row]));
  const kindOf = (event: number): string => {
    const kind = eventKinds[events.kind[event]];
    // Node.js registers a worker of a worker with the main thread, which has events, but no messages.
    if (kind === 'send' ? events.detail[event] === transportCode.workerMessage : kind === 'receive' && !receives.has(event)) return '';
    if (connects.has(event)) return 'connect';
    if (isAccept(trace, event)) return 'accept';
    if (kind === 'wake' && taskKinds[tasks.kind[events.task[event]]] === 'timer') return 'timer';
    return ['start', 'spawn', 'send', 'exit', ...arrivals].includes(kind) ? kind : '';
  };
  const own = Array.from({ length: threads[thread]?.eventCount ?? 0 }, (_, at) => eventAt(threads[thread], at + 1));
  return own.map((event) => ({ event, kind: kindOf(event) })).filter(({ kind }) => kind !== '');
}

/** The n-th step is the n-th event, so the trace is not asked which message is which. */
function align(trace: Trace, plan: Plan, log: Log, actor: number): Alignment {
  const { pid, threadId } = log.steps[0] ?? {};
  const thread = trace.threads.findIndex((each) => each.pid === pid && each.threadId === threadId);
  // Level `watch` has timers only in a closer look. Without the records of one side, a connection has no known start.
  const skipped = [...(plan.level === 'watch' ? ['timer'] : []), ...(trace.header.lostAtMost > 0 ? ['connect', 'accept'] : [])];
  const steps = log.steps.filter(({ kind }) => !skipped.includes(kind));
  const found = eventsOf(trace, thread).filter(({ kind }) => !skipped.includes(kind));
  const exit = found.at(-1)?.kind === 'exit' ? found.pop()!.event : -1;
  const pairs = steps
    .slice(0, found.length)
    .map((step, at) => ({ ...step, of: actor, name: `${step.kind} ${step.clock[actor]} of actor ${actor}`, event: found[at].event }));
  const name = `${threadId === 0 ? 'The main thread' : `Thread ${threadId}`} of process ${pid} `;
  const isEqual = found.every(({ kind }, at) => (at < steps.length ? kind === steps[at].kind : arrivals.includes(kind)));
  const isSaid = plan.writeMode === 'buffered' && trace.header.gaps.some((gap) => gap.startsWith(name));
  // A step that was interrupted may not have happened, or may have lost its record.
  const isCut = steps.slice(found.length).some(({ toNs }) => toNs < Infinity || isSaid);
  const first = [...steps, undefined].findIndex((step, at) => step?.kind !== found[at]?.kind);
  const [logged, recorded] = [steps, found].map((list) => list.slice(first, first + 5).map(({ kind }) => kind));
  const problems =
    isEqual && (!isCut || isSaid) ? [] : [`from step ${first + 1}, actor ${actor} has [${logged}], and the trace [${recorded}]`];
  return { pairs, unlogged: found.slice(steps.length).map(({ event }) => event), exit, isCut, problems };
}

function timeProblems(trace: Trace, name: string, event: number, fromNs: number, toNs: number): string[] {
  const [timeNs, bound, errorNs] = [trace.events.timeNs.at(event), boundOf(trace, event), trace.header.clockErrorNs];
  if (bound !== 'earliest' && timeNs < fromNs - errorNs) return [`${name} is ${Math.round(fromNs - timeNs)} ns too early`];
  return bound !== 'latest' && timeNs > toNs + errorNs ? [`${name} is ${Math.round(timeNs - toNs)} ns too late`] : [];
}

/** An exit lies between the last reading of the actor and the join. Nobody can measure that of a terminated worker, or after SIGKILL. */
function exitProblems(trace: Trace, { actors }: Plan, logs: readonly Log[], actor: number, { exit }: Alignment): string[] {
  const [{ parent, ending }, last] = [actors[actor], logs[actor].steps.at(-1)];
  const join = logs[parent]?.steps.find((step) => step.actor === actor);
  const isOwn = ownEndings.includes(ending);
  if (last === undefined) return [];
  if (exit < 0) return isOwn ? [`actor ${actor} has no exit`] : [];
  const name = `the exit of actor ${actor} (${ending})`;
  const bound = boundOf(trace, exit);
  if (isOwn ? bound !== undefined : ['terminate', 'SIGKILL'].includes(ending) && bound !== 'latest')
    return [`${name} has the bound ${bound}`];
  return timeProblems(trace, name, exit, last.toNs < Infinity ? last.toNs : last.fromNs, join?.toNs ?? Infinity);
}

/** A message that arrived joins its two events, and any other one has a reason. */
function messageProblems({ messages }: Trace, pairs: readonly Pair[], hasLosses: boolean): string[] {
  const rows = Array.from({ length: messages.count }, (_, row) => row);
  const isExplained = (row: number | undefined): boolean => row !== undefined && unmatchedReasons[messages.reason[row]] !== 'none';
  return pairs.flatMap(({ kind, message, event, name, toNs }) => {
    if (kind !== 'send') return [];
    const receive = pairs.find((other) => other.messages?.includes(message!));
    const row = rows.find((each) => messages.send[each] === event);
    if (row === undefined) return receive === undefined && toNs === Infinity ? [] : [`${name} has no message`];
    const found = pairs.find((other) => other.event === messages.receive[row]);
    const isRight = found === receive || (hasLosses && isExplained(row));
    return isRight && messages.receive[row] < 0 === isExplained(row) ? [] : [`${name} leads to ${found?.name}, not to ${receive?.name}`];
  });
}

/** With losses, the trace may know less than the actors. Through an unlogged arrival, it knows more. */
function orderProblems(trace: Trace, actors: readonly Alignment[], hasLosses: boolean): string[] {
  const clocks = indexClocks(trace);
  const [pairs, unlogged] = [actors.flatMap((actor) => actor.pairs), actors.flatMap((actor) => actor.unlogged)];
  const problems: string[] = [];
  for (const a of pairs) {
    for (const b of pairs) {
      const isBefore = a !== b && a.clock[a.of] <= b.clock[a.of];
      if (isBefore === happensBefore(clocks, a.event, b.event) || (isBefore && hasLosses)) continue;
      const isBetween = (event: number): boolean => happensBefore(clocks, a.event, event) && happensBefore(clocks, event, b.event);
      if (isBefore) problems.push(`the trace does not know that ${a.name} happened before ${b.name}`);
      else if (!unlogged.some(isBetween)) problems.push(`the trace claims that ${a.name} happened before ${b.name}`);
    }
  }
  return problems;
}
