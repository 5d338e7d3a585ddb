// Decides what a time went into. Both the critical path and the sums of activities describe their times as steps, and label them here.

import { reasonCode, taskCode, transportCode } from '../../model/codes.ts';
import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { timeInLibuvQueue } from '../account/queuedTime.ts';
import { awaitedText } from '../blocks/awaitedCalls.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { reasonOfBackOff } from '../calls/retries.ts';
import { synchronousCodeIn } from '../path/busyCode.ts';
import { codeBesideTick } from '../path/codeOfStep.ts';
import type { PathStep } from '../path/pathSteps.ts';
import { blockingCallsIn, blockingCallsOf } from '../stalls/blockingCalls.ts';
import { type Blocker, blockingFunction } from '../stalls/blockingFunction.ts';
import { threadName } from '../threadNames.ts';
import { isLoadingRecorded } from '../time/threadWork.ts';
import { callOfStep } from './callOfStep.ts';
import { type NewLabel, type PartKind, type PartLabel, partLabel } from './partLabels.ts';

/** `blocked`: as `ran`, but the code has kept the thread from the work that is being explained. */
export interface TimedStep extends Omit<PathStep, 'what'> {
  readonly what: PathStep['what'] | 'blocked';
}

export interface LabeledTime extends TimeRange {
  readonly label: PartLabel;
}

/** Synchronous functions and the use of the CPU are only known for longer times. */
export const minDetailedNs = 1e6;

/** Callbacks without a name are named after the function that they were passed to. */
const anonymous = /^(?:then|catch|finally|set(?:Timeout|Interval|Immediate)|top-level code)$/;
const commandKinds = { recorded: 'command', presumed: 'presumedCommand' } as const;
const kindsOfResources: Partial<Record<ResourceKind, PartKind>> = {
  'child process': 'child',
  'file request': 'file',
  'dns lookup': 'dns',
  'crypto request': 'crypto',
};
const maxHops = 16;

/** The results cover the step, in order of time. There are several if its code has made blocking calls. */
export function labelTime(trace: Trace, step: TimedStep): readonly LabeledTime[] {
  const { what, thread, startNs, endNs } = step;
  const runsCode = what === 'ran' || what === 'blocked' || what === 'loaded';
  const mayBlock = runsCode && blockingCallsOf(trace)[thread].length > 0;
  const calls = mayBlock ? blockingCallsIn(trace, thread, { fromNs: startNs, toNs: endNs }) : [];
  if (calls.length === 0) return [{ label: partLabel(trace, decideLabel(trace, step)), fromNs: startNs, toNs: endNs }];

  const times: LabeledTime[] = [];
  let nowNs = startNs;
  const addCodeUntil = (toNs: number): void => {
    if (toNs > nowNs)
      times.push({ label: partLabel(trace, decideLabel(trace, { ...step, startNs: nowNs, endNs: toNs })), fromNs: nowNs, toNs });
  };
  for (const { name, source, fromNs, toNs } of calls) {
    addCodeUntil(fromNs);
    const location = sourceLocation(trace, source) ?? step.location;
    const label: NewLabel =
      what === 'blocked'
        ? { kind: 'blocked', name, location, detail: threadName(trace, thread) }
        : { kind: 'blockingCall', name: callerOf(trace, step, source), location, detail: name };
    times.push({ label: partLabel(trace, label), fromNs, toNs });
    nowNs = toNs;
  }
  addCodeUntil(endNs);
  return times;
}

/** A synchronous function between the task and the call has only the name that the stack has given to the call's site. */
function callerOf(trace: Trace, step: TimedStep, source: SourceIndex): string {
  const ofStack = source === 0 ? '' : nameOfSource(trace, source);
  return ofStack || (step.what === 'loaded' ? '' : functionOf(step));
}

function decideLabel(trace: Trace, step: TimedStep): NewLabel {
  const { what, name, location, thread } = step;
  switch (what) {
    case 'started':
      return { kind: 'start', name: threadName(trace, thread), location };
    case 'loaded':
      return { kind: 'module', name, location: null };
    case 'tracer':
      return { kind: 'tracer', name: '', location: null };
    case 'stopped':
      return { kind: 'stopped', name: threadName(trace, thread), location: null };
    case 'message':
      return labelOfBusyThread(trace, step) ?? labelOfMessage(trace, step);
    case 'ready':
      return labelOfBusyThread(trace, step) ?? { kind: 'ready', ...waiterOf(step) };
    case 'blocked':
      return labelOfBusyThread(trace, step) ?? { kind: 'blocked', name: functionOf(step), location, detail: threadName(trace, thread) };
    case 'ran':
      return labelOfCode(trace, step);
    case 'waited':
      return labelOfWait(trace, { ...step, what });
  }
}

function functionOf({ name, location }: TimedStep): string {
  return location !== null && anonymous.test(name) ? '' : name;
}

/** A wait without a line has the name of a resource of Node.js, and is shown with its thread instead. */
function waiterOf(step: TimedStep): Pick<NewLabel, 'name' | 'location'> {
  return { name: step.location === null ? '' : functionOf(step), location: step.location };
}

