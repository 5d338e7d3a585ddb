// A shared resource is what several calls can use, in any process of a run. Its uses say who did what, and never with which value.

import type { FileMode, ThingStep } from '../../model/kinds/thingKinds.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';

/**
 * `table` stands for its rows. `key` and `channel` belong to Redis. A `connection` can lead to any service. A `field` can also be a variable
 * or an entry of a map.
 */
export type ResourceKind = 'table' | 'key' | 'channel' | 'connection' | 'file' | 'stream' | 'lock' | 'field';

export interface Resource {
  readonly kind: ResourceKind;
  /** The table, the service, the path of the file, the class of the stream, the call of the lock, or the expression of the field. */
  readonly name: string;
  /** The line that created a stream; null for other kinds. */
  readonly location: SourceLocation | null;
  /** In the order of their starts. */
  readonly uses: readonly Use[];
}

/** The order of two uses with `append` changes no result. `set` changes a setting of a connection, and `send` is any other command. */
export type Verb = 'read' | 'write' | 'append' | 'lock' | 'publish' | 'subscribe' | 'set' | 'send' | 'close';

export interface Use {
  readonly verb: Verb;
  readonly thread: ThreadIndex;
  /** The call for which it was made; −1 if unknown. */
  readonly task: TaskIndex;
  /** 0 if only the task is known, and for a command, which has its own line. */
  readonly source: SourceIndex;
  readonly startNs: Nanoseconds;
  /** The response to a command, or the grant of a lock. Infinite if that has not happened, and equal to the start for other uses. */
  readonly endNs: Nanoseconds;
  readonly command?: Command;
  /** Only for a stream. */
  readonly step?: ThingStep;
  /** Only for a file. */
  readonly mode?: FileMode;
  /** Set if the use is the removal of a folder around the file. */
  readonly isOfFolder?: true;
  /** Only for a lock. Infinite if it was not released. */
  readonly releasedNs?: Nanoseconds;
}
