// `trace-concurrency export`: converts a trace to another format.

import { basename } from 'node:path';
import { checkInvariants } from '../../analysis/nodes/checkInvariants.ts';
import { inAllThreads, samplesIn } from '../../analysis/time/computedFunctions.ts';
import { exportCpuProfile } from '../../analysis/time/cpuProfile.ts';
import { hasCpuSamples } from '../../analysis/time/cpuSamples.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { limitNewObjects, loadTrace } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { exportDiagram, TooManyNodes } from '../../interchange/exportDiagram.ts';
import type { ExportFormatName } from '../../interchange/exportFormats.ts';
import { exportFormats } from '../../interchange/exportFormats.ts';
import { exportNdjson } from '../../interchange/ndjson.ts';
import { lacksOf } from '../../model/olderLayouts/convert.ts';
import { countRecords } from '../../model/stored/recordedRun.ts';
import type { PrivateData } from '../../model/stored/withoutValues.ts';
import { suggest } from '../../model/texts/suggest.ts';
import { divideRun, maxLoadedRecords, type TimeRange } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeLostSamples } from '../../report/lostSamples.ts';
import { formatCount } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { choosePart } from '../arguments/choosePart.ts';
import { exitAfterOutput, invariantsOption } from '../arguments/invariantsOption.ts';
import { readOtlpUrl } from '../arguments/otlpReceiver.ts';
import { parseTimeRange, timeRangeOptions } from '../arguments/timeRange.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { exportHelp } from '../formats/help.ts';
import { loadFormats } from '../formats/loadFormats.ts';
import { sendTrace } from '../formats/sendTrace.ts';
import type { Installation } from '../installation.ts';
import { standalonePage } from '../output/htmlExport.ts';
import { blocksOf, refuseToReplace, writeOutput } from '../output/output.ts';
import { runToShare, traceToShare } from '../output/sharedValues.ts';
import type { Subcommand } from '../subcommand.ts';
import { printNotice, warnOfDamage, warnOfUnreadRecords } from '../terminal/warnings.ts';

export const exportSubcommand: Subcommand = {
  help: exportHelp,
  options: {
    format: 'value',
    out: 'value',
    overwrite: 'flag',
    otlp: 'value',
    invariants: 'value',
    'with-output': 'flag',
    'with-clocks': 'flag',
    variables: 'flag',
    ...timeRangeOptions,
  },
  run: exportTrace,
};

type Exporter = (
  path: string,
  range: TimeRange,
  installation: Installation,
  parsed: ParsedOptions,
) => Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

const exporters: Readonly<Record<ExportFormatName, Exporter>> = {
  html: pageParts,
  ndjson: (path, range, _, parsed) => convertedParts(path, range, parsed, exportNdjson),
  svg: (path, range, _, parsed) => convertedParts(path, range, parsed, (trace) => diagramText(path, trace, 'svg', range, parsed), true),
  mermaid: (path, range, _, parsed) =>
    convertedParts(path, range, parsed, (trace) => diagramText(path, trace, 'mermaid', range, parsed), true),
  otlp: (path, range, installation, parsed) =>
    convertedParts(path, range, parsed, (trace) => notingEmpty(loadFormats(installation).exportOtlp(trace, range))),
  chrome: (path, range, installation, parsed) =>
    convertedParts(path, range, parsed, (trace) => notingEmpty(loadFormats(installation).exportChrome(trace, range))),
  cpuprofile: (path, range, _, parsed) => convertedParts(path, range, parsed, (trace) => [profileText(path, trace, range)]),
  shiviz: (path, range, installation, parsed) =>
    convertedParts(path, range, parsed, (trace) => notingEmpty(loadFormats(installation).exportShiviz(trace, range)), true),
};

/** What a format has with `--variables`. */
const privateData: Readonly<Partial<Record<ExportFormatName, readonly PrivateData[]>>> = {
  html: ['values', 'arguments'],
  ndjson: ['values', 'arguments'],
  otlp: ['values'],
  chrome: ['values'],
};
const formatsWithValues: readonly string[] = Object.keys(privateData);

/** `parts` returns whether it had any event. */
function* notingEmpty(parts: Generator<string, boolean>): Generator<string, void> {
  if (!(yield* parts)) printNotice('warning: the export is empty: this part of the trace has nothing that the format can hold');
}

function profileText(path: string, trace: Trace, range: TimeRange): string {
  if (!hasCpuSamples(trace)) throw new UsageError(`${path}: expected CPU samples, found none; record the program with --profile`);
  const samples = samplesIn(trace, inAllThreads(trace, range));
  if (samples.length === 0) printNotice('warning: the export is empty: this part of the trace has no CPU samples');
  for (const text of describeLostSamples(trace)) printNotice(`warning: ${text}`);
  return exportCpuProfile(trace, samples);
}

