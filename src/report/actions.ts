// The words for each kind of part of time, and for the steps of a program's top level.

import { threadName } from '../analysis/threadNames.ts';
import { isUnknownCode, type PartKind, type PartLabel, type PartState, partStates } from '../analysis/workload/partLabels.ts';
import type { TimePart } from '../analysis/workload/timeParts.ts';
import { entryOf } from '../model/entryOf.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { baseName, type SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Action } from '../protocol/runStory.ts';
import { displayName } from '../text/displayName.ts';
import { t, translatable, translateText } from '../text/translate.ts';

/** `{0}` is the name of a function or thread, and `{1}` the detail of a label. `short` and `cost` default to the name. */
interface Wording {
  readonly label: string;
  readonly short?: string;
  readonly cost?: string;
}

type ActionKind = PartKind | 'awaitedCall' | 'await';

const actionStates: Readonly<Record<ActionKind, PartState>> = { ...partStates, awaitedCall: 'waiting', await: 'waiting' };

const wordings: Readonly<Record<ActionKind, Wording>> = {
  start: { label: translatable('{0} started up'), short: translatable('start {0}') },
  load: { label: translatable('imports and top-level code of {0}'), short: translatable('load {0}') },
  module: { label: translatable('loading {0}'), short: translatable('load {0}'), cost: translatable('loading {0}') },
  tracer: {
    label: translatable('work of the tracer itself'),
    short: translatable('tracer'),
    cost: translatable('work of the tracer itself'),
  },
  run: { label: translatable('{0} ran'), cost: translatable('running {0}') },
  wait: {
    label: translatable('{0} waited'),
    short: translatable('waiting in {0}'),
    cost: translatable('waiting in {0}'),
  },
  awaitedCall: { label: translatable('The program awaited {0}') },
  await: { label: translatable('The program waited') },
  timer: {
    label: translatable('{0} waited for a timer'),
    short: translatable('timer in {0}'),
    cost: translatable('waiting for timers in {0}'),
  },
  timerOrCode: {
    label: translatable('{1} ran while {0} waited for a repeating timer'),
    short: translatable('{1}, or timer in {0}'),
    cost: translatable(
      'running {1} or waiting for a repeating timer in {0} (unknown which: the timer might just be polling shared memory)',
    ),
  },
  backOff: {
    label: translatable('{0} backed off after {1}'),
    short: translatable('back-off in {0}'),
    cost: translatable('backing off in {0} after {1}'),
  },
  io: {
    label: translatable('{0} waited for I/O'),
    short: translatable('I/O in {0}'),
    cost: translatable('waiting for I/O in {0}'),
  },
  sleep: { label: translatable('{0} was blocked in Atomics.wait'), cost: translatable('Atomics.wait in {0}') },
  unknown: {
    label: translatable('{0} waited for an unknown cause'),
    short: translatable('waiting in {0}'),
    cost: translatable('waiting in {0}'),
  },
  child: {
    label: translatable('{0} waited for a child process'),
    short: translatable('child process of {0}'),
    cost: translatable('waiting for child processes in {0}'),
  },
  command: { label: translatable('{0} waited for {1}'), short: '{1}', cost: translatable('waiting for {1} in {0}') },
  presumedCommand: {
    label: translatable('{0} waited, probably for {1}'),
    short: '{1}',
    cost: translatable('waiting in {0}, probably for {1}'),
  },
  call: { label: translatable('{0} waited for {1}'), short: '{1}', cost: translatable('waiting for {1} in {0}') },
  file: {
    label: translatable('{0} waited for the file system'),
    short: translatable('files in {0}'),
    cost: translatable('waiting for the file system in {0}'),
  },
  dns: {
    label: translatable('{0} waited for a DNS lookup'),
    short: translatable('DNS in {0}'),
    cost: translatable('waiting for DNS lookups in {0}'),
  },
  crypto: {
    label: translatable('{0} waited for node:crypto'),
    short: translatable('crypto in {0}'),
    cost: translatable('waiting for node:crypto in {0}'),
  },
  threadPool: {
    label: translatable('{0} waited mostly in the queue of the libuv thread pool'),
    short: translatable('thread pool in {0}'),
    cost: translatable('waiting in {0}, mostly in the queue of the libuv thread pool'),
  },
  queue: { label: translatable('time in the queue {1}'), short: translatable('queue {1}'), cost: translatable('waiting in the queue {1}') },
  retry: {
    label: translatable('back-off before a retry in {1}'),
    short: translatable('retry in {1}'),
    cost: translatable('backing off before a retry in {1}'),
  },
  activity: { label: '{1}', short: '{1}', cost: '{1}' },
  package: { label: translatable('{0} ran the package {1}'), short: '{1}', cost: translatable('running the package {1} in {0}') },
  blockingCall: { label: translatable('{0} was blocked in {1}'), short: '{1}', cost: translatable('{1} in {0}') },
  blocked: {
    label: translatable('{1} was busy with {0}'),
    short: translatable('delay caused by {0}'),
    cost: translatable('waiting for {1}, which was busy with {0}'),
  },
  ready: { label: translatable('{0} waited for its turn'), cost: translatable('waiting in {0}') },
  stopped: {
    label: translatable('the process of {0} was stopped'),
    short: translatable('stopped'),
    cost: translatable('a suspension (Ctrl+Z or SIGSTOP) of the process with {0}'),
  },
  exit: { label: translatable('{0} was exiting'), cost: translatable('waiting for {0} to exit') },
  unseen: {
    label: translatable('code and waits without records'),
    short: translatable('no records'),
    cost: translatable('code and waits without records'),
  },
  message: {
    label: translatable('delivery of messages to {0}'),
    cost: translatable('delivering messages to {0}'),
    short: translatable('message to {0}'),
  },
};

