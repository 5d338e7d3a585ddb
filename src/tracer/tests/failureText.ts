// Reduces the message of a failed test to one line that keeps the compared values.

import { maskUrls } from '../../model/texts/secrets.ts';
import { util } from '../patching/nodeUtil.ts';

const maxLength = 300;
/** A diff can have any size. */
const maxReadLength = 100_000;
const changedLine = /^[-+](?:\s|$)/;

/** Assertions put their values below a colon or an empty line. In other messages, further lines are advice or logs. */
export function failureText(message: string): string {
  const [first = '', ...rest] = util.stripVTControlCharacters(message.slice(0, maxReadLength)).trim().split(/\r?\n/);
  const hasValues = first.endsWith(':') || rest[0]?.trim() === '';
  const changed = rest.filter((line) => changedLine.test(line));
  const values = hasValues ? (changed.length > 0 ? changed : rest) : [];
  const text = maskUrls([first, ...values].join(' ').replaceAll(/\s+/g, ' ').trim());
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}
