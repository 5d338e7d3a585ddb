// `trace-concurrency diff`: reports how two runs of a program differ.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { startWorkOn } from '../../host/system/shortWork.ts';
import { locateTrace } from '../arguments/traceArgument.ts';
import { createDiff, type Diff } from '../diff/diffReport.ts';
import { diffLines, diffMarkdown } from '../diff/diffText.ts';
import { exitCodes } from '../exitCodes.ts';
import { diffHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';

export const diffSubcommand: Subcommand = { help: diffHelp, options: { json: 'flag', markdown: 'flag' }, run: diff };

function diff({ positionals, flags }: ParsedOptions): void {
  if (positionals.length !== 2) throw new UsageError(`expected two traces, found ${positionals.length}`);
  if (flags.size > 1) throw new UsageError('expected one format, found --json --markdown');
  const result = createDiff(locateTrace(positionals[0]!), locateTrace(positionals[1]!), [], startWorkOn);
  process.stdout.write(`${format(result, flags)}\n`);
  if (result.report.diverged) process.exitCode = exitCodes.diverged;
}

function format(result: Diff, flags: ParsedOptions['flags']): string {
  if (flags.has('json')) return printableJson(result.report);
  return flags.has('markdown') ? diffMarkdown(result) : diffLines(result, styleFor(process.stdout)).join('\n');
}
