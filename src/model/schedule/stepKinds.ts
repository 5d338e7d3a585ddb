// The kinds of steps in a schedule, and what differs between them.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';

export type StepKind =
  | 'timer'
  | 'immediate'
  | 'open'
  | 'read'
  | 'write'
  | 'effect'
  | 'completion'
  | 'data'
  | 'command'
  | 'connection'
  | 'message'
  | 'notification'
  | 'change'
  | 'exit'
  | 'close'
  | 'return';

interface StepKindTraits {
  /**
   * What a delay of such a step stands for. `latency`: the disk, the network or another thread is slow. `pause`: the thread gets no
   * processor, or collects garbage. `none`: Node.js decides when it runs.
   */
  readonly delay: 'latency' | 'pause' | 'none';
  /** Whether it is dropped if its handle is closed first. */
  readonly isInput: boolean;
  /** A clause in the present tense. `operation` names the call that started it and its line. */
  readonly clause: (operation: TranslatableText) => TranslatableText;
}

export const stepTraits: Readonly<Record<StepKind, StepKindTraits>> = {
  timer: { delay: 'pause', isInput: false, clause: (operation) => translatableText('{0} fires', operation) },
  immediate: { delay: 'pause', isInput: false, clause: (operation) => translatableText('{0} runs', operation) },
  /** A file operation takes place: this and the next three kinds. Its completion is a step of its own. */
  open: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} opens the file', operation) },
  read: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} reads the file', operation) },
  write: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} writes the file', operation) },
  effect: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} takes effect', operation) },
  completion: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} completes', operation) },
  /** Bytes, the end of a stream, or a datagram. */
  data: { delay: 'latency', isInput: true, clause: (operation) => translatableText('data arrives on the connection of {0}', operation) },
  /** What the program has written to a database leaves for it. */
  command: {
    delay: 'latency',
    isInput: true,
    clause: (operation) => translatableText('a command is sent to the server of {0}', operation),
  },
  connection: { delay: 'latency', isInput: true, clause: (operation) => translatableText('{0} accepts a connection', operation) },
  message: { delay: 'latency', isInput: false, clause: (operation) => translatableText('a message arrives for {0}', operation) },
  /** A message between two ports of one thread, a signal, or the completion of a write. */
  notification: { delay: 'none', isInput: false, clause: (operation) => translatableText('{0} is notified', operation) },
  change: { delay: 'latency', isInput: true, clause: (operation) => translatableText('{0} reports a change', operation) },
  exit: { delay: 'latency', isInput: false, clause: (operation) => translatableText('{0} exits', operation) },
  close: { delay: 'none', isInput: false, clause: (operation) => translatableText('{0} closes', operation) },
  /** A synchronous wait, such as `execSync`, has ended. */
  return: { delay: 'none', isInput: false, clause: (operation) => translatableText('{0} returns', operation) },
};

/** These take place in the thread pool, and not in the event loop. */
export function isFileEffect(kind: StepKind): boolean {
  return kind === 'open' || kind === 'read' || kind === 'write' || kind === 'effect';
}

/** Whether `explore --all` can run such steps in every order. */
export function canBeChosen(kind: StepKind): boolean {
  return kind === 'timer' || kind === 'immediate' || kind === 'completion' || isFileEffect(kind);
}

/** As on a busy machine. Longer pauses happen too, but would break almost every test that has a timer. */
export const maxPauseMs = 100;
