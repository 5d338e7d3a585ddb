// `trace-concurrency pause`, `resume`, `look` and `save`: control the recording of a running program.

import { saveRun } from '../../host/flight/saveRun.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { lookCloser } from '../../host/runFolder/lookCloser.ts';
import { pauseRecording, resumeRecording } from '../../host/runFolder/pauseAndResume.ts';
import { defaultLookNs } from '../../model/contract/levels.ts';
import { parseDuration } from '../../model/texts/quantities.ts';
import { formatDuration } from '../../text/format.ts';
import { changeRun, runArgument } from '../arguments/runArgument.ts';
import { lookHelp, pauseHelp, resumeHelp, saveHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { showPath } from '../terminal/style.ts';

export const pauseSubcommand: Subcommand = {
  help: pauseHelp,
  options: {},
  run: ({ positionals }) => changeRun(positionals, pauseRecording),
};
export const resumeSubcommand: Subcommand = {
  help: resumeHelp,
  options: {},
  run: ({ positionals }) => changeRun(positionals, resumeRecording),
};

/** Records a running program in full detail for a while. */
export const lookSubcommand: Subcommand = { help: lookHelp, options: { for: 'value' }, run: look };

function look({ positionals, values }: ParsedOptions): void {
  const text = values.get('for');
  const durationNs = text === undefined ? defaultLookNs : parseDuration(text);
  if (durationNs === null) throw new UsageError(`--for: expected a duration such as 5s, 500ms or 2m, found ${JSON.stringify(text)}`);
  changeRun(positionals, (folder, { level }) => {
    if (level !== 'full') lookCloser(folder, durationNs);
    const effect = level === 'full' ? 'is already recorded in full detail' : `is recorded in full detail for ${formatDuration(durationNs)}`;
    process.stdout.write(`${showPath(folder)} ${effect}.\n`);
  });
}

/** Writes what a run has kept so far as a trace, while the program continues. */
export const saveSubcommand: Subcommand = { help: saveHelp, options: { out: 'value' }, run: save };

function save({ positionals, values }: ParsedOptions): void {
  const { folder } = runArgument(positionals);
  process.stdout.write(`${showPath(saveRun(folder, values.get('out')))}\n`);
}