function innerCodeOf(trace: Trace, { thread, startNs, endNs, row, location }: TimedStep): Blocker | undefined {
  if (endNs - startNs < minDetailedNs) return undefined;
  const named = synchronousCodeIn(trace, thread, { fromNs: startNs, toNs: endNs }, row?.kind === 'slice' ? row.index : -1);
  // The line of an anonymous function says more than that of a wait which a callback of Node.js has ended.
  const hasOwnLine = row?.kind === 'slice' ? trace.tasks.source[trace.slices.task[row.index]] !== 0 : location !== null;
  return named ?? (hasOwnLine ? undefined : blockingFunction(trace, thread, startNs, endNs, true));
}

function labelOfCode(trace: Trace, step: TimedStep): NewLabel {
  const { tasks, slices } = trace;
  const { row, thread, location } = step;
  const isTopLevel = row !== null && tasks.kind[slices.task[row.index]] === taskCode.root;
  // Without records of it, loading a module can't be told from running its code until the first top-level `await`.
  if (isTopLevel && slices.previous[row.index] < 0 && !isLoadingRecorded(trace, thread))
    return { kind: 'load', name: threadName(trace, thread), location: null };

  const name = functionOf(step);
  const inner = innerCodeOf(trace, step);
  if (inner?.isPackage) return { kind: 'package', name, location: inner.location ?? location, detail: inner.name };
  const isOtherFunction = inner !== undefined && (inner.name !== name || inner.name === '');
  return isOtherFunction
    ? { kind: 'run', name: inner.name, location: inner.location, isSampled: inner.name !== '' }
    : { kind: 'run', name, location };
}

/** Undefined unless a synchronous function is known to have kept the thread busy. */
function labelOfBusyThread(trace: Trace, step: TimedStep): NewLabel | undefined {
  const inner = innerCodeOf(trace, step);
  if (inner === undefined || (step.what === 'blocked' && inner.name !== '' && inner.name === step.name)) return undefined;
  return {
    kind: 'blocked',
    name: inner.name,
    location: inner.location,
    detail: threadName(trace, step.thread),
    isSampled: inner.name !== '',
  };
}

function labelOfMessage(trace: Trace, { name, thread, row }: TimedStep): NewLabel {
  const isQueued = row?.kind === 'event' && trace.events.detail[row.index] === transportCode.broker;
  return isQueued
    ? { kind: 'queue', name: '', location: null, detail: name }
    : { kind: 'message', name: threadName(trace, thread), location: null };
}

function labelOfWait(trace: Trace, step: PathStep): NewLabel {
  const { row } = step;
  const waiter = waiterOf(step);
  if (row === null) return { kind: 'wait', ...waiter };
  if (row.kind === 'event')
    return { kind: 'exit', name: threadName(trace, threadOfEvent(trace, trace.events.cause[row.index])), location: null };
  if (trace.waits.reason[row.index] === reasonCode['Atomics.wait']) return { kind: 'sleep', ...waiter };

  const command = callOfStep(trace, step);
  if (command !== null) return { kind: commandKinds[command.basis], ...waiter, detail: trace.strings[trace.spans.name[command.span]] };
  const beside = codeBesideTick(trace, step);
  if (beside !== null) return { kind: 'timerOrCode', ...waiter, detail: beside };
  const callback = callbackThatEnded(trace, row.index);
  const reason = callback < 0 ? null : reasonOfBackOff(trace, callback);
  if (reason !== null) return { kind: 'backOff', ...waiter, reason };

  const kind = kindOfCallback(trace, step, row.index, callback);
  const isUnnamed = kind === 'io' || kind === 'wait';
  const call = isUnnamed && step.chain !== null ? awaitedText(trace, step.chain.wait) : null;
  return call === null ? { kind, ...waiter } : { kind: 'call', ...waiter, detail: call };
}

function kindOfCallback(trace: Trace, { startNs, endNs, isGuess }: PathStep, wait: WaitIndex, callback: TaskIndex): PartKind {
  if (callback < 0) return isGuess ? 'unknown' : 'wait';
  const taskKind = taskKinds[trace.tasks.kind[callback]];
  const resourceKind = kindsOfResources[resourceOf(trace, callback)];
  const isLong = endNs - startNs >= minDetailedNs;
  if (resourceKind !== undefined && isLong && 2 * timeInLibuvQueue(trace, wait) > endNs - startNs) return 'threadPool';
  if (isGuess) return 'unknown';
  if (taskKind === 'timer' || taskKind === 'interval') return 'timer';
  return resourceKind ?? (taskKind === 'io' ? 'io' : 'wait');
}

/** −1 if unknown, or if the user's code of another call has ended the wait, as by releasing a lock. */
function callbackThatEnded(trace: Trace, wait: WaitIndex): TaskIndex {
  const roleOf = (task: TaskIndex): string | undefined => taskTraits[taskKinds[trace.tasks.kind[task]]]?.role;
  const own = trace.waits.task[wait];
  if (roleOf(own) === 'callback') return own;
  const isOtherCall = (task: TaskIndex): boolean => roleOf(task) === 'function' && trace.tasks.parent[task] !== own;
  const task = findWaitCauses(trace, wait, maxHops).find(({ task }) => roleOf(task) === 'callback' || isOtherCall(task))?.task ?? -1;
  return roleOf(task) === 'callback' ? task : -1;
}