export type ActionOf = (kind: ActionKind, name: string, source: SourceLocation | null, detail?: string) => Action;

/** The function words each action once, because a run can repeat it millions of times. */
export function createActions(): ActionOf {
  const known = new Map<string, Action>();
  return (kind, name, source, detail = '') => {
    const id = `${kind} ${name} ${source?.file}:${source?.line}${detail}`;
    return entryOf(known, id, () => {
      const { label, short = '{0}', cost = '{0}' } = wordings[kind];
      const shown = displayName(name);
      const state = actionStates[kind];
      return { id, label: t(label, shown, detail), shortLabel: t(short, shown, detail), cost: t(cost, shown, detail), source, state };
    });
  };
}

export function actionOfPart(trace: Trace, part: TimePart): Action {
  // An anonymous callback is named after its thread, which would be untrue for the sum of several threads.
  const name = part.hasManyThreads && part.location !== null ? part.name || baseName(part.location.file) : part.name;
  const detail = part.hasOtherDetails ? t('{0} and others', part.detail) : part.detail;
  return actionOfLabel(trace, { ...part, name, detail }, part.longest.thread, part.packages);
}

/** `packages`: those that samples have found in the label's time. */
export function actionOfLabel(trace: Trace, label: PartLabel, thread: ThreadIndex, packages: readonly string[] = []): Action {
  const { kind, name, location, detail, reason } = label;
  const actionOf = createActions();
  if (!isUnknownCode(label) && packages.length < 2)
    return actionOf(kind, name || threadName(trace, thread), location, reason === undefined ? detail : translateText(reason));
  return kind === 'package' ? actionOf('run', nameOfCode([detail]), null) : actionOf(kind, nameOfCode(packages), null, detail);
}

function nameOfCode(packages: readonly string[]): string {
  if (packages.length === 0) return t('synchronous code');
  return packages.length === 1 ? t('the package {0}', packages[0]) : t('packages such as {0} and {1}', ...packages);
}
