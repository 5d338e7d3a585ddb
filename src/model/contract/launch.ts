// The launch contract: the configuration that the launcher passes to the tracer in a traced process, and the files of a run's folder. Long because it declares each field.

import type { ImportOrigin } from '../stored/imported.ts';
import type { MachineDescription } from '../stored/machine.ts';
import type { MergedMachine } from '../stored/merged.ts';
import type { ChosenFields } from './chosenFields.ts';
import { maxStopDelayMs } from './holders.ts';
import type { LevelOption } from './levels.ts';
import type { EndlessStall } from './stackSamples.ts';
import type { SaveTriggers, Trigger } from './triggers.ts';

/** Environment variable with a {@link LaunchContract} as JSON. The preload removes it before the program's first line runs. */
export const launchVariable = 'TRACE_CONCURRENCY_LAUNCH';

/** Environment variable with which the user sets {@link LaunchContract.linkSecret}, so that several runs share it. */
export const linkSecretVariable = 'TRACE_CONCURRENCY_LINK_SECRET';

/** Name of the non-enumerable global object through which instrumented code calls the tracer. */
export const runtimeGlobal = '__tc$';

/** What the preload exports as `preload`, for a script that has yet to create the run of its own process. */
export interface Preload {
  /** Starts tracing if {@link launchVariable} is set, as loading the preload does. Never throws. */
  start(): void;
  /** Runs a bundle that requires only built-in modules. @param cache - a folder that no other user can write; null if there is none */
  loadBundle(path: string, cache: string | null): CachedBundle;
}

export interface CachedBundle {
  readonly exports: unknown;
  /** Caches the functions that have run so far, unless they came from the cache. Never throws. */
  save(): void;
}

export interface LaunchContract extends ChosenFields {
  /** Repeated in the header of every segment. */
  readonly runId: string;
  /** Absolute path of the folder for segments. */
  readonly folder: string;
  /** Absolute path of the built preload, which is passed on to child processes. */
  readonly preload: string;
  /** Absolute path of the folder where instrumented source is cached. */
  readonly cache: string;
  /** `process.hrtime` at the start of the run, as a decimal number of nanoseconds. The times of records are relative to it. */
  readonly origin: string;
  readonly level: LevelOption;
  /** The program's own NODE_OPTIONS, without the tracer's; null if it has none. */
  readonly nodeOptions: string | null;
  /** Whether to record console, stdout and stderr lines. They are truncated to {@link textLimit}. */
  readonly recordsOutput: boolean;
  /** Whether each thread also reports the secrets that its environment has at its start. */
  readonly reportsSecrets?: true;
  /** Whether to record the names of messages, and annotations. Absent means no. */
  readonly recordsNames?: boolean;
  /** Whether to record the values in the commands of other programs than Node.js. Absent means no. */
  readonly recordsArguments?: boolean;
  /** The real, absolute paths of `--include`. The files below them are user code, also inside `node_modules`. */
  readonly includedPaths?: readonly string[];
  /** Whether this is the first run of `--instances auto`, which records candidates instead of nodes. */
  readonly isSurvey?: boolean;
  /** Whether a process takes a heap snapshot when it ends or is stopped while calls wait. Absent means only on request. */
  readonly takesHeapSnapshot?: boolean;
  /** Whether each thread records V8's CPU samples. Absent means no. */
  readonly takesCpuSamples?: boolean;
  /** Whether the packages that the program imports get probes too. */
  readonly isDeep?: boolean;
  /** Set to record the values of the user's code: absolute globs and real paths of the files or their folders, or none for all. */
  readonly variablesIn?: readonly string[];
  /** For `explore --all`: the values go to the scheduler instead of the trace. */
  readonly tracksAccesses?: boolean;
  /** For `explore --retry`: the scheduler may disturb jobs. */
  readonly hasInjector?: boolean;
  /** The key of the hashes by which messages are linked through brokers and proxies. Never to be stored. Without it, none are linked. */
  readonly linkSecret?: string;
  /** The key of the hashes of the values in commands, new in each run. Never to be stored. Without it, commands have no content. */
  readonly valueSecret?: string;
  /** `mapped` falls back to `buffered` on platforms where mapping is not available. */
  readonly writeMode: WriteMode;
  readonly limits: RecordingLimits;
  /** Only tests set it. Absent ones have their {@link defaultThresholds}. */
  readonly thresholds?: Partial<Thresholds>;
  /** Set if the program runs in a copy of a folder. Source files are recorded with their paths in the original. */
  readonly copy?: { readonly folder: string; readonly original: string };
  /** Whether the program runs under a debugger. */
  readonly isDebugged?: boolean;
  /**
   * Set if the user has named a file, not a command. The tracer then runs TypeScript as tsx, ts-node or tsc would. Otherwise it only adds
   * what Node.js would refuse.
   */
  readonly replacesTool?: boolean;
  /** Set in a simulated cluster: the absolute path of the built scheduler, whose clock the trace uses. */
  readonly scheduler?: string;
  /** In a cluster: the position of the command that has started this process. */
  readonly start?: number;
  /** The name of that command in the output, such as `server 2`. Absent if the trace may not have it. */
  readonly commandName?: string;
  /** How often that command has been restarted. Absent for 0. */
  readonly restarts?: number;
  /**
   * Operating system names of the pipes that connect the program's stdio to processes outside the run. Set by the first process of the
   * run.
   */
  readonly externalPipes?: readonly string[];
  /** The descriptors of stdout and stderr that a traced parent reads as data, passes to another program or discards. */
  readonly dataDescriptors?: readonly number[];
  /** Set if the launcher has loaded the tracer into a running program. `launcher` and `program` are pids. */
  readonly attached?: { readonly launcher: number; readonly program: number; readonly usesLiveEdit: boolean };
}

