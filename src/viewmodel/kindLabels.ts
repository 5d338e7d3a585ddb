// Readable, translated names for the kinds of tasks, events and spans, whose own names belong to the trace format.

import type { Trace } from '../model/trace.ts';
import {
  type EventKind,
  eventKinds,
  type MarkKind,
  markKinds,
  nameOf,
  type SpanKind,
  spanKinds,
  type TaskKind,
  taskKinds,
} from '../model/vocabulary.ts';
import { t, translatable } from '../text/translate.ts';

const taskLabels: Readonly<Record<TaskKind, string>> = {
  root: translatable('top-level code'),
  'async function': translatable('async function'),
  'async generator': translatable('async generator'),
  promise: translatable('promise'),
  timer: translatable('timer'),
  interval: translatable('interval'),
  immediate: translatable('setImmediate'),
  tick: translatable('process.nextTick'),
  microtask: translatable('microtask'),
  io: translatable('I/O callback'),
};

const eventLabels: Readonly<Record<Exclude<EventKind, 'mark'>, string>> = {
  start: translatable('thread start'),
  exit: translatable('thread exit'),
  spawn: translatable('spawn'),
  join: translatable('child exit'),
  create: translatable('task creation'),
  block: translatable('wait'),
  wake: translatable('task resumed'),
  settle: translatable('settled'),
  send: translatable('send'),
  receive: translatable('receive'),
  abort: translatable('abort'),
};

const markLabels: Readonly<Record<MarkKind | 'unknown', string>> = {
  console: translatable('console'),
  stdout: translatable('stdout'),
  stderr: translatable('stderr'),
  'performance.mark': translatable('performance.mark'),
  unhandledRejection: translatable('unhandled rejection'),
  uncaughtException: translatable('uncaught error'),
  signal: translatable('signal'),
  untracedProcess: translatable('untraced process'),
  note: translatable('tracer note'),
  'fs.watch': translatable('fs.watch'),
  'fs.write': translatable('fs.write'),
  'fs.read': translatable('fs.read'),
  'process.exit': translatable('process.exit'),
  unknown: translatable('unknown mark'),
};

const spanLabels: Readonly<Record<SpanKind | 'unknown', string>> = {
  'performance.measure': translatable('performance.measure'),
  gc: translatable('garbage collection'),
  stall: translatable('event loop stall'),
  gap: translatable('gap in the recording'),
  unknown: translatable('unknown span'),
};

/** @param code - index in {@link taskKinds} */
export function taskKindLabel(code: number): string {
  return t(taskLabels[taskKinds[code]]);
}

/** The kind of an event; of a mark, the kind of mark. */
export function eventKindLabel({ events }: Trace, event: number): string {
  const kind = eventKinds[events.kind[event]];
  return t(kind === 'mark' ? markLabels[nameOf(markKinds, events.detail[event])] : eventLabels[kind]);
}

/** @param code - index in {@link spanKinds} */
export function spanKindLabel(code: number): string {
  return t(spanLabels[nameOf(spanKinds, code)]);
}
