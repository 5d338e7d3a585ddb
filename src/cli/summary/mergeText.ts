// What `merge` prints: the machines, and how well their clocks are known.

import type { MergedMachine } from '../../model/stored/merged.ts';
import type { MergeResult } from '../../replay/machines/mergeRuns.ts';
import { describeClock } from '../../text/describeClock.ts';
import { formatQuantity } from '../../text/format.ts';
import { printable } from '../terminal/printable.ts';

export function mergeText({ run, ambiguous }: MergeResult, out: string): string {
  const { machines, runs } = run.manifest.merged!;
  const lines = [
    `Merged ${formatQuantity(runs.length, 'run')} of ${formatQuantity(machines.length, 'machine')} into ${out}`,
    ...machineLines(machines),
    ...(ambiguous === 0
      ? []
      : [`${formatQuantity(ambiguous, 'message')} could not be matched to a peer, because several connections fit.`]),
  ];
  return lines.map((line) => `${printable(line)}\n`).join('');
}

/** None for a single machine. */
export function machineLines(machines: readonly MergedMachine[]): readonly string[] {
  if (machines.length < 2) return [];
  const width = Math.max(...machines.map(({ name }) => name.length));
  return machines.map(
    ({ name, messages }, at) =>
      `  ${name.padEnd(width)}  ${formatQuantity(messages, 'message')} with other machines; clock: ${describeClock(machines, at)}`,
  );
}