/** The durations that decide what the tracer records. A test changes them, so that its result does not depend on the machine's speed. */
export interface Thresholds {
  /** Minimum duration of a stall: the time of a callback and the microtasks after it. */
  readonly stallNs: number;
  /** Duration of a closer look that a thread takes by itself. */
  readonly lookNs: number;
  /** Maximum duration of the heap snapshot that delays a stop. */
  readonly stopDelayMs: number;
}

export const defaultThresholds: Thresholds = { stallNs: 50e6, lookNs: 1e9, stopDelayMs: maxStopDelayMs };

/** Limits of a recording; null means unlimited. */
export interface RecordingLimits {
  /** Keeps at least the last `keepNs` nanoseconds of the run. Older records are dropped while the program runs. */
  readonly keepNs: number | null;
  /** Approximate maximum size of the run's segments. The oldest records are dropped while the program runs. */
  readonly bytes: number | null;
  /** Maximum number of records per thread and second. Further records are dropped until the next second. */
  readonly recordsPerSecond: number | null;
  /** The events that save the kept records as a trace before they are dropped. */
  readonly saveOn?: SaveTriggers;
}

export const noLimits: RecordingLimits = { keepNs: null, bytes: null, recordsPerSecond: null };

/** Limits that apply unless the user chooses others. The size is that of a quarter of an hour of a busy server. */
export const defaultLimits: RecordingLimits = { ...noLimits, bytes: 2e9 };

/**
 * How a thread writes records: `mapped` into memory-mapped pages of its segment file, `buffered` into a buffer that it writes to the
 * file.
 */
export type WriteMode = 'mapped' | 'buffered';

/** Maximum length of a recorded console or output line, in UTF-16 code units. */
export const textLimit = 200;

/** Name of the default folder for traces, in the current folder or the workspace folder. */
export const tracesFolderName = '.trace-concurrency';

/** Recording is paused while a file with this name exists in the run's folder. */
export const pauseFileName = 'paused';

/** An empty file in the folder of the run, which exists once that process has added a listener for the signal. */
export function listenerFileName(pid: number, signal: 'SIGINT' | 'SIGTERM'): string {
  return `${pid}.${signal}`;
}

/** The threads of an attached run stop recording for good when a file with this name exists in the run's folder. */
export const detachFileName = 'detached';

/** The pid in the file names of the launcher's sampler, which is not part of the program. */
export const samplerPid = 0;

/** The parts of a segment's file name. */
export interface SegmentName {
  readonly pid: number;
  readonly startNs: number;
  readonly threadId: number;
  /** Counts the files of a thread from 0. A thread continues in a new file when the last one is large or old, so that a part of the run can be deleted or read by itself. */
  readonly fileIndex: number;
}

export function segmentFileName({ pid, startNs, threadId, fileIndex }: SegmentName): string {
  return `${pid}-${Math.round(startNs)}-${threadId}${fileIndex === 0 ? '' : `.${fileIndex}`}.segment`;
}

/** Inverse of {@link segmentFileName}. Returns null if the name is not that of a segment. */
export function parseSegmentFileName(name: string): SegmentName | null {
  const parts = /^(\d+)-(-?\d+)-(\d+)(?:\.(\d+))?\.segment$/.exec(name);
  if (parts === null) return null;
  return { pid: Number(parts[1]), startNs: Number(parts[2]), threadId: Number(parts[3]), fileIndex: Number(parts[4] ?? 0) };
}

/** Name of the file in the run's folder that contains the {@link RunManifest} as JSON. The launcher writes it when the run starts. */
export const manifestFileName = 'run.json';

export interface RunManifest extends SingleManifest {
  /** Set if the trace joins several runs. The other fields then describe them as a whole. */
  readonly merged?: MergedRuns;
}

