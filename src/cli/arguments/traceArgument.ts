// The arguments that name a trace.

import { existsSync } from 'node:fs';
import { UsageError } from '../../host/options/usageError.ts';
import { findUnpackedRun } from '../../host/runFolder/unpackedRun.ts';
import { completeRunPath } from '../../host/traces/traceOnDisk.ts';
import { printNotice } from '../terminal/warnings.ts';

/** @throws UsageError unless there is exactly one argument */
export function traceArgument(positionals: readonly string[]): string {
  const [trace, ...more] = positionals;
  if (trace === undefined) throw new UsageError('expected a .ctrace file or the folder of a run');
  if (more.length > 0) throw new UsageError(`expected one trace, found ${positionals.length}: ${positionals.join(' ')}`);
  return locateTrace(trace);
}

/** Returns `path`, or the folder of the last run that was to write this file and has not. It then says so on stderr. */
export function locateTrace(path: string): string {
  const run = findUnpackedRun(path);
  if (run === null || (run.isRunning && existsSync(path))) return completeRunPath(path);
  printNotice(
    `${path}: its last run ${run.isRunning ? 'has not ended' : 'ended without writing it'}; reading the records in ${run.folder}`,
  );
  return run.folder;
}
