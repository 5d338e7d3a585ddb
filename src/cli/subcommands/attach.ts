// `trace-concurrency attach`: records a running process until it ends or this command is interrupted.

import { attachRun } from '../../host/attach/attachRun.ts';
import { takeLifeline } from '../../host/launch/lifeline.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readRecordingOptions, readVariables, recordingKinds } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { exitCodes } from '../exitCodes.ts';
import type { Installation } from '../installation.ts';
import { attachHelp } from '../recordingHelp.ts';
import type { Subcommand } from '../subcommand.ts';
import { reportRun } from '../summary/runReport.ts';
import { printSaves } from '../summary/savedText.ts';
import { printNotice } from '../terminal/warnings.ts';

export const attachSubcommand: Subcommand = {
  help: attachHelp,
  options: { out: 'value', 'live-edit': 'flag', ...recordingKinds },
  run: attach,
};

async function attach(parsed: ParsedOptions, { preload }: Installation): Promise<void> {
  const pid = parsed.positionals.join(' ');
  // For a signal, 0 and negative numbers are groups of processes.
  if (!/^[1-9]\d{0,8}$/.test(pid)) throw new UsageError(`expected a process id, found ${pid === '' ? 'nothing' : JSON.stringify(pid)}`);
  if (readVariables(parsed).variablesIn !== undefined)
    throw new UsageError('--variables needs a program from its start; use "trace-concurrency run --variables"');
  const result = await attachRun({
    ...readRecordingOptions(parsed),
    saving: printSaves(false),
    pid: Number(pid),
    cwd: process.cwd(),
    environment: process.env,
    out: parsed.values.get('out'),
    usesLiveEdit: parsed.flags.has('live-edit'),
    preload,
    detach: watchInterrupts((await takeLifeline(process.env))?.cut),
    onDelay: () => printNotice(`process ${pid} is blocked, or handles SIGUSR1 itself. Waiting until its inspector is closed again`),
    onStart: () => process.stderr.write(`Recording process ${pid}. Press Ctrl+C to detach; the process keeps running.\n`),
  });
  if (result.failure !== null) printNotice(result.failure);
  if (result.trace !== null) reportRun({ ...result, trace: result.trace }, null, false, process.stderr);
  else process.exitCode = exitCodes.wrongUsage;
}

/** From now on, these signals do not end this process, so that it can close the inspector and write the trace. */
function watchInterrupts(lifelineCut: Promise<void> | undefined): AbortSignal {
  const interrupted = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT']) process.on(signal, () => interrupted.abort());
  void lifelineCut?.then(() => interrupted.abort());
  return interrupted.signal;
}
