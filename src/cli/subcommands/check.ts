// `trace-concurrency check`: reports the problems that a trace shows, as text or for other tools.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { pidsWithLongWaits } from '../../analysis/left/findLeft.ts';
import { codeAtLine } from '../../analysis/path/codeAtLine.ts';
import { type Prediction, predictLine } from '../../analysis/path/predictions.ts';
import { canPredict, waitsAtLine } from '../../analysis/path/whatIf.ts';
import { requestSnapshots } from '../../host/holders/requestSnapshot.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { readRunUntilNow } from '../../host/runFolder/present.ts';
import { asWorkOn } from '../../host/system/shortWork.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { choosePart } from '../arguments/choosePart.ts';
import { exitAfterOutput, invariantsOption } from '../arguments/invariantsOption.ts';
import { ruleNamed } from '../arguments/ruleNamed.ts';
import { isProcessId, runArgument } from '../arguments/runArgument.ts';
import { parseTimeRange, timeRangeOptions } from '../arguments/timeRange.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { type CheckReport, withFindings } from '../check/checkReport.ts';
import { checkRun } from '../check/checkRun.ts';
import { checkLines } from '../check/checkText.ts';
import { checkMarkdown } from '../check/markdown.ts';
import { sarifLog, sourceRoot, uriOf } from '../check/sarif.ts';
import type { FailingSeverity, Verdict } from '../check/verdict.ts';
import { exitCodes } from '../exitCodes.ts';
import { checkHelp } from '../help.ts';
import type { Installation } from '../installation.ts';
import { runToShare } from '../output/sharedValues.ts';
import type { Subcommand } from '../subcommand.ts';
import { findNextStep, type NextCommand, reportNextStep } from '../summary/nextStep.ts';
import { argumentsOfTrace } from '../summary/repeatArguments.ts';
import { printable, printableJson } from '../terminal/printable.ts';
import { styleFor } from '../terminal/style.ts';
import { warnOfDamage, warnOfExcerpt } from '../terminal/warnings.ts';

type Format = (report: CheckReport, trace: Trace, installation: Installation, next: NextCommand | undefined) => string;

/** By option. */
const formats: Readonly<Record<string, Format>> = {
  json: (report, _trace, _installation, next) => printableJson({ ...report, next: reportNextStep(next) }),
  sarif: (report, trace, { version }) => printableJson(sarifOf(report, trace, version()), 2),
  markdown: (report, { header }, _installation, next) => checkMarkdown(report, header.command, undefined, next),
};

const exitCodeOf: Readonly<Record<Verdict, number>> = {
  passed: 0,
  failed: exitCodes.foundError,
  incomplete: exitCodes.incomplete,
  'nothing checked': exitCodes.nothingChecked,
};

export const checkSubcommand: Subcommand = {
  help: checkHelp,
  options: {
    json: 'flag',
    sarif: 'flag',
    markdown: 'flag',
    variables: 'flag',
    'no-heap-snapshot': 'flag',
    'fail-on': 'value',
    ignore: 'value',
    invariants: 'value',
    'what-if': 'value',
    ...timeRangeOptions,
  },
  run: check,
};

