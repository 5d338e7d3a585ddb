// Decides which events are steps, and what they do. The tasks of libraries and the messages of test runners are not steps.

import type { EventIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { markKinds, taskCodesOf, taskKinds, transports, waitReasons } from '../../model/vocabulary.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { statusOfEvent } from '../requests/statusOfEvent.ts';
import type { ThreadIdentity } from './identifyThreads.ts';
import type { RunStep } from './step.ts';

export interface Action extends Pick<RunStep, 'kind' | 'name' | 'source'> {
  /** For a message, the key of the thread that sent it. */
  readonly sender?: number;
}

const functionCodes = taskCodesOf('function');
/** The others are Node's own, or streams, which split their data differently in each run. */
const messageTransports: ReadonlySet<string> = new Set(['messagePort', 'worker', 'workerMessage', 'broadcastChannel', 'ipc', 'udp']);

export function actionOfCreate({ tasks, strings }: Trace, task: TaskIndex): Action | null {
  const source = tasks.source[task];
  return source !== 0 && functionCodes.has(tasks.kind[task]) ? { kind: 'call', name: strings[tasks.name[task]], source } : null;
}

/** What a task does at the end of a wait. */
export function actionOfWait({ tasks, waits, strings }: Trace, wait: WaitIndex): Action | null {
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

export function actionOfReceive(trace: Trace, event: EventIndex, threads: readonly ThreadIdentity[]): Action | null {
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
  return sender !== undefined && messageTransports.has(transport)
    ? { kind: 'message', name: sender.name, source, sender: sender.key }
    : null;
}

/** Output shows the order of callbacks that have no source location, such as event listeners. */
export function actionOfMark({ events, strings }: Trace, event: EventIndex, thread: ThreadIdentity): Action | null {
  const isOutput = markKinds[events.detail[event]] === 'console' && !thread.isRunner;
  return isOutput ? { kind: 'output', name: strings[events.name[event]], source: events.source[event] } : null;
}
