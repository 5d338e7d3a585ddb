// Where the values of a line have come from. It is also the format of `why --json`.

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorAtLine } from '../../analysis/errors/errorAtLine.ts';
import type { ErrorLine } from '../../analysis/errors/errorPath.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { askWhy, type Question } from '../../analysis/origins/askWhy.ts';
import { isOutput, matcherOf, runsOfLine } from '../../analysis/origins/findRows.ts';
import type { Limit, OriginKind, Story } from '../../analysis/origins/origin.ts';
import { findingOfStory, messageWithProof } from '../../analysis/origins/wording/wordAnomaly.ts';
import { nameAt } from '../../analysis/origins/wording/words.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { furtherOptions } from '../../host/launch/furtherOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { attempt } from '../../model/attempt.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';
import { endsWithPath, parseLine } from '../arguments/lineArgument.ts';
import { printable } from '../terminal/printable.ts';
import { showPath } from '../terminal/style.ts';

/** Fields may be added, but not removed or changed, without a new version. An `id` such as `@12` is valid only for this trace. */
export interface WhyReport {
  readonly version: 1;
  readonly title: string;
  /** Only if the line has thrown an error. `related`: its causes, and the lines that it has passed. */
  readonly error?: ReportedLine & { readonly related: readonly ReportedLine[] };
  /** The values that were followed. `name` is empty for an expression that has none. */
  readonly values: readonly { readonly id: string; readonly name: string; readonly value: string }[];
  /** Only if the chain ends at a package or at the budget. `option`: of `run`, with which it goes further; empty if none helps. */
  readonly limit?: { readonly message: string; readonly option: string };
  /** Only if the first step is an anomaly: what its two calls have done, in order of time. `call` is a position in `calls`. */
  readonly story?: {
    readonly title: string;
    readonly calls: readonly string[];
    readonly lines: readonly { readonly call: number; readonly message: string; readonly place: SourceLocation; readonly id: string }[];
    /** The message of a finding at one of these lines. */
    readonly finding?: string;
  };
  /** The anomalies first. */
  readonly origins: readonly {
    readonly id: string;
    readonly kind: OriginKind;
    readonly message: string;
    readonly place: SourceLocation;
    readonly timeNs: number;
    readonly related: readonly { readonly message: string; readonly place: SourceLocation; readonly id?: string }[];
  }[];
  /** Whether further steps were left out. */
  readonly hasMore: boolean;
}

interface ReportedLine {
  readonly message: string;
  readonly place: SourceLocation;
}

export interface WhyRequest {
  /** `FILE:LINE`, or an id. */
  readonly target?: string | undefined;
  readonly value?: string | undefined;
  readonly output?: string | undefined;
  readonly nth?: number | undefined;
  readonly steps?: number | undefined;
}

/** @throws UsageError if the trace has neither values nor an error for the request */
export function reportWhy(trace: Trace, request: WhyRequest): WhyReport {
  const error = reportError(trace, request);
  if (error === undefined) return reportValues(trace, request);
  if (valueLogOf(trace) !== null) return { ...reportValues(trace, request), error };
  const title = 'To see where the values of this line came from, repeat the run with --variables.';
  return { version: 1, title, error, values: [], origins: [], hasMore: false };
}

/** Only for a whole line: one execution of it may not have thrown. */
export function reportError(trace: Trace, { target, value, output, nth }: WhyRequest): WhyReport['error'] {
  const place = target === undefined || (value ?? output ?? nth) !== undefined ? null : parseLine(target);
  if (place === null) return undefined;
  const path = resolve(attempt(() => fileURLToPath(place.name)) ?? place.name);
  const found = errorAtLine(trace, (file) => file === path || endsWithPath(file, place.name), place.line);
  const report = ({ message, location }: ErrorLine): ReportedLine => ({ message: translateText(message), place: location });
  return found === null ? undefined : { ...report(found), related: found.related.map(report) };
}

function reportValues(trace: Trace, request: WhyRequest): WhyReport {
  const log = valueLogOf(trace);
  if (log === null)
    throw new UsageError(
      trace.header.hasVariables
        ? 'the trace has no values, because none of the chosen files has run; check --variables-in, or add --include for a package'
        : 'the trace has no values; they are recorded only with --variables, and a paused or damaged run can lack them',
    );
  const question = questionOf(log, request);
  const answer = askWhy(log, question, request.steps);
  if (answer === null) throw new UsageError(printable(describeMiss(log, question)));
  const story = answer.origins.find((origin) => origin.story)?.story;
  const findings = story === undefined ? [] : collectFindings(trace);
  return {
    version: 1,
    title: translateText(answer.title),
    values: answer.subjects.map((row) => ({ id: `@${row}`, name: nameAt(log, row), value: log.previewOf(row) })),
    ...(answer.limit && { limit: { message: translateText(answer.limit.message), option: optionFor(answer.limit) } }),
    ...(story && { story: reportStory(log, story, findings) }),
    origins: answer.origins.map((origin) => ({
      id: `@${origin.from}`,
      kind: origin.kind,
      message: translateText(messageWithProof(log, origin, findings)),
      place: log.locationOf(origin.from),
      timeNs: Math.round(log.rows.timeNs.at(origin.from)),
      related: origin.related.map((each) => ({
        message: translateText(each.message),
        place: each.location,
        ...(each.row >= 0 && { id: `@${each.row}` }),
      })),
    })),
    hasMore: answer.hasMore,
  };
}

