// Data exchanged between the extension and the process in the terminal.

/** The argument of the process in the terminal, as JSON. */
export interface TerminalRun {
  /** Process id of the extension host. The run ends when this process exits. */
  readonly parentPid: number;
  /** The file that {@link RunReport}s are written to; null if none are needed. */
  readonly report: string | null;
  /** The file in which the extension provides the findings after the run; null if it provides none. Its folder is then deleted. */
  readonly findings: string | null;
  /** The run ends when this file exists; its output stays visible. Not a signal, which a process on Windows can't handle. */
  readonly stop: string | null;
  /** Arguments of the command line. */
  readonly args: readonly string[];
  /** Printed when the program has ended. `{0}` is replaced by the exit code or the signal. */
  readonly closingText: string;
  /** Printed instead if the file `stop` has ended the run. */
  readonly stoppedText?: string;
}

/** Written when the command line has started, at the first output, and when it has ended. */
export interface RunReport {
  /** The pid of the process in the terminal. */
  readonly terminal: number;
  readonly commandLine: number;
  /** Whether the run has written to the terminal. Also true if that is unknown. */
  readonly hasOutput: boolean;
  readonly ended: { readonly code: number | null; readonly signal: string | null } | null;
}
