// The one entry of an object that the tracer follows, such as a stream, an emitter, a child process, a handle or a timer.

import type { Part } from '../base/guard.ts';
import { createObject } from '../base/intrinsics.ts';
import type { Frame } from '../loading/stackCorrector.ts';
import type { UserFrames } from './userStacks.ts';

/** States are read after a `turn` of the event loop, when the thread has `finished` its work, and before its last record at the `exit`. */
export type Moment = 'turn' | 'finished' | 'exit';

/** What one feature reads of a resource. It must not keep the subject alive without a limit. */
export interface Watch {
  readonly part: Part;
  /** Records what has changed. `subject` is undefined once the collector has taken it. @returns whether to read it again */
  update(subject: object | undefined, moment: Moment): boolean;
  /** Whether it can be dropped without a record. Unlike `update`, this is also called while the program runs. */
  canDrop?(subject: object | undefined): boolean;
}

/** How often an event was emitted before its first listener. */
interface Unheard {
  count: number;
  readonly firstNs: number;
  readonly frame: Frame | undefined;
}

/** A value for each event of an emitter. The names of events may be ids, so its users limit the size. */
export class ByEvent<Value> {
  readonly #values: Record<string, Value | undefined> = createObject(null);
  size = 0;

  get(event: string): Value | undefined {
    return this.#values[event];
  }

  set(event: string, value: Value): void {
    if (this.#values[event] === undefined) this.size++;
    this.#values[event] = value;
  }
}

let lastId = 0;
export const nextId = (): number => ++lastId;

export class Resource {
  /** All records of the object have this id. */
  readonly id: number;
  /** Undefined unless it has been followed since its constructor. */
  createdNs: number | undefined;
  /** False for an emitter beyond the sample of its class. It is checked for findings, but its calls and events are not published. */
  isSampled = true;
  /** Where it was created, where it was last piped into, and where a response was first written to and ended. */
  origin: UserFrames;
  piped: UserFrames;
  written: UserFrames;
  ended: UserFrames;
  /** The site of the last handler that has got a response. */
  handler = 0;
  /** Its history outlasts the watch, because events such as `close` can follow its last state. */
  history: Watch | undefined;
  /** The line that has last added a listener. */
  listenerLines: ByEvent<Frame> | undefined;
  /** The lists of listeners that are long. */
  listenerLists: ByEvent<Resource> | undefined;
  /** Null once the event has had a listener. */
  unheard: ByEvent<Unheard | null> | undefined;
  /** Whether `unheard` was full when another event came. */
  hasUnlistedEvents = false;
  /** The subject, from its creation or a use until its state is read. The collector would otherwise leave an outdated state. */
  held: object | undefined;
  /** Whether it was let go before its state was first read, because it had ended. */
  hasEndedEarly = false;
  /** The next three fields belong to the registry. */
  readonly watches: Watch[] = [];
  subject: WeakRef<object> | undefined;
  /** The pass in which its state was last read. 0 has it read after this turn. */
  pass = 0;

  constructor(id: number = nextId()) {
    this.id = id;
  }
}