export interface MergedRuns {
  readonly machines: readonly MergedMachine[];
  /** Ordered by machine. A segment belongs to the run whose id is in its header. */
  readonly runs: readonly MergedRun[];
}

export interface MergedRun {
  /** As it was recorded. */
  readonly manifest: SingleManifest;
  readonly machine: number;
  /** Time 0 of the run on the clock of its machine, which starts with the machine's first run. */
  readonly offsetNs: number;
}

interface SingleManifest {
  readonly version: number;
  readonly runId: string;
  /** Wall-clock time of the run's start, ISO 8601 with milliseconds. */
  readonly startedAt: string;
  /** See {@link LaunchContract.origin}. */
  readonly origin: string;
  readonly command: readonly string[];
  readonly cwd: string;
  readonly level: LevelOption;
  readonly machine: MachineDescription;
  /** The process of the program, if the launcher has not started it. */
  readonly adopted?: ProcessIdentity;
  /** How the program ended; added at the end of the run. Without code and signal, the tracer was detached from it. */
  readonly ended?: {
    readonly atNs: number;
    readonly code: number | null;
    readonly signal: string | null;
    /** When the launcher began to stop the program, if it did. */
    readonly stoppedNs?: number;
  };
  /** Threads whose records were all deleted, because the run exceeded its limits; absent if there are none. */
  readonly expired?: ExpiredThreads;
  /** Node.js processes without records that the launcher saw; added at the end of the run. */
  readonly untraced?: readonly UntracedNode[];
  /** Added at the end of the run; absent if there are none. */
  readonly endlessStalls?: readonly EndlessStall[];
  /** Set if the trace contains only a part of the run. `ended` is then missing if the run continues after it. */
  readonly excerpt?: RunExcerpt;
  /** The event that saved this trace. */
  readonly trigger?: Trigger;
  /** Set instead of `ended` if the trace was saved at this time, and the run continued. */
  readonly savedNs?: number;
  /** Set if the run was converted from the file of another tool. It has no `ended`. */
  readonly imported?: ImportOrigin;
  /** Set if the run was fetched from a store: one line for each part that the store could not give. */
  readonly pullProblems?: readonly string[];
  /** The {@link maskingEdition} with which the records were written. A reader masks those of an earlier edition, or of none. */
  readonly masking?: number;
  /** Set by a reader if the run is stored in an older layout. It is stored only for the runs of a merged trace. */
  readonly convertedFrom?: OlderLayout;
}

/** Raise it when a rule is added that a reader can apply to stored records. */
export const maskingEdition = 3;

/** Beside the preload: the hashes of the texts with which native code and database servers word their errors. */
export const fixedTextsFileName = 'fixedTexts.bin';

/** What a reader knows about a running program beyond its records. */
export type Present = Required<Pick<RunManifest, 'savedNs' | 'endlessStalls'>>;

/** `first`: the first layout of format 1. */
export type OlderLayout = 'first';

/** Node.js exits with this code if nothing is left that could end a top-level `await`. */
export const unsettledExitCode = 13;

/** Windows ends a process with this code if it does not handle Ctrl+C. */
export const interruptedExitCode = 0xc000013a;

/** The `signal` of an adopted program that has ended without an exit code. Only the parent of a process knows which signal it was. */
export const unknownSignal = 'unknown';

/** Whether recording has ended, but the program has not. */
export function isDetached(ended: { readonly code: number | null; readonly signal: string | null } | null | undefined): boolean {
  return ended?.code === null && ended.signal === null;
}

/** The usual exit codes after SIGINT and SIGTERM. */
const stoppedCodes: readonly unknown[] = [130, 143];

/** Whether the program ended as one that is stopped from outside does. */
export function isStop({ code, signal: name }: { readonly code: number | null; readonly signal: string | null }): boolean {
  return /^(?:SIG(?:INT|TERM|KILL|HUP)|unknown)$/.test(name ?? '') || stoppedCodes.includes(code);
}

/** Identifies a process, although the system reuses pids. */
export interface ProcessIdentity {
  readonly pid: number;
  /** Comparable with other start times of this machine. On Linux, clock ticks since boot; otherwise a date with seconds. */
  readonly startTime: string;
}

export interface ExpiredThreads {
  readonly threads: number;
  readonly records: number;
  /** Start of the thread that started last. */
  readonly lastStartNs: number;
}

export interface UntracedNode {
  readonly pid: number;
  readonly parentPid: number;
  /** Its command line. */
  readonly name: string;
}

/** The time range of an excerpt. Some threads also have records before it. */
export interface RunExcerpt {
  readonly fromNs: number;
  readonly toNs: number;
  /** Duration of the whole run. */
  readonly runNs: number;
  /** Exit code of the whole run, if it has one and continues after the excerpt. */
  readonly exitCode?: number;
}
