// Matches the parts of time of two runs, also if an edit has moved their lines.

import { totalTime } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { TimePart } from '../workload/timeParts.ts';
import type { RunName } from './difference.ts';
import { fileKeysOf, isUnchanged, sharedPathOf } from './editedFiles.ts';
import type { Run } from './step.ts';

export interface ChangedPart extends Readonly<Record<RunName, Nanoseconds>> {
  /** As B has it, or else A. If it is a sum, it has the label and the line of its largest part. */
  readonly part: TimePart;
  /** Whether a run has more than one line in the sum. */
  readonly hasManyLines: boolean;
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
 * The parts of each run by a key that they share with their counterparts. A line identifies a wait only while its file is unchanged.
 * Otherwise, nothing tells which wait has become which, so all parts of one kind in one function share a key.
 */
export function matchParts(runs: Readonly<Record<RunName, Run>>, parts: PartsOfRuns): Record<RunName, Map<string, TimePart[]>> {
  const otherOf = (run: RunName): Trace => runs[run === 'A' ? 'B' : 'A'].trace;
  const hasSameLine = (run: RunName, part: TimePart): boolean =>
    part.location !== null && isUnchanged(runs[run].trace, otherOf(run), part.location.file) && !isNamedCode(part);
  const functionOf = (run: RunName, part: TimePart): string => keyOfFunction(runs[run].trace, otherOf(run), part);
  const summedIn = (run: RunName): string[] => parts[run].filter((part) => !hasSameLine(run, part)).map((part) => functionOf(run, part));
  const summed = new Set([...summedIn('A'), ...summedIn('B')]);

  const keyOf = (run: RunName, part: TimePart): string => {
    const key = functionOf(run, part);
    return summed.has(key) ? key : `${key} ${fileKeysOf(runs[run].trace).get(part.location!.file)} ${part.location!.line}`;
  };
  return { A: Map.groupBy(parts.A, (part) => keyOf('A', part)), B: Map.groupBy(parts.B, (part) => keyOf('B', part)) };
}

function isNamedCode({ kind, name }: TimePart): boolean {
  return kindsOfCode.has(kind) && name !== '';
}

function keyOfFunction(trace: Trace, other: Trace, part: TimePart): string {
  const { name, detail, location } = part;
  if (location === null) return `${sharedKindOf(part)} ${name} ${withoutPid(detail)}`;
  return `${sharedKindOf(part)} ${name} ${sharedPathOf(trace, other, location.file)}`;
}

function sharedKindOf({ kind }: TimePart): TimePart['kind'] {
  return kind === 'presumedCommand' ? 'command' : kind;
}

/** The detail can be the name of a thread. */
function withoutPid(detail: string): string {
  return detail.replace(/ \(pid \d+\)$/, '');
}

/** Describes the parts that share a key as one. Each list has its largest part first. */
export function joinParts(inA: readonly TimePart[], inB: readonly TimePart[]): ChangedPart {
  const run = inB.length > 0 ? 'B' : 'A';
  const [largest] = run === 'B' ? inB : inA;
  const countLines = (parts: readonly TimePart[]): number => new Set(parts.map(({ location }) => location?.line)).size;
  const hasManyLines = !isNamedCode(largest) && Math.max(countLines(inA), countLines(inB)) > 1;
  const hasOtherDetails = hasManyLines && [...inA, ...inB].some(({ detail }) => detail !== largest.detail);
  return { part: { ...largest, ...(hasOtherDetails && { hasOtherDetails }) }, hasManyLines, run, A: totalTime(inA), B: totalTime(inB) };
}

/** The part that has grown most, or with a negative `direction` the one that has shrunk most. Null if none has. */
export function findChangedPart(runs: Readonly<Record<RunName, Run>>, parts: PartsOfRuns, direction: number): ChangedPart | null {
  const { A: ofA, B: ofB } = matchParts(runs, parts);
  const keys = new Set([...ofA.keys(), ...ofB.keys()]);
  const changes = Array.from(keys, (key) => joinParts(ofA.get(key) ?? [], ofB.get(key) ?? []));
  const gainOf = ({ A, B }: ChangedPart): number => (B - A) * Math.sign(direction);
  const [largest] = changes
    .filter((change) => gainOf(change) > 0 && !isOverhead(change.part))
    .sort((one, other) => gainOf(other) - gainOf(one));
  return largest ?? null;
}
