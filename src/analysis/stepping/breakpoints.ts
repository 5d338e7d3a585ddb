// Continue and Reverse Continue: finds the nearest hit of a breakpoint, in any thread.

import type { Spot, ValueIndex } from '../../model/trace/values.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { anyKey, type Place } from '../values/places.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { writersOf } from '../values/writers.ts';
import { type Condition, decide, parseCondition } from './conditions.ts';
import { lossBetween, momentAt } from './moment.ts';
import { compareRows, type Direction, isStop, outermostStop, positionOfThread, rowsBeyond } from './positions.ts';

export interface LineBreakpoint {
  /** As the trace names it. */
  readonly file: string;
  readonly line: number;
  /** Of an inline breakpoint; otherwise 0. */
  readonly column: number;
  /** Empty if it has none. */
  readonly condition: string;
}

export interface Breakpoints {
  readonly lines: readonly LineBreakpoint[];
  readonly places: readonly Place[];
}

export interface Hit {
  readonly row: ValueIndex;
  /** `end`: no breakpoint was hit up to the start or the end of the recording. */
  readonly kind: 'line' | 'place' | 'end';
  /** The number of hits on the way whose condition the records don't decide. */
  readonly undecided: number;
  /** Whether a hit on the way may have no record. */
  readonly mayHaveMissed: boolean;
}

/** By file: positions in `RecordedValues.spots`. */
export const spotsByFile: (log: ValueLog) => ReadonlyMap<string, readonly number[]> = oncePerTrace(({ recorded: { spots } }: ValueLog) =>
  Map.groupBy(spots.keys(), (position) => spots[position].file),
);

/**
 * The spots with records at which a breakpoint stops: in each function the first statement of the line. On the head of a function or
 * within a statement, it moves to the start of the statement. An inline breakpoint stops only at the last statement that starts up to its
 * column, if there is one.
 */
export function spotsOfBreakpoint(log: ValueLog, { file, line, column }: LineBreakpoint): readonly number[] {
  const [{ spots }, inFile] = [log.recorded, spotsByFile(log).get(file) ?? []];
  const onLine = inFile.map((position) => spots[position]).filter((spot) => spot.line === line);
  const direct = onLine.filter(
    (spot) => spot.role === 'pass' || spot === spot.siblings.find((each) => isStatement(each) && each.line === line),
  );
  const inline = onLine.filter((spot) => isStatement(spot) && spot.column <= column).sort((a, b) => b.column - a.column)[0];
  const chosen = new Set(inline ? [inline] : direct.length > 0 ? direct : onLine.map(nearestStop));
  return inFile.filter((position) => chosen.has(spots[position]) && log.rowsOfSpot(position).some((row) => log.isStep(row)));
}

function isStatement({ role }: Spot): boolean {
  return role === 'statement';
}

function nearestStop(spot: Spot): Spot | undefined {
  const { role, siblings, index } = spot;
  if (role === 'exit') return spot;
  const startsBlock = role === 'enter' || role === 'parameter' || role === 'caught';
  return startsBlock ? siblings.slice(index).find(isStatement) : siblings.slice(0, index).findLast(isStatement);
}

/** O(hits on the way) with conditions, otherwise O(log values) for each breakpoint. */
export function runToBreakpoint(log: ValueLog, from: ValueIndex, direction: Direction, { lines, places }: Breakpoints): Hit {
  let best: Pick<Hit, 'row' | 'kind'> | undefined;
  const undecided: ValueIndex[] = [];
  const isNearer = (row: ValueIndex): boolean => best === undefined || direction * compareRows(log, row, best.row) < 0;
  const search = (rows: ArrayLike<ValueIndex>, kind: Hit['kind'], condition?: Condition): void => {
    for (const row of rowsBeyond(log, rows, from, direction)) {
      if (!isNearer(row)) return;
      const holds = kind === 'place' || (isStop(log, row) && (condition === undefined || decide(momentAt(log, row), row, condition)));
      if (holds === null) undecided.push(row);
      else if (holds) best = { row, kind };
    }
  };
  for (const place of places) for (const key of [place.key, anyKey]) search(writesOf(log, { ...place, key }), 'place');
  // Those without a condition come first, and shorten the search of the others.
  for (const line of lines.toSorted((a, b) => a.condition.length - b.condition.length)) {
    const condition = line.condition === '' ? undefined : parseCondition(line.condition);
    if (condition !== null) for (const spot of spotsOfBreakpoint(log, line)) search(log.rowsOfSpot(spot), 'line', condition);
  }
  const { row, kind } = best ?? { row: outermostStop(log, direction), kind: 'end' };
  const way = direction > 0 ? ([from, row] as const) : ([row, from] as const);
  const mayHaveMissed = places.some((place) => missesWrite(log, place, way)) || lines.some((line) => missesLine(log, line, way));
  return { row, kind, undecided: undecided.filter(isNearer).length, mayHaveMissed };
}

function writesOf(log: ValueLog, place: Place): readonly ValueIndex[] {
  const changes = writersOf(log).changesAt(place);
  return changes.map(({ row }) => row);
}

type Way = readonly [from: ValueIndex, to: ValueIndex];

function missesWrite(log: ValueLog, place: Place, way: Way): boolean {
  const thread = log.threadOf(log.rowsOfObject(place.owner)[0] ?? writersOf(log).changesAt(place)[0]?.row ?? way[0]);
  const [from, to] = way.map((row) => positionOfThread(log, thread, row));
  return lossBetween(log, place, from, to) !== null;
}

/** Whether the line's function, or a loop that starts before the line, has run without records. */
function missesLine(log: ValueLog, breakpoint: LineBreakpoint, [from, to]: Way): boolean {
  const [{ spots }, { timeNs }] = [log.recorded, log.rows];
  const isMissed = (row: ValueIndex): boolean => !log.isStep(row) && compareRows(log, from, row) < 0 && compareRows(log, row, to) < 0;
  return spotsOfBreakpoint(log, breakpoint).some((own) => {
    const { gaps } = log.trace.threads[log.threadOf(log.rowsOfSpot(own)[0])];
    const isAround = ({ siblings, role, index, column }: Spot): boolean =>
      siblings === spots[own].siblings &&
      (role === 'enter' || (role === 'pass' && index <= spots[own].index && column < spots[own].column));
    const starts = spotsByFile(log)
      .get(breakpoint.file)!
      .filter((each) => each === own || isAround(spots[each]));
    return (
      gaps.some((gap) => gap.fromNs < timeNs.at(to) && gap.toNs > timeNs.at(from)) ||
      starts.some((each) => log.rowsOfSpot(each).some(isMissed))
    );
  });
}
