// Reduces the message of a failed test to one line that keeps the compared values.

import { maskMailAddresses, maskSecrets } from '../../../model/texts/secrets.ts';
import { util } from '../../base/nodeUtil.ts';

const maxLength = 300;
/** A diff can have any size. */
const maxReadLength = 100_000;
/** Leaves room for the other value. */
const maxValueLength = 120;
const changedLine = /^[-+](?:\s|$)/;
/** Above a diff of Jest, with the number of changed lines: `- Expected  - 1`. */
const jestLegend = /^- ((?:Expected|Snapshot)[a-z ]*?) +- \d+\n\+ (Received[a-z ]*?) +\+ \d+$/;

/** What Node.js, Chai and Vitest add to the error of an assertion. Vitest has already formatted objects. */
export interface Compared {
  readonly actual?: unknown;
  readonly expected?: unknown;
}

/** Assertions put their values below a colon or an empty line. In other messages, further lines are advice or logs. */
export function failureText(message: string, compared: Compared): string {
  const [first = '', ...rest] = util.stripVTControlCharacters(message.slice(0, maxReadLength)).trim().split(/\r?\n/);
  const hasValues = first.endsWith(':') || rest[0]?.trim() === '';
  return toLine([first, ...(hasValues ? shownValues(rest) : omittedValues(first, compared))], maxLength);
}

function toLine(parts: readonly string[], length: number): string {
  const text = maskMailAddresses(maskSecrets(parts.join(' ').replaceAll(/\s+/g, ' ').trim()));
  return text.length > length ? `${text.slice(0, length - 1)}…` : text;
}

/** Of a diff, only the lines that differ. */
function shownValues(lines: readonly string[]): readonly string[] {
  const changed = lines.filter((line) => changedLine.test(line));
  const legend = jestLegend.exec(changed.slice(0, 2).join('\n'));
  if (legend === null) return changed.length > 0 ? changed : lines;
  const signed = (sign: string): readonly string[] => changed.slice(2).flatMap((line) => (line[0] === sign ? [line.slice(1)] : []));
  return labeled([legend[1]!, signed('-')], [legend[2]!, signed('+')]);
}

/** `Expected: "total": 42; Received: "total": 41`. Omits a value that has no lines of its own. */
function labeled(...values: readonly (readonly [label: string, lines: readonly string[]])[]): readonly string[] {
  const texts = values.flatMap(([label, lines]) =>
    lines.length > 0 ? [`${label}: ${toLine(lines, maxValueLength).replace(/,$/, '')}`] : [],
  );
  return [texts.join('; ')];
}

/** The lines that only one of the values has, unless the message shows them. */
function omittedValues(message: string, { actual, expected }: Compared): readonly string[] {
  if (actual === undefined || expected === undefined) return [];
  const [actualLines, expectedLines] = [linesOf(actual), linesOf(expected)];
  const added = [...actualLines].filter((line) => !expectedLines.has(line));
  const removed = [...expectedLines].filter((line) => !actualLines.has(line));
  // Vitest quotes the name and the number of a snapshot, which can look like its values.
  const shown = message.replace(/^Snapshot `.*`/, '');
  if (added.length > 0 && [...added, ...removed].every((line) => shown.includes(line))) return [];
  return labeled(['Expected', removed], ['Received', added]);
}

function linesOf(value: unknown): ReadonlySet<string> {
  const text = typeof value === 'string' ? value : util.inspect(value, { compact: false, customInspect: false, depth: 5, sorted: true });
  const lines = text.slice(0, maxReadLength).split('\n');
  return new Set(lines.map((line) => line.trim()));
}
