// The commands that a program has sent to services, such as the queries of a database.

import type { AnyService, CommandRole } from '../kinds/serviceKinds.ts';
import type { Nanoseconds } from '../units.ts';
import type { Basis } from './attribution.ts';
import type { CommandContent } from './commandContent.ts';
import type { EventIndex, SourceIndex, SpanIndex, StringIndex, TaskIndex, WaitIndex } from './indexes.ts';

/** A command that waits this long behind a blocking one is reported. The tracer watches it until that is certain. */
export const minBlockedNs: Nanoseconds = 200e6;

/** The code of the user in whose call something was created, directly or by the promises and callbacks of a library. */
export interface UserCall {
  readonly task: TaskIndex;
  /** The next wait of that task, which may be for something else; −1 if it has none. */
  readonly wait: WaitIndex;
  /** The `return` with which that task has handed on what was created; absent if it has not, or if that is unknown. */
  readonly returnedAt?: SourceIndex;
}

interface Asker {
  readonly task: TaskIndex;
  readonly atNs: Nanoseconds;
  /** Whether the order of the responses proves that the promise is that of the command. */
  readonly basis: Basis;
}

/** Such a command runs within its call. Nothing waits for its answer, and its time is running time of the thread. */
export function isSynchronous({ service }: Pick<Command, 'service'>): boolean {
  return service === 'SQLite';
}

export interface Command {
  /** From the write of the command to its answer. It has the name, the outcome and the code of an error. */
  readonly span: SpanIndex;
  readonly service: AnyService;
  /** Address of the server; empty for a Unix socket, and for SQLite. */
  readonly peer: StringIndex;
  /** Unique within its thread. */
  readonly connection: number;
  readonly role: CommandRole;
  /** False while it is open, and if its connection was closed or not understood. */
  readonly isAnswered: boolean;
  /** False if it has ended without an answer, but may have had one, or have asked for none. Its end is then no fact about the server. */
  readonly isFollowed: boolean;
  /** Whether its connection is in a transaction after the answer. */
  readonly isInTransaction: boolean;
  /** How many rows a SQL server has returned. */
  readonly rows: number;
  /** For how long earlier commands on its connection were unanswered. Infinite if they still are. */
  readonly behindNs: Nanoseconds;
  /** The name of the one of them that took longest. While they are unanswered, and in earlier traces, that of the oldest. */
  readonly ahead: StringIndex;
  /** Until then, its answer had certainly not arrived. Later, it may have waited for the thread. 0 if unknown, as for fast commands. */
  readonly polledNs: Nanoseconds;
  /** The settle of the promise that its answer was for; −1 if unknown. */
  readonly settle: EventIndex;
  /** The call that has created that promise. At level `watch`: the function that has resumed in the callback of the answer. */
  readonly answered: (UserCall & { readonly basis: Basis }) | null;
  /** The task that has created that promise, and when. Unlike a call, it can be a callback of a package. */
  readonly asker: Asker | null;
  /** The task that ran during the write; −1 if unknown. */
  readonly writtenIn: TaskIndex;
  /** The call during which it was written. A library with a queue also writes the commands of other calls. */
  readonly writer: UserCall | null;
  /** At level `watch`, which records no writer: the request or test in whose context it was written; −1 if unknown. */
  readonly writtenFor: SpanIndex;
  /** The user's line that was on the stack during the write; 0 if unknown, as for most commands. */
  readonly source: SourceIndex;
  /** The functions of packages that were on the stack during the write, from the inside out. Absent if there are none, or beyond a budget. */
  readonly stack?: readonly SourceIndex[];
  /** Only at level `full`, and not with `--no-names`. */
  readonly content?: CommandContent;
}
