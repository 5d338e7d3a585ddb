// The one entry of an object that the tracer follows, such as a stream, an emitter, a child process, a handle or a timer.

import type { Part } from '../base/guard.ts';
import { createObject } from '../base/intrinsics.ts';
import { refuse } from '../base/refusals.ts';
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

/** What is known of one event of an emitter. */
export interface EventFacts {
  /** The line that has last added a listener. */
  listener?: Frame;
  /** The list of its listeners, once that is long. */
  listeners?: Resource;
  /** How often it was emitted before its first listener. Null once it has had one. */
  unheard?: { count: number; readonly firstNs: number; readonly frame: Frame | undefined } | null;
}

/** The names of events may be ids. */
const maxEvents = 32;
let lastId = 0;

export class Resource {
  /** All records of the object have this id. */
  readonly id: number = ++lastId;
  /** Undefined unless it has been followed since its constructor. */
  createdNs: number | undefined;
  /** Where it was created, where it was last piped into, and where a response was first written to and ended. */
  origin: UserFrames;
  piped: UserFrames;
  written: UserFrames;
  ended: UserFrames;
  /** The site of the last handler that has got a response. */
  handler = 0;
  /** Its history outlasts the watch, because events such as `close` can follow its last state. */
  history: Watch | undefined;
  /** The next three fields belong to the registry. */
  readonly watches: Watch[] = [];
  subject: WeakRef<object> | undefined;
  /** The pass in which its state was last read. 0 has it read after this turn. */
  pass = 0;
  #events: Record<string, EventFacts | undefined> | undefined;
  #eventCount = 0;

  factsOf(event: string): EventFacts | undefined {
    return this.#events?.[event];
  }

  /** As {@link factsOf}, but adds the event if there is room. */
  addFacts(event: string): EventFacts | undefined {
    this.#events ??= createObject(null) as Record<string, EventFacts>;
    if (this.#events[event] === undefined && this.#eventCount++ < maxEvents) this.#events[event] = createObject(null);
    return this.#events[event] ?? refuse('events');
  }
}
