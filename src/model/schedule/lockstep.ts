// What the coordinator of a simulated cluster and its threads say to each other, as lines of JSON. Bytes are texts in Latin-1. Long because it declares every message.

import type { FieldsOf } from '../facts/observations.ts';
import type { NodeState } from '../trace/nodes.ts';
import type { SourceLocation } from '../trace/sourceLocation.ts';
import type { GuardContract } from './consent.ts';
import type { UnheldKind } from './limits.ts';

/** Environment variable of a simulated process, and environment data of a simulated worker, with a {@link Membership} as JSON. */
export const membershipVariable = 'TRACE_CONCURRENCY_NODE';

/** Simulated pids are larger than any real one, so that a signal to one of them reaches no process of this machine. */
export const firstPid = 5_000_000;
/** A command can start a chain of this many processes, such as npm and then Node.js. */
export const pidsPerCommand = 10;
/** `Date.now()` at the start of every run. */
export const epochMs = 1.8e12;
/** A stream sends so many bytes before its peer has read any. */
export const windowBytes: number = 1 << 20;

/** A file outside of these folders is real. */
export interface WritableFolders {
  /** The folders that are meant for the writes of the program. */
  readonly scratch: readonly string[];
  /** The folders with the logs and caches of the scheduler and the tracer. */
  readonly own: readonly string[];
}

export interface Membership {
  /** The path of the coordinator's socket, which is in the folder of the run's logs. */
  readonly socket: string;
  /** The path of the built scheduler. */
  readonly scheduler: string;
  /** The pid that the command has got. It identifies the command. */
  readonly key: number;
  readonly pid: number;
  readonly parentPid: number;
  /** The time of the trace at which it starts. */
  readonly traceMs: number;
  /** The folder of the project. */
  readonly root: string;
  /** Only under a debugger: the user's own folder, of which `root` may be a copy. */
  readonly debuggedRoot?: string | undefined;
  readonly folders: WritableFolders;
  /** For tools, which use the real network until they load user code. */
  readonly guard: GuardContract | undefined;
  /** Whether each message and state has the line of its original source, which is slower. */
  readonly isExplained: boolean;
  /** Whether it waits for a debugger before its first line. */
  readonly waitsForDebugger: boolean;
}

export interface Address {
  /** For a Unix socket, its path. */
  readonly host: string;
  readonly port: number;
}

export type Protocol = 'tcp' | 'udp' | 'unix';
export type Place = SourceLocation | null;

/** The first line of a thread. */
export interface Hello {
  readonly key: number;
  readonly threadId: number;
  readonly pid: number;
  readonly realPid: number;
}

/** The answer to {@link Hello}. */
export interface Start {
  readonly nowMs: number;
  readonly traceMs: number;
  /** The id of its node. */
  readonly node: string;
  readonly seed: string;
  /** The messages that the node has sent in its earlier lives. */
  readonly sentCount: number;
  /** After a message with one of these names, the thread asks whether it still lives. Null for all messages. */
  readonly fatalNames: readonly string[] | null;
  /** The names of the messages to which the plan ties faults. */
  readonly plannedNames: readonly string[];
  /** See instanceRules.ts and `RunRules`. */
  readonly instanceRules: number;
  readonly namesByShape: boolean;
  /** The ids of the streams behind its stdin and its further descriptors. */
  readonly descriptors: readonly (readonly [fd: number, id: string])[];
  /** The id of the stream behind its IPC channel. */
  readonly channel: string | null;
}

/** What makes a write or a datagram a message. `nth` counts those of its thread from 1. */
export interface Sent {
  readonly name: string;
  readonly nth: number;
  readonly place: Place;
}

/** A message that the program is about to deliver within its thread. An empty name stands for the code outside of the instances. */
export interface InnerMessage {
  readonly from: string;
  readonly to: string;
  readonly name: string;
  /** Whether it must stay behind the earlier ones between these two nodes. The tracer knows that of a queue, and the scheduler of a timer. */
  readonly isOrdered: boolean;
  /** Whether its transport waits for a result, so that it can't be lost. */
  readonly isAwaited: boolean;
  /** Whether the call of its receiver can run twice. */
  readonly canRepeat?: boolean;
  /** When its sender passed it on, in the time of the trace. It may have waited in a timer or a queue of the program since. */
  readonly sentMs: number;
}

