// The words for what code did during a step of the program or of its critical path, or in a part of a sum.

import { threadName } from '../analysis/threadNames.ts';
import type { TimePart } from '../analysis/workload/timeParts.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Action } from '../protocol/runStory.ts';
import { displayName } from '../text/displayName.ts';
import { t, translatable, translateText } from '../text/translate.ts';

/** `{0}` is the name of a function or thread, and `{1}` the reason of a back-off, or a busy thread or function. `short` and `cost` default to the name. */
interface Wording {
  readonly state: Action['state'];
  readonly label: string;
  readonly short?: string;
  readonly cost?: string;
}

export type ActionKind =
  | 'start'
  | 'load'
  | 'module'
  | 'tracer'
  | 'run'
  | 'wait'
  | 'call'
  | 'await'
  | 'timer'
  | 'timerOrCode'
  | 'backOff'
  | 'io'
  | 'sleep'
  | 'unknown'
  | 'child'
  | 'command'
  | 'presumedCommand'
  | 'blocked'
  | 'ready'
  | 'stopped'
  | 'exit'
  | 'unseen'
  | 'message';

const wordings: Readonly<Record<ActionKind, Wording>> = {
  start: { state: 'starting', label: translatable('{0} started up'), short: translatable('start {0}') },
  load: { state: 'loading', label: translatable('imports and top-level code of {0}'), short: translatable('load {0}') },
  module: { state: 'loading', label: translatable('loading {0}'), short: translatable('load {0}'), cost: translatable('loading {0}') },
  tracer: {
    state: 'tracing',
    label: translatable('work of the tracer itself'),
    short: translatable('tracer'),
  },
  run: { state: 'running', label: translatable('{0} ran'), cost: translatable('running {0}') },
  wait: {
    state: 'waiting',
    label: translatable('{0} waited'),
    short: translatable('waiting in {0}'),
    cost: translatable('waiting in {0}'),
  },
  call: { state: 'waiting', label: translatable('The program awaited {0}') },
  await: { state: 'waiting', label: translatable('The program waited') },
  timer: {
    state: 'waiting',
    label: translatable('{0} waited for a timer'),
    short: translatable('timer in {0}'),
    cost: translatable('waiting for timers in {0}'),
  },
  timerOrCode: {
    state: 'waiting',
    label: translatable('{1} ran while {0} waited for a repeating timer'),
    short: translatable('{1}, or timer in {0}'),
    cost: translatable(
      'running {1} or waiting for a repeating timer in {0} (unknown which: the timer might just be polling shared memory)',
    ),
  },
  backOff: {
    state: 'waiting',
    label: translatable('{0} backed off after {1}'),
    short: translatable('back-off in {0}'),
    cost: translatable('backing off in {0} after {1}'),
  },
  io: {
    state: 'waiting',
    label: translatable('{0} waited for I/O'),
    short: translatable('I/O in {0}'),
    cost: translatable('waiting for I/O in {0}'),
  },
  sleep: { state: 'waiting', label: translatable('{0} was blocked in Atomics.wait'), cost: translatable('Atomics.wait in {0}') },
  unknown: {
    state: 'waiting',
    label: translatable('{0} waited for an unknown cause'),
    short: translatable('waiting in {0}'),
    cost: translatable('waiting in {0}'),
  },
  child: {
    state: 'waiting',
    label: translatable('{0} waited for a child process'),
    short: translatable('child process of {0}'),
    cost: translatable('waiting for child processes in {0}'),
  },
  command: { state: 'waiting', label: translatable('wait for {0}'), cost: translatable('waiting for {0}') },
  presumedCommand: { state: 'waiting', label: translatable('wait, probably for {0}'), cost: translatable('waiting, probably for {0}') },
  blocked: {
    state: 'waiting',
    label: translatable('{1} was busy with {0}'),
    short: translatable('delay caused by {0}'),
    cost: translatable('waiting for {1}, which was busy with {0}'),
  },
  ready: { state: 'waiting', label: translatable('{0} waited for its turn'), cost: translatable('waiting in {0}') },
  stopped: {
    state: 'waiting',
    label: translatable('the process of {0} was stopped'),
    short: translatable('stopped'),
    cost: translatable('a suspension (Ctrl+Z or SIGSTOP) of the process with {0}'),
  },
  exit: { state: 'waiting', label: translatable('{0} was exiting'), cost: translatable('waiting for {0} to exit') },
  unseen: {
    state: 'waiting',
    label: translatable('code and waits without records'),
    short: translatable('no records'),
    cost: translatable('code and waits without records'),
  },
  message: {
    state: 'waiting',
    label: translatable('delivery of messages to {0}'),
    cost: translatable('delivering messages to {0}'),
    short: translatable('message to {0}'),
  },
};

export type ActionOf = (kind: ActionKind, name: string, source: SourceLocation | null, reason?: string) => Action;

/** The function words each action once, because a run can repeat it millions of times. */
export function createActions(): ActionOf {
  const known = new Map<string, Action>();
  return (kind, name, source, reason = '') => {
    const id = `${kind} ${name} ${source?.file}:${source?.line}${reason}`;
    let action = known.get(id);
    if (action === undefined) {
      const { state, label, short = '{0}', cost = '{0}' } = wordings[kind];
      const shown = displayName(name);
      action = { id, label: t(label, shown, reason), shortLabel: t(short, shown, reason), cost: t(cost, shown, reason), source, state };
      known.set(id, action);
    }
    return action;
  };
}

export function actionOfPart(trace: Trace, { kind, name, location, reason, longest }: TimePart): Action {
  const thread = threadName(trace, longest.thread);
  const isCode = kind === 'run' || kind === 'blocked';
  const unnamed = isCode ? t('code at an unknown line') : thread;
  const backOff = reason === undefined ? '' : translateText(reason);
  return createActions()(kind, name || unnamed, location, kind === 'blocked' ? thread : backOff);
}
