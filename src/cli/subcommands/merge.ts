// `trace-concurrency merge`: joins the traces of several machines, or of programs that were started separately.

import { makeRunId } from '../../host/launch/prepareRun.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { packRun } from '../../host/traces/packRun.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { MergeError, type MergeInput, type MergeResult, mergeRuns } from '../../replay/machines/mergeRuns.ts';
import { locateTrace } from '../arguments/traceArgument.ts';
import { mergeHelp } from '../machinesHelp.ts';
import { refuseToReplace, writeOutput } from '../output/output.ts';
import type { Subcommand } from '../subcommand.ts';
import { mergeText } from '../summary/mergeText.ts';
import { warnOfDamage } from '../terminal/warnings.ts';

export const mergeSubcommand: Subcommand = { help: mergeHelp, options: { out: 'value' }, run: merge };

async function merge({ positionals, values }: ParsedOptions): Promise<void> {
  if (positionals.length < 2) throw new UsageError(`expected at least two traces, found ${positionals.length}`);
  const out = values.get('out');
  if (out === undefined) throw new UsageError('expected an output file: -o FILE.ctrace');
  refuseToReplace(positionals, out);
  await writeMerged(
    positionals.map((name) => ({ name, run: readRecordedRun(locateTrace(name)) })),
    out,
  );
}

/** Writes the merged trace, and prints how well its clocks are known. @throws UsageError; HostError OUTPUT_UNWRITABLE */
export async function writeMerged(inputs: readonly MergeInput[], out: string): Promise<void> {
  const result = tryMerge(inputs);
  await writeOutput(out, packRun(result.run), 0o600);
  for (const { name, run } of inputs) warnOfDamage(name, run.damage);
  process.stderr.write(mergeText(result, out));
}

function tryMerge(inputs: readonly MergeInput[]): MergeResult {
  try {
    return mergeRuns(inputs, makeRunId());
  } catch (error) {
    throw error instanceof MergeError ? new UsageError(error.message) : error;
  }
}