function diagramText(
  path: string,
  trace: Trace,
  format: 'svg' | 'mermaid',
  range: TimeRange,
  { values, flags }: ParsedOptions,
): readonly string[] {
  const checked = Object.assign(trace, { invariants: invariantsOption(values.get('invariants')) });
  const broken = checkInvariants(checked).find(({ result }) => result === 'broken');
  if (broken !== undefined) throw new UsageError(`--invariants: ${translateText(broken.message)}`);
  try {
    return [exportDiagram(checked, format, range, { showsOutput: flags.has('with-output'), showsClocks: flags.has('with-clocks') })];
  } catch (error) {
    if (error instanceof TooManyNodes) throw new UsageError(`${path}: ${error.message}`);
    throw error instanceof RangeError ? new UsageError(`${path}: ${error.message} The options --from and --to choose a part.`) : error;
  }
}

async function exportTrace(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const trace = traceArgument(parsed.positionals);
  const format = formatOf(parsed);
  const out = parsed.values.get('out');
  const range = parseTimeRange(parsed);
  const url = readOtlpUrl(parsed);
  const ofDiagram = ['invariants', 'with-output'].find((name) => parsed.values.has(name) || parsed.flags.has(name));
  if (ofDiagram !== undefined && format !== 'svg' && format !== 'mermaid')
    throw new UsageError(`--${ofDiagram} needs --format svg or mermaid`);
  if (parsed.flags.has('with-clocks') && format !== 'svg') throw new UsageError('--with-clocks needs --format svg');
  if (parsed.flags.has('variables') && !formatsWithValues.includes(format))
    throw new UsageError(`--variables needs a format that can hold values: ${formatsWithValues.join(', ')}`);
  if (url !== undefined && (format !== 'otlp' || out !== undefined)) throw new UsageError('--otlp needs --format otlp, and replaces -o');
  if (url !== undefined) return sendTrace(loadPart(trace, range, parsed, false), range, url, installation);
  if (out === undefined) throw new UsageError('expected an output file: -o FILE, or -o - for stdout');
  refuseToReplace([trace], out);
  try {
    await writeOutput(out, exporters[format](trace, range, installation, parsed), undefined, parsed.flags.has('overwrite'));
  } finally {
    if (parsed.values.has('invariants')) exitAfterOutput();
  }
}

/** The value of `--format`, or else the format that has the extension of the output file. */
function formatOf({ values }: ParsedOptions): ExportFormatName {
  const names = exportFormats.map((known) => known.name);
  const name = values.get('format') ?? formatOfFile(values.get('out') ?? '');
  if (name === undefined)
    throw new UsageError(`expected a format: --format ${names.join('|')}, or an output file such as -o timeline.html`);
  const format = exportFormats.find((known) => known.name === name);
  if (format !== undefined) return format.name;
  const near = suggest(name, names);
  throw new UsageError(`unknown format "${name}"${near === null ? `, expected ${names.join(', ')}` : `; did you mean ${near}?`}`);
}

/** A name before the extension decides too, as in `run.otlp.json`. */
function formatOfFile(path: string): ExportFormatName | undefined {
  const [extension, inner] = basename(path).toLowerCase().split('.').slice(1).toReversed();
  const byExtension = exportFormats.find((format) => format.extension === extension);
  const isJson = extension === 'json' || extension === 'jsonl';
  return (isJson && exportFormats.find(({ name }) => name === inner)?.name) || byExtension?.name;
}

function* convertedParts(
  path: string,
  range: TimeRange,
  parsed: ParsedOptions,
  convert: (trace: Trace) => Iterable<string>,
  prefersWhole = false,
): Generator<Uint8Array, void> {
  let count = 0;
  for (const block of blocksOf(convert(loadPart(path, range, parsed, prefersWhole)))) {
    if (count++ % 16 === 0) limitNewObjects();
    yield block;
  }
}

/**
 * `prefersWhole`: the result depends on what happened before the range, as the states of nodes do.
 * @throws UsageError if the requested part is too long to be loaded
 */
function loadPart(path: string, range: TimeRange, parsed: ParsedOptions, prefersWhole: boolean): Trace {
  const { trace, damage } = loadTrace(path, (run) => {
    if (prefersWhole && countRecords(run) <= maxLoadedRecords) return run;
    const part = choosePart(run, range);
    const records = countRecords(part);
    if (records <= maxLoadedRecords || lacksOf(run.manifest).some(({ isIndivisible }) => isIndivisible)) return part;
    const { fromNs } = divideRun(part, maxLoadedRecords).at(-1)!;
    const limit = `found ${formatCount(records)} records, but at most ${formatCount(maxLoadedRecords)} can be exported at a time`;
    throw new UsageError(`${path}: ${limit}; choose a time range, such as --from ${(fromNs / 1e9).toFixed(3)}s`);
  });
  warnOfDamage(path, damage);
  if (damage === null) warnOfUnreadRecords(path, trace.header);
  return traceToShare(trace, parsed, privateData[formatOf(parsed)] ?? []);
}

async function* pageParts(
  path: string,
  range: TimeRange,
  installation: Installation,
  parsed: ParsedOptions,
): AsyncGenerator<Uint8Array, void> {
  const run = readRecordedRun(path);
  yield* standalonePage(installation.timelinePage, runToShare(choosePart(run, range), parsed, privateData.html));
  warnOfDamage(path, run.damage);
}
