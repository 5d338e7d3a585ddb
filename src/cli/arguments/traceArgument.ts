// The arguments that name a trace.

import { existsSync } from 'node:fs';
import { UsageError } from '../../host/options/usageError.ts';
import { findUnpackedRun } from '../../host/runFolder/unpackedRun.ts';
import { findLatestTrace } from '../../host/traces/tracesFolder.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { printNotice } from '../terminal/warnings.ts';

/** Without an argument, it takes the latest trace and says so. @throws UsageError if there is none, or more than one argument */
export function traceArgument(positionals: readonly string[]): string {
  const [trace = findLatestTrace(tracesFolderName), ...more] = positionals;
  if (trace === undefined) throw new UsageError(`expected a .ctrace file or the folder of a run, found none in ${tracesFolderName}`);
  if (positionals.length === 0) printNotice(`reading the latest trace, ${trace}`);
  if (more.length > 0) throw new UsageError(`expected one trace, found ${positionals.length}: ${positionals.join(' ')}`);
  return locateTrace(trace);
}

/** Splits `[TRACE] [FILE:LINE|@ID]`. A single word is the target if it has that form, and no file has its name. */
export function traceAndTarget(positionals: readonly string[]): readonly [trace: string, target: string | undefined] {
  const [first = '', second] = positionals;
  const isTarget = positionals.length === 1 && /^@|:\d+$/.test(first) && !existsSync(first);
  return isTarget ? [traceArgument([]), first] : [traceArgument(positionals.slice(0, 1)), second];
}

/** Returns `path`, or the folder of the last run that was to write this file and has not. It then says so on stderr. */
export function locateTrace(path: string): string {
  const run = findUnpackedRun(path);
  if (run === null || (run.isRunning && existsSync(path))) return path;
  printNotice(
    `${path}: its last run ${run.isRunning ? 'has not ended' : 'ended without writing it'}; reading the records in ${run.folder}`,
  );
  return run.folder;
}
