// The contract between the extension and programs that start their own runs, because a terminal or a debugger has launched them.

import type { ChosenFields } from '../../model/contract/chosenFields.ts';
import type { LaunchContract, ProcessIdentity } from '../../model/contract/launch.ts';

/** Environment variable with an {@link AutoRecording} as JSON. A recorded program removes it. */
export const autoVariable = 'TRACE_CONCURRENCY_AUTO';

export interface AutoRecording
  extends ChosenFields,
    Pick<
      LaunchContract,
      | 'level'
      | 'limits'
      | 'recordsOutput'
      | 'recordsNames'
      | 'recordsArguments'
      | 'takesHeapSnapshot'
      | 'takesCpuSamples'
      | 'replacesTool'
      | 'includedPaths'
    > {
  /** The folder with the built bundles. */
  readonly dist: string;
  /** The folder for traces. */
  readonly traces: string;
  /** A private folder that takes its place if it is refused, or can't be written. */
  readonly spareTraces?: string;
  /** A private folder outside the workspace, which has an {@link Announcement} for each run that is not packed yet. */
  readonly inbox: string;
  /** Identifies the feature that asked for the run. */
  readonly tag: string;
  /** The user has chosen this program in a debugger, so it is recorded even if it is a tool. */
  readonly isDebugged: boolean;
  readonly startPaused: boolean;
}

/** Name of the file with the {@link TerminalSettings}, next to `enter.cjs`. Unlike a variable, it can change for open terminals. */
export const terminalSettingsName = 'terminals.json';

export interface TerminalSettings {
  /** Pid of the extension host. Without it, nothing would show that programs are recorded, and nothing would delete old traces. */
  readonly owner: number;
  /** `root`: real path of a workspace folder. Inner folders are first. */
  readonly folders: readonly (AutoRecording & { readonly root: string })[];
}

/** Describes a new run. The traces folder is not searched for runs, because a workspace could name any process there. */
export interface Announcement extends Pick<AutoRecording, 'tag' | 'limits'> {
  readonly folder: string;
  readonly file: string;
  readonly program: ProcessIdentity;
  /** Set if the run is in the spare folder. */
  readonly refused?: { readonly folder: string; readonly reason: string };
  /** The process that monitors and packs the run; added by the extension. */
  readonly adopter?: ProcessIdentity;
}
