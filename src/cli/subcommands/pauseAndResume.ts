// `trace-concurrency pause` and `resume`: control the recording of a running program from another terminal.

import { pauseRecording, resumeRecording } from '../../host/runFolder/pauseAndResume.ts';
import { pauseFileOf } from '../../model/olderLayouts/convert.ts';
import { changeRun } from '../arguments/runArgument.ts';
import { pauseHelp, resumeHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';

export const pauseSubcommand: Subcommand = {
  help: pauseHelp,
  options: {},
  stopsAtPositional: false,
  run: ({ positionals }) => changeRun(positionals, (folder, manifest) => pauseRecording(folder, pauseFileOf(manifest))),
};
export const resumeSubcommand: Subcommand = {
  help: resumeHelp,
  options: {},
  stopsAtPositional: false,
  run: ({ positionals }) => changeRun(positionals, (folder, manifest) => resumeRecording(folder, pauseFileOf(manifest))),
};
