// Reduces the events of a run to its steps, and links each step to its cause, through any tasks of libraries between them.

import type { EventIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isListener } from '../../model/userCode.ts';
import { eventKinds, outcomes } from '../../model/vocabulary.ts';
import { actorOf } from '../causes/waits.ts';
import { runHas } from '../coverage.ts';
import { createTestFinder } from '../tests.ts';
import { type Action, actionOfCreate, actionOfMark, actionOfReceive, actionOfWait } from './actions.ts';
import type { ThreadIdentity } from './identifyThreads.ts';
import { identifyThreads } from './identifyThreads.ts';
import type { Identities } from './identities.ts';
import type { Run, RunStep } from './step.ts';

/** Limits the memory of a comparison. */
export const maxSteps = 500_000;

/** Fills `run.steps`. O(events × log tests). */
export function collectSteps(run: Run, identities: Identities): void {
  const { trace, steps } = run;
  const { events, tasks } = trace;
  const threads = identifyThreads(trace, identities);
  const keys = createStepKeys(run, identities, threads);
  const endWait = createWaitCursor(trace);
  /** The index of the latest step that an event or a task depends on. */
  const stepOfEvent = new Int32Array(events.count).fill(-1);
  const stepOfTask = new Int32Array(tasks.count).fill(-1);

  function add(action: Action, at: Pick<RunStep, 'task' | 'thread' | 'wait' | 'position' | 'hasHappened'>, causeIndex: number): number {
    const { kind, name, source } = action;
    const { task, thread, wait, position, hasHappened } = at;
    const { key, label } = keys.addStep(action, task, thread, hasHappened ? events.timeNs.at(position) : trace.header.durationNs);
    const cause = causeIndex < 0 ? null : steps[causeIndex];
    const step = { run, kind, name, source, key, label, task, thread, wait, position, hasHappened, cause, effect: null, twin: null };
    const isEffect = kind === 'resume' || kind === 'reaction' || kind === 'response' || cause?.kind === 'request';
    if (cause !== null && hasHappened && isEffect) cause.effect ??= step;
    return steps.push(step) - 1;
  }

  function actionOf(event: EventIndex, thread: ThreadIndex, wait: WaitIndex): Action | null {
    const kind = eventKinds[events.kind[event]];
    if (kind === 'create') return actionOfCreate(trace, events.task[event]);
    if (kind === 'receive') return actionOfReceive(trace, event, threads);
    return kind === 'mark' ? actionOfMark(trace, event, threads[thread]) : actionOfWait(trace, wait);
  }

  for (let event = 0; event < events.count && steps.length < maxSteps; event++) {
    const kind = eventKinds[events.kind[event]];
    const task = events.task[event];
    const thread = threadOfEvent(trace, event);
    const ofCause = events.cause[event] < 0 ? -1 : stepOfEvent[events.cause[event]];
    const actor = actorOf(trace, event);
    const latest = Math.max(actor < 0 ? -1 : stepOfTask[actor], ofCause >= 0 && steps[ofCause].thread === thread ? ofCause : -1);
    if (kind === 'create' && task >= 0) keys.addTask(task);
    const wait = kind === 'wake' && task >= 0 ? endWait(task, event) : -1;
    const action = actionOf(event, thread, wait);
    const added = action === null ? latest : add(action, { task, thread, wait, position: event, hasHappened: true }, latest);
    stepOfEvent[event] = kind === 'mark' ? latest : added;
    if (task >= 0) stepOfTask[task] = stepOfEvent[event];
  }
  for (let task = 0; task < tasks.count && steps.length < maxSteps; task++) {
    const wait = tasks.lastWait[task];
    const position = positionIfMissed(trace, task);
    const action = position < 0 ? null : actionOfWait(trace, wait);
    if (action !== null) add(action, { task, thread: tasks.thread[task], wait, position, hasHappened: false }, stepOfTask[task]);
  }
}

/** The position of the step that a task waited for in vain; −1 if there is none, or it may be in a gap. */
function positionIfMissed(trace: Trace, task: TaskIndex): EventIndex {
  const { tasks, waits, events } = trace;
  const wait = tasks.lastWait[task];
  if (wait < 0 || !runHas(trace, 'no gaps')) return -1;
  if (outcomes[tasks.outcome[task]] === 'cancelled') return tasks.settleEvent[task];
  return Number.isNaN(waits.endNs.at(wait)) ? events.count : -1;
}

/** The function returns the wait that a wake event ends, or −1. It counts, because several waits of a task can end at the same time. */
function createWaitCursor({ tasks, waits, events }: Trace): (task: TaskIndex, wake: EventIndex) => WaitIndex {
  const current = new Int32Array(tasks.count).fill(-1);
  const next = new Int32Array(waits.count);
  for (let wait = waits.count - 1; wait >= 0; wait--) {
    next[wait] = current[waits.task[wait]];
    current[waits.task[wait]] = wait;
  }
  return (task, wake) => {
    const atNs = events.timeNs.at(wake);
    while (current[task] >= 0 && waits.endNs.at(current[task]) < atNs) current[task] = next[current[task]];
    const wait = current[task];
    if (wait < 0 || waits.endNs.at(wait) !== atNs) return -1;
    current[task] = next[wait];
    return wait;
  };
}

/** Both functions must be called in the order of each thread's events. */
interface StepKeys {
  addTask(task: TaskIndex): void;
  addStep(action: Action, task: TaskIndex, thread: ThreadIndex, atNs: Nanoseconds): Pick<RunStep, 'key' | 'label'>;
}

/** Identifies a step by its ancestry and not by its time: "the second resume at this await, in the first call of save by this test". */
function createStepKeys({ trace, sites }: Run, identities: Identities, threads: readonly ThreadIdentity[]): StepKeys {
  const { tasks, spans, strings } = trace;
  const next = identities.createCounter();
  const findTest = createTestFinder(trace);
  /** By task: its key if it is user code other than a listener; otherwise that of the message that it handles, or 0. */
  const owners = new Uint32Array(tasks.count);

  /** Owns the code that libraries call, because their own tasks differ from run to run. */
  function scopeOf(thread: ThreadIndex, atNs: Nanoseconds): number {
    const test = findTest(thread, atNs);
    return test < 0 ? threads[thread].key : identities.of('test', identities.stableText(strings[spans.name[test]]));
  }

  return {
    addTask(task) {
      // The number of calls of a listener depends on how a stream was split.
      if (tasks.source[task] === 0 || isListener(trace, task)) return;
      const owner = owners[tasks.parent[task]] || scopeOf(tasks.thread[task], tasks.createdNs.at(task));
      owners[task] = next(owner, identities.of('task', sites[tasks.source[task]]));
    },
    addStep({ kind, name, source, sender }, task, thread, atNs) {
      const isReceive = kind === 'request' || kind === 'response' || kind === 'message';
      const label = identities.of(kind, sender ?? (isReceive || kind === 'output' ? identities.stableText(name) : sites[source]));
      const key = next(isReceive ? scopeOf(thread, atNs) : owners[task] || threads[thread].key, label);
      if (isReceive && (tasks.source[task] === 0 || isListener(trace, task))) owners[task] = key;
      return { key, label };
    },
  };
}
