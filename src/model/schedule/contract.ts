// The contract between the launcher and the scheduler: what decides the order in a run, and what each thread logs.

import type { Choice, ChoicePlan, Footprint } from './choices.ts';
import type { GuardContract } from './consent.ts';
import type { Obstacle } from './keptRunner.ts';
import type { WritableFolders } from './lockstep.ts';
import type { RetryPlan } from './retries.ts';
import type { CommandFacts, Delays, OperationSite, Origin, ScheduleStep, Touch, Turn, WaitingLines } from './schedule.ts';

/** Environment variable with the folder of a scheduled run. It contains the {@link SchedulerContract} and the logs. */
export const schedulerVariable = 'TRACE_CONCURRENCY_SCHEDULER';

/** All processes of a run have this variable, by which they are found and ended. Its value is the folder for the logs of the run. */
export const slotVariable = 'TRACE_CONCURRENCY_SLOT';

/** This variable is set in the processes that the user's code has started, also through other programs. */
export const startedByUserVariable = 'TRACE_CONCURRENCY_STARTED_BY_USER';

export const contractFileName = 'contract.json';

/** Decides the delays of a run. */
export interface Plan {
  /** The seed of `Math.random` and of random delays. */
  readonly seed: number;
  /** By the name of the thread. */
  readonly delays: Readonly<Record<string, Delays>>;
  /** Delays this share of all other steps, by a duration between the two limits. All orders of magnitude are equally likely. */
  readonly random?: { readonly share: number; readonly minMs: number; readonly maxMs: number };
  /** The date of this thread reaches a whole second at this virtual time. */
  readonly newSecond?: { readonly thread: string; readonly atMs: number };
  readonly overtaking?: Overtaking;
  /** With these, the first thread runs its callbacks in a chosen order, and a sleep may take any time. */
  readonly choices?: ChoicePlan;
}

/** Holds the command of one step until `count` others, of any thread, have reached their servers. */
export interface Overtaking {
  readonly thread: string;
  readonly id: string;
  readonly count: number;
  /** It is held for at least this time, and further commands stay behind it. */
  readonly minMs: number;
  /** After this time, it no longer waits for the others. */
  readonly maxMs: number;
}

export interface SchedulerContract {
  /** The folder of the project. Its files are user code, except for those in `node_modules`. */
  readonly root: string;
  /** The path of the built scheduler. */
  readonly scheduler: string;
  /** Only under a debugger: the user's own folder, of which `root` may be a copy. */
  readonly debuggedRoot?: string | undefined;
  /** If it is set, the threads log their writes to real files. */
  readonly folders?: WritableFolders;
  /** The folder in which the runs of a search share their compiled code. */
  readonly compileCache?: string | undefined;
  /** Whether the main process of Vitest may pause after the run, instead of exiting. */
  readonly keepsRunner?: boolean;
  /** Whether the program's own process may do so. */
  readonly keepsProgram?: boolean;
  readonly plan: Plan;
  /**
   * `watch`: nothing is scheduled, and the program is only guarded and watched. With `duplicate`, its servers also get copies of their
   * requests. With `retry`, its jobs are disturbed as `retries` says.
   */
  readonly mode: 'schedule' | 'duplicate' | 'retry' | 'watch';
  readonly retries?: RetryPlan | undefined;
  /** Undefined for a replay that the user has asked to run once. */
  readonly guard: GuardContract | undefined;
  /** Whether the logs have the lines of the original sources, which slows down `await`. */
  readonly usesSourceMaps: boolean;
  /** Whether waiting takes real time, so that a timeline shows it. */
  readonly isPaced: boolean;
  /** Whether a replay has the real date instead of the recorded one. */
  readonly hasRealDates?: boolean;
  /** Whether the threads log the lines at which calls wait. */
  readonly logsWaitingLines?: boolean;
  /** Under a debugger, a replay waits for other threads without a limit. This thread waits for the debugger, unless one is attached. */
  readonly debuggedThread: string | null;
  /** Steps that call `performance.mark`, for the timeline. The lineage of an operation marks its start. */
  readonly marks: readonly { readonly thread: string; readonly lineage: string; readonly text: string }[];
}

/** A thread replays the `ThreadSchedule` in this file, if it exists. */
export function replayFileName(thread: string): string {
  return `${thread}.json`;
}

/** How long a replay waits for a step that another thread may cause, beyond its recorded time, if no fact shows that it can't come. */
export const externalTimeoutMs = 15_000;

/** Exists if a thread of a replay has stopped following its schedule. */
export const divergedFileName = 'diverged';

/** Contains the message, if the scheduler has failed or a version of Node.js lacks what it needs. */
export const schedulerFailureFileName = 'scheduler-failure.txt';

/** Exists if a thread has ended its process, because it would have run forever. */
export const endlessFileName = 'endless';

/** Each line is a JSON string with the fingerprints of a secret in the environment of a thread. */
export const secretsFileName = 'secrets.jsonl';

export const logExtension = '.log';

/** A line of a thread's log, as JSON. Each is written before its step runs, so that a killed process loses none. */
export type LogLine =
  | readonly ['start', epochMs: number]
  | readonly ['site', key: string, site: OperationSite]
  | readonly ['touch', step: string, touch: Touch]
  | readonly ['origin', operation: string, origin: Origin]
  | readonly ['delay', id: string, ms: number]
  | readonly ['sent', step: string]
  | readonly ['userBuffer']
  | readonly ['inTool']
  | readonly ['command', step: string, turn: Turn, facts: CommandFacts]
  | readonly ['uncontrolled', name: string]
  | readonly ['waiting', lines: WaitingLines]
  | readonly ['choosing']
  | readonly ['choice', choice: Choice]
  | readonly ['footprint', footprint: Footprint]
  | readonly ['notUnderstood', line: string]
  | readonly ['path', hash: number]
  | readonly ['livelock', lines: string]
  | readonly ['warm']
  /** The calls that were waiting at `process.exit` were all waiting for the code that has called it. */
  | readonly ['waitsOnlyForExit']
  | readonly ['obstacle', obstacle: Obstacle]
  | readonly ['step', step: ScheduleStep];