/** What a call is about to do to a file. */
export interface FileChange {
  /**
   * - `append`, `overwrite`: a write that is not synced. Only the second can change or remove bytes that the file has.
   * - `syncedWrite`: a write with `O_SYNC` or `O_DSYNC`.
   * - `touch`: the file is opened for writing or gets other attributes, and keeps its content.
   * - `name`: an entry of a folder is created, replaced or removed.
   * - `native`: native code opens the file, and will write it unobserved.
   */
  readonly action: 'append' | 'overwrite' | 'syncedWrite' | 'touch' | 'name' | 'native';
  /** Absolute and without links. For a descriptor, it is the path by which the file was opened. */
  readonly path: string;
  /** The numbers of the device and the inode, as in `64:1234`. Null for a name, and for a file that the call creates. */
  readonly id: string | null;
  /** Is set if the change truncates the file to this number of bytes. A write by the same call is another change. */
  readonly truncatesTo?: number | undefined;
}

/** The first probe is sent after `idleMs`, and the connection ends after `count` probes without an answer. */
export interface KeepAliveTimes {
  readonly idleMs: number;
  readonly intervalMs: number;
  readonly count: number;
}

export type Stdio =
  | { readonly kind: 'ignore' }
  | { readonly kind: 'inherit'; readonly fd: number }
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'pipe' | 'ipc'; readonly id: string };

/** A program that a simulated thread starts. */
export interface Spawned {
  readonly file: string;
  /** From `argv[0]` on. */
  readonly args: readonly string[];
  readonly cwd: string;
  readonly environment: readonly string[];
  readonly stdio: readonly Stdio[];
}

/** What a thread has done. `id` is that of a socket or a pipe. */
export type Effect = { readonly atMs: number } & Deed;
export type Deed =
  | { readonly kind: 'listen' | 'end'; readonly id: string }
  | { readonly kind: 'close'; readonly id: string; readonly isReset: boolean }
  | { readonly kind: 'data'; readonly id: string; readonly text: string; readonly sent: Sent | null }
  | { readonly kind: 'read'; readonly id: string; readonly bytes: number }
  | { readonly kind: 'group'; readonly id: string; readonly host: string; readonly isMember: boolean }
  | {
      readonly kind: 'datagram';
      readonly id: string;
      readonly to: Address;
      readonly isConnected: boolean;
      /** The time of its record in the trace. */
      readonly sentNs: number;
      readonly text: string;
      readonly sent: Sent;
    }
  | { readonly kind: 'worker'; readonly threadId: number; readonly name: string }
  | { readonly kind: 'stopWorker'; readonly threadId: number }
  | { readonly kind: 'posted' | 'exiting' }
  | { readonly kind: 'name' | 'instance'; readonly name: string }
  /** The socket belongs to this instance from now on, or to the thread if the name is empty. */
  | { readonly kind: 'owner'; readonly id: string; readonly name: string }
  /** `node` is empty for the thread's own node. Without `fields`, the node has lost its state. */
  | {
      readonly kind: 'state';
      readonly node: string;
      readonly fields: NodeState | null;
      readonly names?: NodeState | undefined;
      readonly place: Place;
    }
  | { readonly kind: 'uncaught'; readonly error: string; readonly place: Place }
  | { readonly kind: 'timer'; readonly ms: number }
  /** `id` is that of a file or a folder, as in a {@link FileChange}. */
  | { readonly kind: 'synced'; readonly id: string }
  /** Null turns it off. */
  | { readonly kind: 'keepAlive'; readonly id: string; readonly times: KeepAliveTimes | null };

/** The error is a code such as `EADDRINUSE`. */
export type Refusal = { readonly error: string };

/** Each question, and its answer. */
export interface Questions {
  readonly bind: readonly [
    { readonly id: string; readonly protocol: Protocol; readonly address: Address; readonly isShared: boolean; readonly isOnlyV6: boolean },
    Address | Refusal,
  ];
  /** The answer has both ends, as the client sees them. A loader such as tsx connects to its own parent, and does without it. */
  readonly connect: readonly [
    { readonly id: string; readonly protocol: Protocol; readonly address: Address; readonly isOfLoader: boolean },
    { readonly local: Address; readonly peer: Address },
  ];
  readonly spawn: readonly [{ readonly id: string; readonly command: Spawned }, { readonly pid: number } | Refusal];
  readonly kill: readonly [{ readonly pid: number; readonly signal: string }, { readonly isFound: boolean }];
  /** A message has arrived on a port. */
  readonly portMessage: readonly [{ readonly name: string }, { readonly latencyMs: number }];
  /** `isBehind`: the thread still holds an earlier message that must arrive first. */
  readonly innerMessage: readonly [InnerMessage & Sent & { readonly isBehind: boolean }, { readonly isHeld: boolean }];
  readonly changeFile: readonly [{ readonly change: FileChange; readonly place: Place }, object];
  readonly isAlive: readonly [object, object];
  /** It is never answered. `what` continues a sentence that starts with the name of the node. */
  readonly unsupported: readonly [{ readonly what: string; readonly place: Place }, object];
  /** The thread has nothing to do before `dueMs`, which is null if it has no timer. */
  readonly turn: readonly [{ readonly dueMs: number | null }, Turn];
}

