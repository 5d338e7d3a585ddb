// Schedules: the order in which the timers, immediates and I/O callbacks of each thread ran. docs/format.md describes their files.

import type { SourceLocation } from '../trace/sourceLocation.ts';
import type { Choice } from './choices.ts';
import type { StepKind } from './stepKinds.ts';

/**
 * `<site>.<n>#<k>`: the k-th step of the n-th operation that was started at a site. It does not depend on time, so it still means the
 * same step when others are delayed.
 */
export type StepId = string;

/** A place in the code that starts operations. */
export interface OperationSite {
  /** The function of Node.js that was called, such as `readFile`. */
  readonly api: string;
  /** The call of that function, which may be in a package. */
  readonly call: SourceLocation | null;
  /** The innermost user code that led to it. */
  readonly userCode: SourceLocation | null;
  /** Whether `userCode` was not on the stack, but has started the chain of callbacks that led here. */
  readonly isIndirect: boolean;
  /**
   * Whether it belongs to a test runner or to Node.js itself. Its steps are never delayed, and a replay doesn't wait for them, because
   * they vary with caches and with the speed of other processes.
   */
  readonly isBackground: boolean;
}

/** One callback of the event loop, with the microtasks that follow it. */
export interface ScheduleStep {
  readonly id: StepId;
  /**
   * A hash of the chain of its causes. If two calls of a function swap their order, their steps swap their ids, but keep their lineages.
   * It changes with the order in which `Promise.all` is fulfilled, so delays and replays use the id.
   */
  readonly lineage: string;
  readonly kind: StepKind;
  /** Virtual milliseconds since the thread's user code started. */
  readonly atMs: number;
  /** `Date.now()`, if it follows real time, because the thread has peers. */
  readonly dateMs?: number;
  /** The previous step of the same operation, or else the step that started the operation. */
  readonly cause?: StepId;
  /** The number of bytes that arrived, and their checksum. */
  readonly data?: readonly [length: number, checksum: number];
  /** On a connection to a database: where these bytes end. */
  readonly answers?: AnswerPosition;
}

/** A position in what a database has sent on one connection: the number of complete answers before it, and the bytes after the last one. */
export type AnswerPosition = readonly [count: number, furtherBytes: number];

/** Additional milliseconds by step. The key of a step followed by {@link beforeStart} is a pause before its operation starts. */
export type Delays = Readonly<Record<string, number>>;

export const beforeStart = '<';

export interface ThreadSchedule {
  /** Identifies the thread in all runs of a command. */
  readonly name: string;
  /** `Date.now()` at the start. */
  readonly epochMs: number;
  readonly sites: Readonly<Record<string, OperationSite>>;
  readonly steps: readonly ScheduleStep[];
  readonly delays: Delays;
  /** Set if the reads of sockets with the option `onread` are among its steps. */
  readonly holdsUserBuffers?: boolean;
  /** Set if its timers have fired in a chosen order, whatever their durations. */
  readonly sleepsAnyTime?: boolean;
  /** Of its steps of the kind `command`. Without them, a replay holds no command. */
  readonly turns?: Readonly<Record<StepId, Turn>>;
  /** The steps of user code that have written to a socket, a pipe or a port. Output and commands of databases don't count. */
  readonly sendingSteps?: readonly StepId[];
}

/** The place of a command among those of all threads. */
export interface Turn {
  /** From 1. */
  readonly number: number;
  /** The earlier turns that had no answer yet when it left. They may have waited for a lock, or have only been slow. */
  readonly unanswered: readonly number[];
  /** The step in which the program has written it. */
  readonly writtenIn?: StepId | undefined;
  /** A checksum of its statements without their values. */
  readonly shape?: number | undefined;
}

/** What one write sends to a database. */
export interface CommandFacts {
  /** Such as `UPDATE stock`. */
  readonly name: string;
  /** A Redis server counts as one table. A commit has those that its transaction has written. */
  readonly tables: readonly string[];
  readonly onlyReads: boolean;
  readonly onlyCommits: boolean;
  /** The operation of its connection. */
  readonly socket: string;
  /** Whether callers usually share its connection, instead of borrowing one from a pool. */
  readonly isShared: boolean;
  /** How many turns were taken when it was written. */
  readonly turnsBefore: number;
}

export type LoggedThread = ThreadSchedule & { readonly origins?: Readonly<Record<string, Origin>> };

