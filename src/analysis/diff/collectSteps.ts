// Reduces the events of a run to its steps, and links each step to its cause, through any tasks of libraries between them.

import { functionCodes } from '../../model/codes.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isListener } from '../../model/userCode.ts';
import { eventKinds, markKinds, outcomes, taskKinds, transports, waitReasons } from '../../model/vocabulary.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { statusOfEvent } from '../activities/statusOfEvent.ts';
import { testAt } from '../activities/taskActivities.ts';
import { actorOf } from '../blocks/blocks.ts';
import { traceHas } from '../coverage.ts';
import type { ThreadIdentity } from './identifyThreads.ts';
import { identifyThreads } from './identifyThreads.ts';
import type { Identities } from './identities.ts';
import type { Run, RunStep } from './step.ts';
import type { StepAction, StepPlace, StepRows } from './stepRows.ts';
import { WaitCursor } from './waitCursor.ts';

/** Limits the memory of a comparison. */
export const maxSteps = 500_000;

interface Action extends StepAction {
  /** For a message, the key of the thread that sent it. */
  readonly sender?: number;
}

/** The others are Node's own, or streams, which split their data differently in each run. */
const messageTransports: ReadonlySet<string> = new Set(['messagePort', 'worker', 'workerMessage', 'broadcastChannel', 'ipc', 'udp']);

/** On these, a message with a name is whole. Pipes are left out, because they mostly carry output. */
const socketTransports: ReadonlySet<string> = new Set(['tcp', 'tls', 'unix', 'websocket']);

/** False for a run with `--no-names`, or of an earlier release. The name of a broadcast channel does not count. O(messages). */
export function hasMessageNames({ messages }: Trace): boolean {
  for (let row = 0; row < messages.count; row++) {
    const transport = transports[messages.transport[row]];
    const canBeNamed = socketTransports.has(transport) || (messageTransports.has(transport) && transport !== 'broadcastChannel');
    if (canBeNamed && hasOwnName(messages, row)) return true;
  }
  return false;
}

/** A name after the sender depends on the other messages of its run, so it can't be compared. */
function hasOwnName({ name, nameSource }: Trace['messages'], row: number): boolean {
  return name[row] !== 0 && nameSource[row] === 0;
}

/** Fills `steps`. `usesNames`: whether both runs have names of messages. O(events × log tests). */
export function collectSteps(steps: StepRows, identities: Identities, usesNames: boolean): void {
  const { run } = steps;
  const { trace } = run;
  const { events, tasks } = trace;
  const threads = identifyThreads(trace, identities);
  const owners = new Uint32Array(tasks.count);
  const keys = createStepKeys(run, identities, threads, owners);
  const namesOfReads = usesNames ? namesByRead(trace) : new Map<EventIndex, string[]>();
  const cursor = new WaitCursor(trace);
  /** The index of the latest step that an event or a task depends on, plus 1. The rows after the last step are never written. */
  const stepOfEvent = new Int32Array(events.count);
  const stepOfTask = new Int32Array(tasks.count);

  function add(action: Action, place: StepPlace, cause: number): number {
    const { task, thread, position, hasHappened } = place;
    const identity = keys.addStep(action, task, thread, hasHappened ? events.timeNs.at(position) : trace.header.durationNs);
    const step = steps.add(action, place, identity, cause);
    if (cause < 0 || !hasHappened || steps.effect.at(cause) >= 0) return step;
    const { kind } = action;
    if (kind === 'resume' || kind === 'reaction' || kind === 'response' || steps.actionAt(cause).kind === 'request')
      steps.effect.set(cause, step);
    return step;
  }

  function actionOf(event: EventIndex, thread: ThreadIndex, wait: WaitIndex): Action | null {
    const kind = eventKinds[events.kind[event]];
    if (kind === 'create') return actionOfCreate(trace, events.task[event]);
    if (kind === 'receive') return actionOfReceive(trace, event, threads, usesNames ? trace.strings[events.name[event]] : '');
    return kind === 'mark' ? actionOfMark(trace, event, threads[thread]) : actionOfWait(trace, wait);
  }

  for (let event = 0; event < events.count && steps.length < maxSteps; event++) {
    const kind = eventKinds[events.kind[event]];
    const task = events.task[event];
    const thread = threadOfEvent(trace, event);
    const ofCause = events.cause[event] < 0 ? -1 : stepOfEvent[events.cause[event]] - 1;
    const actor = actorOf(trace, event);
    const latest = Math.max(actor < 0 ? -1 : stepOfTask[actor] - 1, ofCause >= 0 && steps.thread.at(ofCause) === thread ? ofCause : -1);
    if (kind === 'create' && task >= 0) keys.addTask(task);
    const wait = kind === 'wake' && task >= 0 ? cursor.endWait(task, event) : -1;
    const names = namesOfReads.get(event);
    const actions = names?.map((name) => actionOfReceive(trace, event, threads, name)) ?? [actionOf(event, thread, wait)];
    let added = latest;
    for (const action of actions)
      if (action !== null && steps.length < maxSteps)
        added = add(action, { task, thread, wait, position: event, hasHappened: true }, latest);
    stepOfEvent[event] = (kind === 'mark' ? latest : added) + 1;
    if (task >= 0) stepOfTask[task] = stepOfEvent[event];
  }
  for (let task = 0; task < tasks.count && steps.length < maxSteps; task++) {
    const wait = tasks.lastWait[task];
    const position = positionIfMissed(trace, task);
    const action = position < 0 ? null : actionOfWait(trace, wait);
    if (action !== null) add(action, { task, thread: tasks.thread[task], wait, position, hasHappened: false }, stepOfTask[task] - 1);
  }
  for (const column of [stepOfEvent, stepOfTask, owners]) freeColumn(column);
  cursor.release();
}