export type Question = { readonly [Kind in keyof Questions]: { readonly kind: Kind } & Questions[Kind][0] }[keyof Questions];

/** Each line of a thread after its first. It waits for the answer to its question. */
export interface Report {
  readonly effects: readonly Effect[];
  /** The thread's own clock. It has gone on since its turn began, and is ahead of the others after it has slept or spun. */
  readonly nowMs: number;
  readonly traceMs: number;
  readonly question?: Question;
  /** Only in the answer to a {@link Notice}: where the writes to files were started that have yet to take place. */
  readonly pendingWrite?: Place;
}

export interface Turn {
  readonly nowMs: number;
  readonly traceMs: number;
  /** Nothing else happens before this time, unless the thread causes it. */
  readonly horizonMs: number;
  readonly inputs: readonly Input[];
}

export type Input =
  | { readonly kind: 'accept'; readonly id: string; readonly accepted: string; readonly local: Address; readonly peer: Address }
  | { readonly kind: 'connected'; readonly id: string; readonly error: string }
  | { readonly kind: 'data'; readonly id: string; readonly text: string }
  | { readonly kind: 'end' | 'reset' | 'timedOut' | 'unreachable'; readonly id: string }
  | { readonly kind: 'room'; readonly id: string; readonly bytes: number }
  | { readonly kind: 'datagram'; readonly id: string; readonly text: string; readonly from: Address; readonly sentNs: number }
  | { readonly kind: 'exit'; readonly id: string; readonly code: number; readonly signal: string }
  /** The thread stops holding its `nth` message. */
  | { readonly kind: 'release'; readonly id: 'instances'; readonly nth: number; readonly isLost: boolean; readonly isLast: boolean }
  /** The instance with the id `node` is no longer paused. */
  | { readonly kind: 'resume'; readonly id: 'pauses'; readonly node: string }
  | { readonly kind: 'signal'; readonly signal: string }
  | { readonly kind: 'workerEnd'; readonly threadId: number }
  /** Another thread of the process may have posted to one of its ports. */
  | { readonly kind: 'poll' };

export type Noted = readonly ['fault', FieldsOf<'fault'>] | readonly ['verdict', FieldsOf<'verdict'>];

/** Tells a waiting thread what to record in its trace. It answers with a report, runs no code of the program, and continues to wait. */
export interface Notice {
  readonly noted: Noted;
  readonly traceMs: number;
}

/** Under the scheduler, `performance` has a function with this key that returns the time of its marks, and lets no time pass. */
export const virtualUptimeKey: symbol = Symbol.for('trace-concurrency.uptime');

/** The name of the global through which the tracer passes a {@link TracerLink} to the scheduler while it loads that. */
export const tracerLinkGlobal = '__tc$link';

/** Connects the scheduler and the tracer of a simulated thread. The tracer sets `observe`, `readState`, `restoreQueues` and `findInstance`, and the scheduler all others. */
export interface TracerLink {
  /** The clock of the trace. */
  elapsedMs?: () => number;
  /** To be called when the tracer has started. */
  start?: () => void;
  /** Reads the followed fields again, and calls `onState` if one has changed. */
  readState?: () => void;
  /** `node`: the name of an instance, or empty for the thread. `names`: by field, the constant that its number stands for. */
  onState?: (fields: NodeState, node: string, names?: NodeState) => void;
  /** Returns a function for the name of the running instance, which may not be known while its constructor runs. */
  findInstance?: () => (() => string) | undefined;
  /** The name of the instance whose timer has started the running step. */
  findTimerOwner?: () => string | undefined;
  onInstance?: (name: string) => void;
  /** If the message is held, `release` is called when it arrives. */
  offerMessage?: (message: InnerMessage, release: () => void) => { readonly nth: number; readonly isHeld: boolean };
  /** For a message that stays in its queue. `settle` runs no code of the program. It is absent before `since.queues`. */
  offerEntry?: (message: InnerMessage, settle: (isLost: boolean) => void) => { readonly nth: number; readonly isHeld: boolean };
  /** See instanceRules.ts. */
  instanceRules?: number;
  /** Blocks the thread until it has an input, such as the release of an entry. */
  waitForMessages?: () => void;
  /** To be called between callbacks. */
  restoreQueues?: () => void;
  /** No fault can hit a message with this name. */
  onUnheld?: (why: UnheldKind, name: string) => void;
  observe?: <Kind extends `simulated${'Node' | 'Send' | 'Receive'}` | Noted[0]>(kind: Kind, fields: FieldsOf<Kind>) => void;
}