/** Tells an operation from the others of its site, whose key stored schedules depend on. It is never saved. */
export interface Origin {
  /** Of an accepted connection: the operation of its other end, or null if that has no line in this thread. */
  readonly client?: string | null;
  /** Of a reading of `Date`: the one before it, its whole milliseconds since the thread's start, and the line that has called its function. */
  readonly previous?: string | undefined;
  readonly atMs?: number;
  readonly caller?: SourceLocation | null;
  /** The user's line whose promise has started it. */
  readonly userCode?: SourceLocation;
  /** Of a step of the kind `command`, which has an origin of its own. */
  readonly command?: CommandFacts;
}

export interface Schedule {
  /** The seed of `Math.random`. */
  readonly seed: number;
  readonly threads: readonly ThreadSchedule[];
  /** Set if the run has used an outside server. Its clock can't be set back, so a replay has the real date too. */
  readonly usesRealServer?: boolean;
}

/** Later steps of a thread are not logged. In a replay, only their delays apply. */
export const maxSteps = 100_000;

/** @param id - of a step or a delay */
export function siteOf({ sites }: Pick<ThreadSchedule, 'sites'>, id: string): OperationSite | undefined {
  const key = id.slice(0, id.indexOf('.'));
  return Object.hasOwn(sites, key) ? sites[key] : undefined;
}

export function isBackground(thread: Pick<ThreadSchedule, 'sites'>, { id }: ScheduleStep): boolean {
  return siteOf(thread, id)?.isBackground !== false;
}

/** What a step has used. Both ends of a connection are one `socket`, and connections to one address have the same `server`. */
export interface Touch {
  readonly kind: 'file' | 'socket' | 'server' | 'variable';
  readonly name: string;
  readonly onlyReads?: boolean;
}

/** Such as `2 at bank.js:12`: so many promises that an `await` or a `then` has made at that line are pending. */
export type WaitingLines = readonly string[];

/** A finding of the rule `deadlock` or `never-settled`. */
export interface StuckFinding {
  readonly message: string;
  /** Such as `bank.js:12`. */
  readonly place: string | null;
}

export interface ScheduledRun {
  readonly schedule: Schedule;
  /** The exit code or the signal. */
  readonly ended: number | `SIG${string}` | 'timeLimit';
  /** Standard output and error; only their end if they are long. */
  readonly output: string;
  /** The same for each of the two alone. Their order in `output` is a matter of chance. */
  readonly streams?: Readonly<Record<'stdout' | 'stderr', string>>;
  /** What has made callbacks that were not scheduled, such as `HTTP/2`. */
  readonly uncontrolled?: readonly string[];
  /** At the end of each thread. A traced run has none, because its trace says more. */
  readonly waitingLines?: WaitingLines;
  /** Set if a tool, such as a test runner, has loaded user code. */
  readonly isInTool?: true;
  /** Only of a replay: set if a thread has stopped following its schedule. */
  readonly hasLeftSchedule?: true;
  /** Set if a trace of the run has one. */
  readonly deadlock?: StuckFinding | undefined;
  /** Set if the run fails only because of this warning about its trace. */
  readonly neverSettled?: StuckFinding | undefined;
  /** Set if it has ended while calls of the user were waiting, which may be idle. */
  readonly isLeftWaiting?: boolean;
  /** Only with `Plan.choices`: the line of a loop that polls for something that nothing can change any more. The run was ended there. */
  readonly livelockAt?: string | undefined;
  /** Only with `Plan.choices`. */
  readonly choices?: readonly Choice[];
  /** Only with `Plan.choices`: a hash of the parts of the code that the run has reached. */
  readonly codePath?: number | undefined;
  /** Set if the run was ended because the time of its search was over, so that it shows nothing. */
  readonly isStopped?: true;
  /** Such as `bank.js:12`: from the step that has run this line, the footprints of the choices are unknown. */
  readonly notUnderstoodAt?: string | undefined;
  /** By `<thread> <step id>`. They are never saved. */
  readonly touches?: ReadonlyMap<string, readonly Touch[]>;
}

/** The steps that don't belong to a test runner or to Node.js itself. */
export function userSteps(thread: ThreadSchedule): readonly ScheduleStep[] {
  return thread.steps.filter((step) => !isBackground(thread, step));
}
