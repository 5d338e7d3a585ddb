// Matches the parts of time of two runs, also if an edit has moved their lines.

import { entryOf } from '../../model/entryOf.ts';
import { totalTime } from '../../model/trace/offCpu.ts';
import { baseName, type SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { TimePart } from '../workload/timeParts.ts';
import type { RunName } from './difference.ts';
import type { Run } from './step.ts';

export interface ChangedPart extends Readonly<Record<RunName, Nanoseconds>> {
  /** As B has it, or else A. */
  readonly part: TimePart;
  readonly run: RunName;
}

/** Other code is named after its function. Samples meet that at any of its lines. */
const kindsOfCode: ReadonlySet<TimePart['kind']> = new Set(['run', 'package', 'blocked']);

/** The work of the tracer and the start of Node.js, which no edit of the program changes. */
export function isOverhead({ kind }: TimePart): boolean {
  return kind === 'tracer' || kind === 'start';
}

/** The same for a part of A and its counterpart in B. */
export function keyOfPart(run: Run, { kind, name, detail, location }: TimePart): string {
  const sharedKind = kind === 'presumedCommand' ? 'command' : kind;
  if (location === null) return `${sharedKind} ${name} ${withoutPid(detail)}`;
  const isFunction = kindsOfCode.has(kind) && name !== '';
  const site = isFunction ? undefined : siteAt(run, location);
  return `${sharedKind} ${name} ${site ?? baseName(location.file)}`;
}

/** The detail can be the name of a thread. */
function withoutPid(detail: string): string {
  return detail.replace(/ \(pid \d+\)$/, '');
}

/** By the text of a file, and then by line. */
const sourcesByLine = oncePerTrace(({ sources, strings }) => {
  const byFile = new Map<string, Map<number, number>>();
  for (let source = sources.count - 1; source > 0; source--)
    entryOf(byFile, strings[sources.file[source]], () => new Map()).set(sources.line[source], source);
  return byFile;
});

/** A part stands for a whole line, so the first site of that line stands for the part. */
function siteAt({ trace, sites }: Run, { file, line }: SourceLocation): number | undefined {
  const source = sourcesByLine(trace).get(file)?.get(line);
  return source === undefined ? undefined : sites[source];
}

/** The part that has grown most, or with a negative `direction` the one that has shrunk most. Null if none has. */
export function findChangedPart(
  runs: Readonly<Record<RunName, Run>>,
  parts: Readonly<Record<RunName, readonly TimePart[]>>,
  direction: number,
): ChangedPart | null {
  const ofA = Map.groupBy(parts.A, (part) => keyOfPart(runs.A, part));
  const ofB = Map.groupBy(parts.B, (part) => keyOfPart(runs.B, part));
  const changes = Array.from(new Set([...ofA.keys(), ...ofB.keys()]), (key): ChangedPart => {
    const [inA, inB] = [ofA.get(key) ?? [], ofB.get(key) ?? []];
    return { part: inB[0] ?? inA[0], run: inB.length > 0 ? 'B' : 'A', A: totalTime(inA), B: totalTime(inB) };
  });
  const gainOf = ({ A, B }: ChangedPart): number => (B - A) * Math.sign(direction);
  const [largest] = changes
    .filter((change) => gainOf(change) > 0 && !isOverhead(change.part))
    .sort((one, other) => gainOf(other) - gainOf(one));
  return largest ?? null;
}
