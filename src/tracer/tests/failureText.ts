// Reduces the message of a failed test to one line that keeps the compared values.

import { maskUrls } from '../../model/texts/secrets.ts';
import { util } from '../patching/nodeUtil.ts';

const maxLength = 300;
/** A diff can have any size. */
const maxReadLength = 100_000;
const changedLine = /^[-+](?:\s|$)/;

/** What Node.js, Chai and Vitest add to the error of an assertion. Vitest has already formatted objects. */
export interface Compared {
  readonly actual?: unknown;
  readonly expected?: unknown;
}

/** Assertions put their values below a colon or an empty line. In other messages, further lines are advice or logs. */
export function failureText(message: string, compared: Compared): string {
  const [first = '', ...rest] = util.stripVTControlCharacters(message.slice(0, maxReadLength)).trim().split(/\r?\n/);
  const hasValues = first.endsWith(':') || rest[0]?.trim() === '';
  const changed = rest.filter((line) => changedLine.test(line));
  const values = hasValues ? (changed.length > 0 ? changed : rest) : omittedValues(first, compared);
  const text = maskUrls([first, ...values].join(' ').replaceAll(/\s+/g, ' ').trim());
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/** The lines that only one of the values has, unless the message shows those of the actual value. */
function omittedValues(message: string, { actual, expected }: Compared): readonly string[] {
  if (actual === undefined || expected === undefined) return [];
  const [actualLines, expectedLines] = [linesOf(actual), linesOf(expected)];
  const added = [...actualLines].filter((line) => !expectedLines.has(line));
  if (added.length > 0 && added.every((line) => message.includes(line))) return [];
  const removed = [...expectedLines].filter((line) => !actualLines.has(line));
  return [...removed.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)];
}

function linesOf(value: unknown): ReadonlySet<string> {
  const text = typeof value === 'string' ? value : util.inspect(value, { compact: false, customInspect: false, depth: 5, sorted: true });
  const lines = text.slice(0, maxReadLength).split('\n');
  return new Set(lines.map((line) => line.trim()));
}
