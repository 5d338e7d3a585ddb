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

type PartsOfRuns = Readonly<Record<RunName, readonly TimePart[]>>;

/** Other code is named after its function. Samples meet that at any of its lines. */
const kindsOfCode: ReadonlySet<TimePart['kind']> = new Set(['run', 'package', 'blocked']);

/** The work of the tracer and the start of Node.js, which no edit of the program changes. */
export function isOverhead({ kind }: TimePart): boolean {
  return kind === 'tracer' || kind === 'start';
}

/**
 * The parts of each run, in their order, by a key that a part shares with its counterpart. Parts match by their sites. The others match
 * by what they do in which function, so a wait stays the same if an edit has rewritten its line.
 */
export function matchParts(runs: Readonly<Record<RunName, Run>>, parts: PartsOfRuns): Record<RunName, Map<string, TimePart[]>> {
  const keys = new Map<TimePart, string>();
  const byFunction = { A: Map.groupBy(parts.A, keyOfFunction), B: Map.groupBy(parts.B, keyOfFunction) };
  const keysOfA = new Set(parts.A.map((part) => keyOfSite(runs.A, part)));
  const commonKeys = new Set(parts.B.map((part) => keyOfSite(runs.B, part)).filter((key) => keysOfA.has(key)));
  for (const [functionKey, inA] of byFunction.A) {
    const leftInA = linesWithout(runs.A, inA, commonKeys);
    const leftInB = linesWithout(runs.B, byFunction.B.get(functionKey) ?? [], commonKeys);
    if (leftInA.length === 0 || leftInB.length === 0) continue;

    // If lines were joined or split, only their sums can be compared.
    const isOneToOne = leftInA.length === leftInB.length;
    for (const lines of [leftInA, leftInB]) {
      for (const [at, line] of lines.entries()) for (const part of line) keys.set(part, `${functionKey} moved ${isOneToOne ? at : ''}`);
    }
  }
  const group = (run: RunName): Map<string, TimePart[]> => Map.groupBy(parts[run], (part) => keys.get(part) ?? keyOfSite(runs[run], part));
  return { A: group('A'), B: group('B') };
}

/** The parts of each line whose key is not among `keys`, in the order of the source. */
function linesWithout(run: Run, parts: readonly TimePart[], keys: ReadonlySet<string>): readonly TimePart[][] {
  const sorted = parts.toSorted((one, other) => (one.location?.line ?? 0) - (other.location?.line ?? 0));
  const lines = Map.groupBy(sorted, (part) => keyOfSite(run, part));
  return [...lines].filter(([key]) => !keys.has(key)).map(([, line]) => line);
}

function keyOfFunction(part: TimePart): string {
  const { name, detail, location } = part;
  return `${sharedKindOf(part)} ${name} ${location === null ? withoutPid(detail) : baseName(location.file)}`;
}

function keyOfSite(run: Run, part: TimePart): string {
  const { kind, name, location } = part;
  const isFunction = kindsOfCode.has(kind) && name !== '';
  const site = location === null || isFunction ? undefined : siteAt(run, location);
  return site === undefined ? keyOfFunction(part) : `${sharedKindOf(part)} ${name} ${site}`;
}

function sharedKindOf({ kind }: TimePart): TimePart['kind'] {
  return kind === 'presumedCommand' ? 'command' : kind;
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
export function findChangedPart(runs: Readonly<Record<RunName, Run>>, parts: PartsOfRuns, direction: number): ChangedPart | null {
  const { A: ofA, B: ofB } = matchParts(runs, parts);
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
