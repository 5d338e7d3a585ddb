// The one positional argument that `info` and `export` take: a trace.

import { UsageError } from './usageError.ts';

/** @throws UsageError unless there is exactly one argument */
export function traceArgument(positionals: readonly string[]): string {
  const [trace, ...more] = positionals;
  if (trace === undefined) throw new UsageError('expected a .ctrace file or the folder of a run');
  if (more.length > 0) throw new UsageError(`expected one trace, found ${positionals.length}: ${positionals.join(' ')}`);
  return trace;
}
