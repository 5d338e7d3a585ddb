// `trace-concurrency steps`: says in which order the calls of a program have run, and from which queues.

import { traceHas } from '../../analysis/coverage.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { loadTrace } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { stepsSvg } from '../../interchange/stepsSvg.ts';
import type { ChosenRows } from '../../layout/rows/ownRows.ts';
import { defaultRowOptions } from '../../layout/rows.ts';
import { TraceIndex } from '../../layout/traceIndex.ts';
import { countRecords } from '../../model/stored/recordedRun.ts';
import { endOfRun, maxLoadedRecords, type TimeRange } from '../../model/trace/excerpt.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatCount, formatQuantity } from '../../text/format.ts';
import { involvedRows } from '../../viewmodel/own/involvedRows.ts';
import { subjectOfFinding } from '../../viewmodel/own/subjectOfFinding.ts';
import { wholeScope } from '../../viewmodel/statistics/scope.ts';
import { layoutOnAxis } from '../../viewmodel/swimLanes/chooseAxis.ts';
import { exportedStep } from '../../viewmodel/swimLanes/exportedStep.ts';
import { laneContentOf, swimLaneRows } from '../../viewmodel/swimLanes/swimLaneRows.ts';
import { choosePart } from '../arguments/choosePart.ts';
import { parseTimeRange, timeRangeOptions } from '../arguments/timeRange.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { readCount } from '../explore/optionValues.ts';
import { traceToShare } from '../output/sharedValues.ts';
import { stepTable } from '../output/stepTable.ts';
import type { Subcommand } from '../subcommand.ts';
import { printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';
import { printNotice, warnOfDamage, warnOfExcerpt } from '../terminal/warnings.ts';
import { runWithinHeap } from '../withinHeap.ts';

const help = `Usage: trace-concurrency steps [TRACE] [options]

Shows in which order your code ran, with a column for each call and a row
for each step. A step has its queue, its line, and what it printed, sent,
read, wrote or locked, or else how it ended.

  --from 1.5s, --to 2s
                Show only the steps in this time
  --finding N   Show only the calls of the Nth finding of "check", such as a
                race or a deadlock
  --all         Also show the steps that only repeat earlier ones, and those
                that don't matter to the finding
  --json        Print one JSON object with all steps, also of a large run
  --svg         Print the picture as SVG
  --variables   Disclose the arguments of calls, and the values that
                "run --variables" has recorded, in the SVG
`;

/** As many as a small run can have. */
const maxColumns = 32;
/** Generous, because V8's limit includes the room for new objects, which can be most of a small heap. */
const maxBytesOfRecord = 10_000;

export const stepsSubcommand: Subcommand = {
  help,
  options: { ...timeRangeOptions, finding: 'value', all: 'flag', json: 'flag', svg: 'flag', variables: 'flag' },
  run(parsed) {
    const { flags, values } = parsed;
    if (flags.has('json') && flags.has('svg')) throw new UsageError('expected one format, found --json --svg');
    if (values.has('finding') && (values.has('from') || values.has('to')))
      throw new UsageError("--finding can't be used with --from or --to");
    const range = parseTimeRange(parsed);
    const finding = readCount(parsed, 'finding');
    const path = traceArgument(parsed.positionals);
    const maxBytes = Math.min(countRecords(readRecordedRun(path)), maxLoadedRecords) * maxBytesOfRecord;
    runWithinHeap('steps', maxBytes, 'choose a shorter time with --from and --to', () =>
      printSteps(load(path, range), range, finding, parsed),
    );
  },
};

function printSteps(trace: Trace, range: TimeRange, finding: number | null, parsed: ParsedOptions): void {
  const { flags } = parsed;
  const subject = finding === null ? null : subjectOfFinding(trace, findingAt(trace, finding));
  const index = new TraceIndex(flags.has('svg') ? traceToShare(trace, parsed, ['values', 'arguments']) : trace);
  const scope = { ...wholeScope(trace), ...range };
  const showsAllSteps = flags.has('json') || flags.has('all');
  const ofFinding = subject && involvedRows(index, subject, { showsAllSteps });
  if (!flags.has('json')) return printPicture(index, ofFinding ?? swimLaneRows(index, scope), parsed);
  const { steps = [] } = ofFinding ?? laneContentOf(index, scope, Infinity);
  process.stdout.write(`${printableJson({ version: 1, steps: steps.map((step) => exportedStep(index, step)) })}\n`);
}

function load(path: string, range: TimeRange): Trace {
  const { trace, damage } = loadTrace(path, (run) =>
    countRecords(run) <= maxLoadedRecords ? run : endOfRun(choosePart(run, range), maxLoadedRecords),
  );
  warnOfDamage(path, damage);
  warnOfExcerpt(path, trace.header);
  if (!traceHas(trace, 'level full')) printNotice('warning: steps are missing, because only "run --level full" records every call');
  else if (!traceHas(trace, 'no gaps')) printNotice('warning: steps are missing, because the recording has gaps');
  return trace;
}

function findingAt(trace: Trace, number: number): Finding {
  const findings = collectFindings(trace);
  const finding = findings[number - 1];
  if (finding === undefined) {
    const count = findings.length === 0 ? 'no findings' : `only ${formatQuantity(findings.length, 'finding')}`;
    throw new UsageError(`--finding ${number}: the trace has ${count}; leave out --finding to see all steps`);
  }
  return finding;
}

function printPicture(index: TraceIndex, chosen: ChosenRows, { flags }: ParsedOptions): void {
  const { rows, own } = layoutOnAxis(index, chosen, { ...defaultRowOptions, axis: 'logical', showsRepetitions: flags.has('all') });
  const picture = own?.swimLanes?.picture;
  if (picture === undefined) throw new UsageError('expected steps of your code in this part of the trace, found none');
  const columns = [...new Set(picture.steps.map(({ row }) => row))];
  const end =
    columns.length > maxColumns && !flags.has('svg') ? picture.steps.findIndex(({ row }) => row === columns[maxColumns]) : undefined;
  const steps = picture.steps.slice(0, end);
  const title = index.trace.header.command.map(baseName).join(' ');
  process.stdout.write(
    flags.has('svg') ? stepsSvg(title, rows, picture) : `${stepTable(rows, { ...picture, steps }, styleFor(process.stdout)).join('\n')}\n`,
  );
  const isWhole = end === undefined && picture.omitted === 0 && rows[0]?.kind !== 'heading';
  if (isWhole) return;
  const next = `--from ${(steps.at(-1)!.toNs / 1e9).toFixed(6)}s`;
  printNotice(
    `this run is large, and these are only ${formatCount(steps.length)} of its steps; go on with ${next}, choose a time with --from and --to or the calls of a finding with --finding N, or use --json`,
  );
}
