// The types of the package's main export. The build ships this file as its declarations, so it imports nothing.
// Later releases only add to it. The rows have the fields of `export --format ndjson`, `steps --json`, `flows --json` and `check --json`.

/** Runs a program as `trace-concurrency run` does, at level `full`. It also resolves if the program fails. */
export declare function record(command: readonly string[], options?: RecordOptions): Promise<Recording>;

/** `path`: a `.ctrace` file, or the folder of a run. */
export declare function openTrace(path: string): Promise<Trace>;

export interface RecordOptions {
  readonly cwd?: string;
  /** Replaces the environment of this process. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Keeps the trace in this file, relative to `cwd`. */
  readonly out?: string;
  /** Also records values, as `--variables` does. */
  readonly variables?: boolean;
  /** Stops all processes of the program after this time, with SIGTERM and then SIGKILL. Its trace is still complete. */
  readonly timeoutMs?: number;
  /** Stops the program in the same way. If it was aborted before the call, nothing runs, and `record` rejects with its reason. */
  readonly signal?: StopSignal;
}

/** An `AbortSignal`. These declarations need neither the types of Node.js nor those of the DOM. */
export interface StopSignal {
  throwIfAborted(): void;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

export interface Trace {
  /** The most important first. */
  findings(): Finding[];
  /**
   * As in `check --json`. `failed`: a finding is an error. `incomplete`: none is, but detail was dropped or lost. `nothing checked`: nothing
   * was recorded, no test ran, or the trace is imported.
   */
  verdict(): 'passed' | 'failed' | 'incomplete' | 'nothing checked';
  /** What the trace lacks or what was not checked, one sentence each. */
  missing(): string[];
  tasks(): IterableIterator<Task>;
  /** In order of time. */
  events(): IterableIterator<TraceEvent>;
  messages(): IterableIterator<Message>;
  /** In the order of their starts. */
  steps(): IterableIterator<Step>;
  /** The failed, the open and the slowest first. With `match`, only those in which a name or a printed line contains that text. */
  flows(match?: string): Flow[];
  /** For the ids of two events: whether `a` precedes `b` in its thread, or a chain of recorded messages leads from `a` to `b`. */
  happensBefore(a: string, b: string): boolean;
}

export interface Recording extends Trace {
  /** Null if a signal has ended the program. */
  readonly exitCode: number | null;
  /** Whether `timeoutMs` has stopped the program. It may still have exited with 0. */
  readonly timedOut: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

export interface Finding {
  readonly rule: string;
  readonly severity: 'error' | 'warning' | 'information';
  readonly message: string;
  readonly place: Place | null;
  readonly related: readonly { readonly message: string; readonly place: Place }[];
  readonly count: number;
  readonly startNs: number;
  readonly endNs: number | null;
  readonly evidence: readonly string[];
  readonly suggestion: string | null;
}

/** One call of an async function, or one callback. */
export interface Task {
  readonly id: string;
  readonly thread: string;
  readonly parent: string | null;
  readonly kind: string;
  readonly name: string;
  readonly source: Place | null;
  readonly createdNs: number;
  readonly settledNs: number | null;
  /** Null if unknown. */
  readonly outcome: string | null;
}

export interface TraceEvent {
  readonly id: string;
  readonly thread: string;
  readonly timeNs: number;
  readonly kind: string;
  readonly mark?: string;
  readonly transport?: string;
  readonly task: string | null;
  readonly name: string;
  readonly source: Place | null;
  readonly cause: string | null;
  /** Its vector clock, by thread. */
  readonly clock: Readonly<Record<string, number>> | null;
}

export interface Message {
  readonly id: string;
  readonly transport: string;
  readonly name: string;
  /** The ids of its events. Null for an end that was not traced. */
  readonly send: string | null;
  readonly receive: string | null;
  readonly bytes: number | null;
  /** Of an HTTP response. */
  readonly status?: number;
}

export interface Step {
  readonly task: string;
  readonly name: string;
  readonly thread: string;
  readonly source: Place | null;
  readonly queue: 'script' | 'nextTick' | 'microtasks' | 'timers' | 'io' | 'immediates' | 'unknown';
  readonly output: readonly string[];
}

/** A request, test, attempt of a job, handler, outgoing call or command. */
export interface Activity {
  readonly name: string;
  /** `request`, `test`, `job`, `message`, `rpc`, `event`, `poolTask`, `operation`, `otelSpan`, `outgoing`, `command`, or `send` if no handler is known. */
  readonly kind: string;
  /** `succeeded`, `failed`, `skipped`, `unfinished` or `unknown`. */
  readonly outcome: string;
  readonly startNs: number;
  readonly durationNs: number;
  /** From its send, or from the end of the previous attempt, to its start. Null if it has no queue, or the time is unknown. */
  readonly queuedNs: number | null;
  /** Of the link to its parent. */
  readonly basis: 'recorded' | 'presumed';
  /** The line that threw its error, or else the line of its function or call. */
  readonly place: Place | null;
  /** For a command: the function of a package that sent it. `method` is empty if it is anonymous. Absent if unknown. */
  readonly sender?: { readonly method: string; readonly package: string };
  /** For a request, job or test: how many commands and calls with an unknown owner were sent meanwhile. They can be missing from `children`. */
  readonly unownedCommands?: number;
  readonly error: string | null;
  /** The lines that it printed. */
  readonly output: readonly string[];
  readonly children: Activity[];
}

/** An activity that nothing has caused. */
export interface Flow extends Activity {
  /** Until the end of its last request, job or handler. */
  readonly flowDurationNs: number;
  /** Where its time went, and why a job or handler has no known cause. Can be empty. */
  readonly summary: string;
}
