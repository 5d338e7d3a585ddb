// The words for what code did during a step of the program or of its critical path.

import type { SourceLocation } from '../../model/sourceLocation.ts';
import type { Action } from '../../protocol/runStory.ts';
import { t, translatable } from '../../text/translate.ts';

/** `{0}` is the name of a function or thread. Without `short`, the name is the short label. */
interface Wording {
  readonly state: Action['state'];
  readonly label: string;
  readonly short?: string;
}

export type ActionKind = 'start' | 'load' | 'run' | 'wait' | 'call' | 'await' | 'timer' | 'io' | 'ready' | 'exit' | 'message';

const wordings: Readonly<Record<ActionKind, Wording>> = {
  start: { state: 'starting', label: translatable('{0} started'), short: translatable('start {0}') },
  load: { state: 'loading', label: translatable('{0} loaded and ran its modules'), short: translatable('load {0}') },
  run: { state: 'running', label: translatable('{0} ran') },
  wait: { state: 'waiting', label: translatable('{0} waited') },
  call: { state: 'waiting', label: translatable('The program awaited {0}') },
  await: { state: 'waiting', label: translatable('The program waited') },
  timer: { state: 'waiting', label: translatable('{0} waited for a timer') },
  io: { state: 'waiting', label: translatable('{0} waited for I/O') },
  ready: { state: 'waiting', label: translatable('{0} waited for its turn') },
  exit: { state: 'waiting', label: translatable('{0} was exiting') },
  message: { state: 'waiting', label: translatable('messages to {0} were in flight'), short: translatable('message to {0}') },
};

export type ActionOf = (kind: ActionKind, name: string, source: SourceLocation | null) => Action;

/** The function words each action once, because a run can repeat it millions of times. */
export function createActions(): ActionOf {
  const known = new Map<string, Action>();
  return (kind, name, source) => {
    const id = `${kind} ${name} ${source?.file}:${source?.line}`;
    let action = known.get(id);
    if (action === undefined) {
      const { state, label, short } = wordings[kind];
      action = { id, label: t(label, name), shortLabel: short === undefined ? name : t(short, name), source, state };
      known.set(id, action);
    }
    return action;
  };
}
