// `trace-concurrency history`: tells what has happened to the timers, streams, files and other things of a line.

import { UsageError } from '../../host/options/usageError.ts';
import { readRunUntilNow } from '../../host/runFolder/present.ts';
import { startWorkOn } from '../../host/system/shortWork.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { isProcessId, runArgument } from '../arguments/runArgument.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { type HistoryReport, reportHistory } from '../check/historyReport.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { formatLocation, indent, styleFor, type TextStyle } from '../terminal/style.ts';
import { warnOfDamage, warnOfExcerpt } from '../terminal/warnings.ts';

const help = `Usage: trace-concurrency history [TRACE|PID] FILE:LINE|TABLE [--json]

Shows the history of each resource that a line has created or used: timers,
streams, listeners, files, child processes, locks, generators, and the tables,
keys, channels and connections of databases. Each entry has its time, its call
and its line. A command also has its connection, its transaction and its
outcome. In a trace with --variables, it also shows the objects of the line.

  --json   Print one JSON object
`;

export const historySubcommand: Subcommand = {
  help,
  options: { json: 'flag' },
  run({ positionals, flags }) {
    if (positionals.length > 2 || /^\d*$|\.ctrace$/.test(positionals.at(-1) ?? ''))
      throw new UsageError(`expected FILE:LINE or a table, found ${positionals.join(' ') || 'nothing'}`);
    const named = traceArgument(positionals.slice(0, -1));
    const path = isProcessId(named) ? runArgument([named]).folder : named;
    const run = readRunUntilNow(path);
    const trace = replayRun(path, startWorkOn(endOfRun(run, maxLoadedRecords)));
    const report = reportHistory(trace, positionals.at(-1)!);
    warnOfDamage(path, run.damage);
    warnOfExcerpt(path, trace.header);
    process.stdout.write(`${flags.has('json') ? printableJson(report) : historyText(report, styleFor(process.stdout))}\n`);
  },
};

function historyText({ things, count }: HistoryReport, style: TextStyle): string {
  const blocks = things.map(({ title, steps }) => {
    const width = Math.max(...steps.map(({ timeNs }) => formatDuration(timeNs).length));
    const lines = steps.map(
      ({ timeNs, message, place }) =>
        `${indent}${formatDuration(timeNs).padStart(width)}  ${printable(message)}${place === null ? '' : `  ${style.colors.dim(formatLocation(place, style))}`}`,
    );
    return [style.colors.heading(printable(title)), ...lines].join('\n');
  });
  return [...blocks, ...(count > things.length ? [`… and ${formatCount(count - things.length)} more`] : [])].join('\n\n');
}
