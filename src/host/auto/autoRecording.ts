// The contract between the extension and programs that start their own runs, because a terminal or a debugger has launched them.

import type { LaunchContract, ProcessIdentity } from '../../model/launch.ts';

/** Environment variable with an {@link AutoRecording} as JSON. A recorded program removes it. */
export const autoVariable = 'TRACE_CONCURRENCY_AUTO';

export interface AutoRecording extends Pick<LaunchContract, 'level' | 'limits' | 'recordsOutput'> {
  /** The folder with the built bundles. */
  readonly dist: string;
  /** The folder for traces. */
  readonly traces: string;
  /** A private folder outside the workspace, which has an {@link Announcement} for each run that is not packed yet. */
  readonly inbox: string;
  /** Tells the extension who asked for the run. */
  readonly tag: string;
  /** The user has chosen this program in a debugger, so it is recorded even if it is a tool. */
  readonly isDebugged: boolean;
  readonly startPaused: boolean;
}

/** Describes a new run. The traces folder is not searched for runs, because a workspace could name any process there. */
export interface Announcement extends Pick<AutoRecording, 'tag' | 'limits'> {
  readonly folder: string;
  readonly file: string;
  readonly program: ProcessIdentity;
  /** The process that monitors and packs the run; added by the extension. */
  readonly adopter?: ProcessIdentity;
}
