// The real processes and files behind one simulated run. The launcher provides them, and the coordinator uses them.

import type { FileChange, Hello, Place, Refusal, Report, Spawned } from './lockstep.ts';

/** A program does something that can't be simulated. The message is one sentence. */
export class NotSimulatedError extends Error {}

/** `main`: the program or the client, whose end ends the run. */
export type Launch =
  | { readonly kind: 'start'; readonly position: number }
  | { readonly kind: 'main' }
  | { readonly kind: 'spawned'; readonly command: Spawned; readonly parent: RealCommand };

export interface Life {
  /** The id and the name of the node. */
  readonly id: string;
  readonly name: string;
  readonly pid: number;
  readonly parentPid: number;
  readonly restarts: number;
  readonly traceMs: number;
}

export interface Machine {
  /** The folder in which its commands run. */
  readonly root: string;
  /** The names of the commands of `--start`, and that of the main program; null if there is none. */
  readonly names: { readonly starts: readonly string[]; readonly main: string | null };
  /** The addresses of its network interfaces, and those for broadcasts. */
  readonly addresses: { readonly own: readonly string[]; readonly broadcast: readonly string[] };
  /** Whether a process may boot before its time. In a trace, it would seem to be blocked. */
  readonly bootsEarly: boolean;
  /** @throws NotSimulatedError */
  launch(launch: Launch, life: Life): RealCommand | Refusal;
  /** Tells those who read the trace while it is recorded what time it is. */
  notePresent(traceMs: number): void;
  readonly disk: Disk;
  /** The real files to which the nodes have written so far. */
  readRealFiles(): readonly string[];
}

/** The process of a node, in all its lives. */
export interface Writer {
  readonly isAlive: boolean;
}

/** The first write to a file since its last sync. */
export interface UnsyncedWrite {
  readonly path: string;
  readonly place: Place;
  readonly writer: Writer;
}

/** The files of a run. Its methods are called only while no thread is changing a file. */
export interface Disk {
  /** To be called before the first node starts, if the run may have a power cut. */
  expectPowerCut(): void;
  /** Notes that a power cut could have come since the last change. */
  startTurn(): void;
  /** Returns whether the change truncates bytes that were synced. */
  beforeChange(change: FileChange, by: Omit<UnsyncedWrite, 'path'>): boolean;
  /** Notes that the last change is complete, so that a later write of another program is not taken for a part of it. */
  settle(): void;
  /** `id` is that of a file or a folder. */
  sync(id: string): void;
  /** Returns the oldest unsynced write of these processes. */
  findUnsynced(isChosen: (writer: Writer) => boolean): UnsyncedWrite | undefined;
  /** Undoes the unsynced writes of these processes. It never changes a real file. */
  cutPower(isOnMachine: (writer: Writer) => boolean, keepsTruncations: boolean): void;
}

export interface RealEnding {
  readonly code: number | null;
  readonly signal: string | null;
}

export interface RealCommand {
  /** Resolves when this thread waits for its start, or to the end of the command. Rejects with a {@link NotSimulatedError}. */
  nextThread(threadId: number): Promise<ThreadLine | RealEnding>;
  /** What it has written since the last call. `pipe`: the id of the parent's end; null for the console. */
  readOutput(): readonly { readonly pipe: string | null; readonly text: string }[];
  /** Also to be called when it has ended by itself. */
  kill(traceMs: number): void;
}

export interface ThreadLine {
  readonly hello: Hello;
  send(message: object): void;
  /** `stuck`: it has computed or blocked for longer than the limit of real time. Rejects if the search is canceled. */
  next(): Promise<Report | 'ended' | 'stuck'>;
  close(): void;
}
