// What halving the waits or the function at a line would save, as reports show it.

import { functionCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { runLengthOf } from '../../model/trace/runs.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { waitLength } from '../time/selfTime.ts';
import { codeAtLine } from './codeAtLine.ts';
import { threadOfLastRun } from './criticalPath.ts';
import { waiterOf } from './waiters.ts';
import { canPredictQuickly, savingIfHalved, waitsAtLine } from './whatIf.ts';

export interface Prediction {
  readonly place: SourceLocation;
  /** The number of waits at the line; 0 if the function that starts there is halved instead. */
  readonly waits: number;
  readonly savedNs: Nanoseconds;
}

interface PlacedTime {
  readonly location: SourceLocation | null;
  readonly ns: Nanoseconds;
}

/** Predictions are not exact enough to prefer a smaller part for less. */
const minAdvantage = 1.05;
const maxLines = 3;
const minPartOfRun = 1 / 20;

/** For the waits at a line, or the function that starts there, whichever took longer. Null if there is neither, or the saving is unknown. */
export function predictLine(trace: Trace, line: Omit<SourceLocation, 'column'>): Prediction | null {
  const waits = waitsAtLine(trace, line);
  const code = codeAtLine(trace, line);
  if (code.ns <= sumOf(waits, (wait) => waitLength(trace, wait))) return predictWaits(trace, waits);
  const place = sourceLocation(trace, code.source);
  const savedNs = savingIfHalved(trace, code);
  return place === null || savedNs === null ? null : { place, waits: 0, savedNs: Math.round(savedNs) };
}

function predictWaits(trace: Trace, waits: readonly WaitIndex[]): Prediction | null {
  const place = waits.length === 0 ? null : sourceLocation(trace, waiterOf(trace, waits[0]).source);
  const savedNs = place && savingIfHalved(trace, waits);
  // An `await` and the timer that it waits for can be on one line.
  const [{ kind, parent }, tasks] = [trace.tasks, waits.map((wait) => trace.waits.task[wait])];
  const awaiting = new Set(tasks.filter((task) => functionCodes.has(kind[task])));
  const count = tasks.filter((task) => awaiting.has(task) || !awaiting.has(parent[task])).length;
  return place === null || savedNs === null ? null : { place, waits: count, savedNs: Math.round(savedNs) };
}

/** Empty for a large trace. @param waits - the parts of the run's critical path that are waits, the longest first */
export function predictLongestWaits(trace: Trace, waits: readonly PlacedTime[]): readonly Prediction[] {
  if (!canPredictQuickly(trace)) return [];
  const minNs = runLengthOf(trace, threadOfLastRun(trace)) * minPartOfRun;
  const long = waits.filter(({ ns }) => ns >= minNs);
  const lines = new Map(long.flatMap(({ location }) => (location === null ? [] : [[`${location.file}:${location.line}`, location]])));
  return [...lines.values()].slice(0, maxLines).flatMap((line) => predictWaits(trace, waitsAtLine(trace, line)) ?? []);
}

/** By line. Several reports of a trace ask for the same ones. */
const knownSavings = oncePerTrace(() => new Map<string, Nanoseconds | undefined>());

/**
 * The largest part, unless halving a smaller one would clearly gain more, because other work runs beside the largest.
 * @param parts - of the run's critical path, the largest first
 */
export function partWithMostGain<Part extends PlacedTime>(trace: Trace, parts: readonly Part[]): Part | undefined {
  const savingOf = ({ location }: Part): Nanoseconds | undefined => {
    if (location === null) return undefined;
    return entryOf(knownSavings(trace), `${location.file}:${location.line}`, () => predictLine(trace, location)?.savedNs);
  };
  let best = parts.at(0);
  const firstNs = parts.length > 1 && canPredictQuickly(trace) ? savingOf(parts[0]) : undefined;
  if (firstNs === undefined) return best;

  let bestNs = firstNs * minAdvantage;
  for (const part of parts.slice(1)) {
    const savedNs = part.ns / 2 > bestNs ? (savingOf(part) ?? 0) : 0;
    if (savedNs <= bestNs) continue;
    best = part;
    bestNs = savedNs;
  }
  return best;
}