/** The finding of the story, unless a step already starts with it. */
export function furtherFinding({ story, origins }: Pick<WhyReport, 'story' | 'origins'>): string | undefined {
  const finding = story?.finding;
  return finding !== undefined && origins.some(({ message }) => message.startsWith(finding)) ? undefined : finding;
}

function optionFor({ files, packageName }: Limit): string {
  return furtherOptions(files, packageName)
    .map(([option, path]) => `${option} ${quoteForShell(showPath(path))}`)
    .join(' ');
}

export function limitText({ message, option }: NonNullable<WhyReport['limit']>): string {
  return `${message} To go further, ${option === '' ? 'run the program with fewer items.' : `repeat the run and add ${option}`}`;
}

function reportStory(log: ValueLog, story: Story, findings: readonly Finding[]): NonNullable<WhyReport['story']> {
  const finding = findingOfStory(log, story, findings);
  return {
    title: translateText(story.title),
    calls: story.calls.map((call) => translateText(translatableText('{0}', call))),
    lines: story.lines.map(({ call, message, location, row }) => ({
      call,
      message: translateText(message),
      place: location,
      id: `@${row}`,
    })),
    ...(finding && { finding: translateText(finding.message) }),
  };
}

export function questionOf(log: ValueLog, { target, value, output, nth }: WhyRequest): Question {
  const place = target === undefined ? null : parseLine(target);
  if (value === '' || output === '') throw new UsageError('expected a string to search for, found an empty one');
  if (place !== null && output === undefined)
    return { kind: 'line', file: fileOf(log, place.name, place.line), line: place.line, nth, text: value };
  const given = [target, value, output, nth].filter((each) => each !== undefined);
  if (given.length === 1 && value !== undefined) return { kind: 'value', text: value };
  if (output !== undefined && (target ?? value) === undefined) return { kind: 'event', event: outputWith(log.trace, output, nth) };
  if (given.length === 1 && /^@\d+$/.test(target ?? '')) return { kind: 'row', row: Number(target!.slice(1)) };
  throw new UsageError(printable(`expected one of FILE:LINE, @ID, --match TEXT and --output TEXT, found ${given.join(' and ') || 'none'}`));
}

const maxListedFiles = 5;

function fileOf(log: ValueLog, name: string, line: number): string {
  const { files } = log;
  const path = resolve(attempt(() => fileURLToPath(name)) ?? name);
  const exact = [path, attempt(() => realpathSync(path))].find((each) => each !== undefined && files.includes(each));
  const found = exact === undefined ? files.filter((file) => endsWithPath(file, name)) : [exact];
  const withLine = found.length > 1 ? found.filter((file) => runsOfLine(log, file, line).length > 0) : found;
  if (withLine.length === 1) return withLine[0]!;
  const listed = (found.length === 0 ? files : found).slice(0, maxListedFiles).map(showPath).join(', ');
  const problem = found.length === 0 ? `found no values of ${name}; expected a recorded file` : `${name} names several files; expected one`;
  throw new UsageError(printable(`${problem}, such as ${listed}`));
}

/** A line that is just this text comes first, then one that has it as whole words, and then any that contains it. */
function outputWith(trace: Trace, text: string, nth = 1): number {
  const { events, strings } = trace;
  const found: number[] = [];
  for (let event = 0; event < events.count; event++)
    if (isOutput(trace, event) && strings[events.name[event]!]!.includes(text)) found.push(event);
  // A parent prints the output of its children once more.
  const tests = [(line: string): boolean => line.trim() === text, matcherOf(text)];
  const best = tests.map((test) => found.filter((event) => test(strings[events.name[event]!]!))).find(({ length }) => length > 0) ?? found;
  const first = best.sort((a, b) => events.timeNs.at(a) - events.timeNs.at(b))[nth - 1];
  if (first === undefined && found.length > 0)
    throw new UsageError(printable(`fewer than ${nth} lines of output match ${JSON.stringify(text)}`));
  if (first === undefined)
    throw new UsageError(printable(`found no line of output with ${JSON.stringify(text)}; try a shorter part of its start`));
  return first;
}

function describeMiss(log: ValueLog, question: Question): string {
  if (question.kind === 'value')
    return `no recorded value has ${JSON.stringify(question.text)}; long values are truncated, and very frequent code is not recorded`;
  if (question.kind === 'row') return `found no value @${question.row}; expected an id from an answer for this trace`;
  if (question.kind !== 'line') return 'none of your recorded code printed that line; name the FILE:LINE that used the value';
  const { file, line, nth, text } = question;
  const place = `${showPath(file)}:${line}`;
  if (runsOfLine(log, file, line).length > 0)
    return nth === undefined
      ? `no statement that starts at ${place} has used the value ${JSON.stringify(text)}`
      : `${place} has fewer than ${nth} recorded runs${text === undefined ? '' : ` with the value ${JSON.stringify(text)}`}`;
  const lines = log.recorded.spots.flatMap((spot, at) =>
    spot.file === file && spot.role === 'statement' && log.rowsOfSpot(at).length > 0 ? [spot.line] : [],
  );
  const [nearest] = lines.sort((a, b) => Math.abs(a - line) - Math.abs(b - line));
  return `${place} has no code, has not run, or ran only where nothing was recorded, as in a long loop${nearest === undefined ? '' : `; the nearest recorded line is ${nearest}`}`;
}
