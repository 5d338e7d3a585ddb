// Warnings about traces of which only a part was read.

import type { TraceHeader } from '../../model/trace/trace.ts';
import { formatDuration } from '../../text/format.ts';
import { printable } from './printable.ts';

export function warnOfDamage(path: string, damage: string | null): void {
  if (damage === null) return;
  printNotice(`warning: ${path} is damaged; only the part before the damage was read: ${damage}`);
}

export function warnOfUnreadRecords(path: string, { hasUnreadRecords }: TraceHeader): void {
  if (!hasUnreadRecords) return;
  printNotice(`warning: ${path}: only a part of the records was read; "trace-concurrency info" says which, and why`);
}

export function warnOfExcerpt(path: string, { excerpt }: TraceHeader): void {
  if (excerpt === null) return;
  const range = `from ${formatDuration(excerpt.fromNs)} to ${formatDuration(excerpt.toNs)}`;
  process.stderr.write(
    `trace-concurrency: ${path}: the critical path covers only the part ${range}; choose another one with --from and --to\n`,
  );
}

/** Prints a line of the command line itself to stderr. */
export function printNotice(text: string, end = '\n'): void {
  process.stderr.write(`trace-concurrency: ${printable(text)}${end}`);
}
