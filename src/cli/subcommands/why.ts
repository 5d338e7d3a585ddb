// `trace-concurrency why`: tells where the values of a line have come from.

import { defaultSteps } from '../../analysis/origins/findOrigins.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { readRunUntilNow } from '../../host/runFolder/present.ts';
import { asWorkOn } from '../../host/system/shortWork.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { mask } from '../../model/texts/secrets.ts';
import { maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatDuration } from '../../text/format.ts';
import { isProcessId, runArgument } from '../arguments/runArgument.ts';
import { traceAndTarget } from '../arguments/traceArgument.ts';
import { reportWhyInRun } from '../check/whyInRun.ts';
import { furtherFinding, limitText, type WhyReport } from '../check/whyReport.ts';
import { storyTable } from '../output/storyTable.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { formatLocation, styleFor, type TextStyle, wrap } from '../terminal/style.ts';
import { printNotice, warnOfDamage } from '../terminal/warnings.ts';

const help = `Usage: trace-concurrency why [TRACE|PID] [FILE:LINE|@ID] [options]

Says where the values of a line came from, in a trace that was recorded with
--variables. A race is listed first, with the steps of both calls. Each origin
has an id such as @120, which you can pass to trace it further.

If the line threw an error, it also shows that error and the calls that it
passed. That needs no --variables.

If the line ran several times, it uses the last execution that threw, else the
last that printed, else the last one.

  --match TEXT   Find where this value first appeared. With FILE:LINE, use the
                 execution of the line that has this value
  --output TEXT  Start at the code that first printed this text
  --nth N        Use the Nth recorded execution of the line
  --steps N      Show up to this many origins (default: ${defaultSteps})
  --json         Print one JSON object
`;

export const whySubcommand: Subcommand = {
  help,
  options: { match: 'value', output: 'value', nth: 'value', steps: 'value', json: 'flag' },
  run({ positionals, values, flags }) {
    if (positionals.length > 2) throw new UsageError(`expected a trace and FILE:LINE, found ${positionals.join(' ')}`);
    const [nth, steps] = ['nth', 'steps'].map((option) => readCount(option, values.get(option)));
    const [named, target] = traceAndTarget(positionals);
    const path = isProcessId(named) ? runArgument([named]).folder : named;
    const run = readRunUntilNow(path);
    warnOfDamage(path, run.damage);
    const request = { target, value: values.get('match'), output: values.get('output'), nth, steps };
    const answer = asWorkOn(run, () => {
      const { report, trace } = reportWhyInRun(run, request, maxLoadedRecords, (part) => replayRun(path, part), warnOfMissingValues);
      return flags.has('json') ? printableJson(report) : whyText(trace, report, styleFor(process.stdout));
    });
    process.stdout.write(`${answer}\n`);
  },
};

function warnOfMissingValues({ header: { excerpt, lost, dropped } }: Trace): void {
  if (excerpt !== null)
    printNotice(`the run is long, so only the part from ${formatDuration(excerpt.fromNs)} to ${formatDuration(excerpt.toNs)} is loaded`);
  if (lost + dropped > 0) printNotice('the trace lacks records, so values can be missing; "info" says which');
}

function readCount(option: string, text: string | undefined): number | undefined {
  if (text === undefined || /^[1-9]\d{0,8}$/.test(text)) return text === undefined ? undefined : Number(text);
  throw new UsageError(`--${option}: expected a whole number from 1, found ${JSON.stringify(text)}`);
}

function whyText(trace: Trace, report: WhyReport, style: TextStyle): string {
  const { error, title } = report;
  if (error === undefined) return valuesText(trace, report, style);
  return [
    ...wrap(printable(error.message), style.width).map((line) => style.colors.heading(line)),
    ...error.related.map(({ place, message }) => style.colors.dim(`  ${formatLocation(place, style)}: ${printable(message)}`)),
    '',
    ...(trace.values === undefined ? wrap(title, style.width) : [valuesText(trace, report, style)]),
  ].join('\n');
}

function valuesText(trace: Trace, { title, limit, story, values, origins, hasMore }: WhyReport, style: TextStyle): string {
  const { colors, width } = style;
  const storyStep = story === undefined ? -1 : origins.findIndex(({ kind }) => kind !== 'appeared');
  const table = story && storyTable(trace, story, { ...style, width: width - 4 });
  const steps = origins.map(({ id, message, place, related }, at) => [
    `${String(at + 1).padStart(2)}. ${wrap(printable(message), width - 4).join('\n    ')}`,
    colors.dim(`    ${formatLocation(place, style)} ${id}`),
    ...(at === storyStep && table ? [] : related).map((each) =>
      colors.dim(`      ${formatLocation(each.place, style)}${each.id ? ` ${each.id}` : ''}: ${printable(each.message)}`),
    ),
    ...(at === storyStep ? storyLines(table ?? [], furtherFinding({ story: story!, origins }), width) : []),
  ]);
  const choices = values.map(({ id, name, value }) => `${id} for ${printable(name || value)}`).join(', ');
  return [
    colors.heading(printable(title)),
    ...(limit === undefined ? [] : wrap(printable(limitText(limit)), width)),
    ...(steps.length === 0 ? ['No earlier origin is recorded.'] : ['', ...steps.flat()]),
    ...(`${title}${steps}`.includes(mask)
      ? wrap(`${mask} hides a string that was stored under a name such as token or password.`, width)
      : []),
    ...(hasMore || values.length > 1 ? [''] : []),
    ...(values.length > 1 ? [`To follow one value, ask for its id: ${choices}.`] : []),
    ...(hasMore ? ['There are more origins. Ask for the id of one, or raise --steps.'] : []),
  ].join('\n');
}

function storyLines(table: readonly string[], finding: string | undefined, width: number): readonly string[] {
  const lines = [...table, ...(finding === undefined ? [] : wrap(printable(`Also a finding: ${finding}`), width - 4))];
  return lines.length === 0 ? [] : ['', ...lines.map((line) => `    ${line}`), ''];
}