async function check(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const { positionals, flags } = parsed;
  const range = parseTimeRange(parsed);
  const failOn = readFailOn(parsed);
  const named = traceArgument(positionals);
  const path = isProcessId(named) ? runArgument(positionals).folder : named;
  const [format, ...more] = [...flags].filter((flag) => flag in formats);
  if (more.length > 0) throw new UsageError(`expected one format, found ${[...flags].map((flag) => `--${flag}`).join(' ')}`);
  const names = parsed.values.get('ignore')?.split(',') ?? [];
  const ignored = names.map((name) => ruleNamed(name.trim()).name);
  if (isProcessId(named) && !parsed.flags.has('no-heap-snapshot')) await requestForLongWaits(path);
  if (parsed.values.has('invariants')) exitAfterOutput();
  const invariants = invariantsOption(parsed.values.get('invariants'));
  const chosen = choosePart(readRunUntilNow(path), range);
  const run = format === 'sarif' || format === 'markdown' ? runToShare(chosen, parsed) : chosen;
  const work = (): ReturnType<typeof checkRun> =>
    checkRun(run, maxLoadedRecords, (part) => Object.assign(replayRun(path, part), { invariants }));
  const { report: whole, trace } = asWorkOn(run, work);
  const broken = whole.invariants?.find(({ result }) => result === 'broken');
  if (broken !== undefined) throw new UsageError(printable(`--invariants: ${broken.message}`));
  const line = parsed.values.get('what-if');
  const report = withFindings(
    line === undefined ? whole : { ...whole, whatIf: [predictOption(trace, line)] },
    whole.findings.filter(({ rule }) => !ignored.includes(rule)),
    failOn === 'never' ? 'error' : failOn,
  );
  warnOfDamage(path, run.damage);
  warnOfExcerpt(path, trace.header);
  const next = findNextStep(trace, report, path, argumentsOfTrace(trace));
  const text =
    format === undefined
      ? checkLines(report, styleFor(process.stdout), next).join('\n')
      : formats[format]!(report, trace, installation, next);
  process.stdout.write(`${text}\n`);
  if (failOn !== 'never' && report.verdict !== 'passed') process.exitCode = exitCodeOf[report.verdict];
}

/** @throws UsageError */
function readFailOn({ values }: ParsedOptions): FailingSeverity | 'never' {
  const value = values.get('fail-on') ?? 'error';
  if (value === 'warning' || value === 'error' || value === 'never') return value;
  throw new UsageError(printable(`--fail-on expects warning, error or never, found ${JSON.stringify(value)}`));
}

/** A snapshot stops its process for a moment, so only those with a long wait get one. */
async function requestForLongWaits(folder: string): Promise<void> {
  const trace = replayRun(folder, endOfRun(readRunUntilNow(folder), maxLoadedRecords));
  await requestSnapshots(folder, pidsWithLongWaits(trace));
}

function sarifOf(report: CheckReport, { header, sources, strings }: Trace, version: string): object {
  const root = sourceRoot(process.cwd());
  // The first file that was loaded is usually the program.
  const file = sources.count > 1 ? strings[sources.file[1]!]! : header.command[0]!;
  const rootUrl = pathToFileURL(root).href.replace(/\/?$/, '/');
  return sarifLog(report, {
    version,
    root: rootUrl,
    uriOf: (each) => uriOf(each, root),
    program: { file, line: 1, column: 1 },
  });
}

/** @throws UsageError if the option names no line with waits, or the trace allows no prediction */
function predictOption(trace: Trace, option: string): Prediction {
  const [, name, line] = /^(.+?):(\d+)(?::\d+)?$/.exec(option) ?? [];
  if (name === undefined) throw new UsageError(`--what-if expects FILE:LINE, such as app.ts:12, found ${JSON.stringify(option)}`);
  if (!canPredict(trace))
    throw new UsageError(
      '--what-if needs the whole trace of a program that exited, at level full, without gaps, stops or pauses in a debugger',
    );
  const [file, ...more] = filesNamed(trace, name);
  if (more.length > 0) throw new UsageError(printable(`--what-if: ${name} can be ${file} or ${more[0]}; use a longer path`));
  const place = { file: file ?? '', line: Number(line) };
  if (file === undefined || (waitsAtLine(trace, place).length === 0 && codeAtLine(trace, place).ns === 0))
    throw new UsageError(
      `--what-if: no wait ended at ${option}; use the line of an await or a timer, or the first line of an async function`,
    );
  const prediction = predictLine(trace, place);
  if (prediction === null)
    throw new UsageError(
      `--what-if: the effect is unknown, because the trace does not show whether the last callbacks depend on ${option}`,
    );
  return prediction;
}

/** The end of a path is enough, because the trace may be from another machine. */
function filesNamed({ sources, strings }: Trace, name: string): readonly string[] {
  const files = new Set(Array.from(sources.file, (file) => strings[file]!));
  const withSlashes = (path: string): string => `/${path.replaceAll('\\', '/')}`;
  return files.has(resolve(name)) ? [resolve(name)] : [...files].filter((file) => withSlashes(file).endsWith(withSlashes(name)));
}