/** The names of the messages that each read of a socket has completed. */
function namesByRead({ messages, strings }: Trace): ReadonlyMap<EventIndex, string[]> {
  const names = new Map<EventIndex, string[]>();
  for (let row = 0; row < messages.count; row++) {
    if (!hasOwnName(messages, row) || messages.receive[row] < 0 || !socketTransports.has(transports[messages.transport[row]])) continue;
    entryOf(names, messages.receive[row], () => []).push(strings[messages.name[row]]);
  }
  return names;
}

/** The position of the step that a task waited for in vain; −1 if there is none, or it may be in a gap. */
function positionIfMissed(trace: Trace, task: TaskIndex): EventIndex {
  const { tasks, waits, events } = trace;
  const wait = tasks.lastWait[task];
  if (wait < 0 || !traceHas(trace, 'no gaps')) return -1;
  if (outcomes[tasks.outcome[task]] === 'cancelled') return tasks.settleEvent[task];
  return Number.isNaN(waits.endNs.at(wait)) ? events.count : -1;
}

/** Both functions must be called in the order of each thread's events. */
interface StepKeys {
  addTask(task: TaskIndex): void;
  addStep(action: Action, task: TaskIndex, thread: ThreadIndex, atNs: Nanoseconds): Pick<RunStep, 'key' | 'label'>;
}

/**
 * Identifies a step by its ancestry and not by its time: "the second resume at this await, in the first call of save by this test".
 * @param owners - is filled by task: its key if it is user code other than a listener; otherwise that of the message that it handles, or 0
 */
function createStepKeys({ trace, sites }: Run, identities: Identities, threads: readonly ThreadIdentity[], owners: Uint32Array): StepKeys {
  const { tasks, spans, strings } = trace;
  const next = identities.createCounter();

  /** Owns the code that libraries call, because their own tasks differ from run to run. */
  function scopeOf(thread: ThreadIndex, atNs: Nanoseconds): number {
    const test = testAt(trace, thread, atNs);
    return test < 0 ? threads[thread].key : identities.of('test', identities.stableText(strings[spans.name[test]]));
  }

  return {
    addTask(task) {
      // The number of calls of a listener depends on how a stream was split.
      if (tasks.source[task] === 0 || isListener(trace, task)) return;
      const owner = owners[tasks.parent[task]] || scopeOf(tasks.thread[task], tasks.createdNs.at(task));
      owners[task] = next(owner, identities.of('task', sites[tasks.source[task]]));
    },
    addStep({ kind, name, source, sender, messageName }, task, thread, atNs) {
      const isReceive = kind === 'request' || kind === 'response' || kind === 'message';
      const ofCode = kind === 'output' ? identities.stableString(name) : sites[source];
      const subject = sender ?? (isReceive ? identities.stableText(name) : ofCode);
      const label = identities.of(messageName === undefined ? kind : `${kind} ${messageName}`, subject);
      const key = next(isReceive ? scopeOf(thread, atNs) : owners[task] || threads[thread].key, label);
      if (isReceive && (tasks.source[task] === 0 || isListener(trace, task))) owners[task] = key;
      return { key, label };
    },
  };
}

// Decides which events are steps, and what they do. The tasks of libraries and the messages of test runners are not steps.

function actionOfCreate({ tasks, strings }: Trace, task: TaskIndex): Action | null {
  const source = tasks.source[task];
  return source !== 0 && functionCodes.has(tasks.kind[task]) ? { kind: 'call', name: strings[tasks.name[task]], source } : null;
}

/** What a task does at the end of a wait. */
function actionOfWait({ tasks, waits, strings }: Trace, wait: WaitIndex): Action | null {
  if (wait < 0) return null;
  const reason = waitReasons[waits.reason[wait]];
  if (reason === 'debugger' || reason === 'Atomics.wait') return null;
  const task = waits.task[wait];
  const name = strings[tasks.name[task]];
  if (functionCodes.has(tasks.kind[task])) return waits.source[wait] === 0 ? null : { kind: 'resume', name, source: waits.source[wait] };
  const source = tasks.source[task];
  const kind = taskKinds[tasks.kind[task]];
  if (source === 0) return null;
  if (kind === 'interval') return { kind, name, source };
  return reason === 'start' ? { kind: kind === 'promise' ? 'reaction' : 'callback', name, source } : null;
}

function actionOfReceive(trace: Trace, event: EventIndex, threads: readonly ThreadIdentity[], messageName: string): Action | null {
  const { events, tasks, strings } = trace;
  const send = events.cause[event];
  const sender = send < 0 ? undefined : threads[threadOfEvent(trace, send)];
  if (sender?.isRunner || threads[threadOfEvent(trace, event)].isRunner) return null;
  const source = tasks.source[events.task[event]] || tasks.source[events.task[send]] || 0;
  const transport = transports[events.detail[event]];
  const name = strings[events.name[event]];
  if ((transport === 'http' || transport === 'http2') && name !== '') {
    return statusOfEvent(trace, event) === 0 ? { kind: 'request', name, source } : { kind: 'response', name: requestNameIn(name), source };
  }
  if (sender === undefined || !(messageTransports.has(transport) || (messageName !== '' && socketTransports.has(transport)))) return null;
  return { kind: 'message', name: sender.name, source, sender: sender.key, messageName: messageName || undefined };
}

/** Output shows the order of callbacks that have no source location, such as event listeners. */
function actionOfMark({ events, strings }: Trace, event: EventIndex, thread: ThreadIdentity): Action | null {
  const isOutput = markKinds[events.detail[event]] === 'console' && !thread.isRunner;
  return isOutput ? { kind: 'output', name: strings[events.name[event]], source: events.source[event] } : null;
}
