// The recorded reads and writes of state that several calls share: in variables, behind a pair of functions, and in shared memory.

import { entryOf } from '../../model/entryOf.ts';
import { type AccessKind, accessKinds } from '../../model/kinds/accessKinds.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isInPackage } from '../../model/userCode.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import { findDataRaces } from '../memory/dataRaces.ts';
import { isWrite } from '../memory/findConflicts.ts';
import { observationsOf } from '../observations.ts';
import { conflictsOf } from '../races/accessPairs.ts';
import { isFirstValue, type Place, placeAt } from '../values/places.ts';
import { type ValueLog, valueLogOf } from '../values/valueLog.ts';
import { writersOf } from '../values/writers.ts';

interface SharedAccess {
  readonly kind: 'read' | 'write';
  /** Such as `balance`, or `balance: 30` if its value is known. */
  readonly text: string;
  /** −1 if unknown. */
  readonly task: TaskIndex;
  readonly atNs: Nanoseconds;
  readonly location: SourceLocation | null;
  /** Set if another access has come between this one and its partner, or has no order with it. */
  readonly isMarked: boolean;
}

/** Of values, and of pairs of accesses. Reading more would delay a picture. A finding and an answer of `why` bring their own accesses. */
const maxRead = 200_000;

/** Which access of a recorded pair writes. */
const pairs: Readonly<Record<AccessKind, { readonly first: 'read' | 'write' | null; readonly second: 'read' | 'write' }>> = {
  update: { first: 'read', second: 'write' },
  storeUpdate: { first: 'read', second: 'write' },
  act: { first: 'read', second: 'write' },
  clear: { first: 'read', second: 'write' },
  use: { first: 'write', second: 'read' },
  assign: { first: null, second: 'write' },
  append: { first: null, second: 'write' },
  lend: { first: null, second: 'write' },
  response: { first: null, second: 'write' },
  message: { first: null, second: 'write' },
};

export function sharedAccessesOf(trace: Trace): readonly SharedAccess[] {
  const log = (trace.values?.rows.count ?? 0) <= maxRead ? valueLogOf(trace) : null;
  const withValues = log === null ? [] : valueAccesses(log);
  const probed = observationsOf(trace, 'secondAccess').length <= maxRead ? [...probedAccesses(trace)] : [];
  return [...(withValues.length > 0 ? mergeAccesses(trace, probed, withValues) : probed), ...memoryAccesses(trace)];
}

/**
 * Only the probes know of a race, and of some reads, such as that of a pattern. A value has a time of its own, so it is found by its
 * block and its line.
 */
function mergeAccesses(trace: Trace, probed: readonly SharedAccess[], withValues: readonly SharedAccess[]): readonly SharedAccess[] {
  const own = probed.filter(({ task }) => task >= 0);
  const tasks = new Set(own.map(({ task }) => task));
  const keyOf = ({ task, atNs, location, kind }: SharedAccess): string =>
    tasks.has(task) ? `${task} ${pointOfTask(trace, task, atNs)?.block} ${location?.line} ${kind}` : '';
  const racing = new Set(own.filter(({ isMarked }) => isMarked).map(keyOf));
  const known = new Set(withValues.map(keyOf));
  const marked = withValues.map((access) => (racing.has(keyOf(access)) ? { ...access, isMarked: true } : access));
  return [...marked, ...own.filter((access) => !known.has(keyOf(access)))];
}

function* probedAccesses(trace: Trace): Generator<SharedAccess> {
  const conflicts = conflictsOf(trace, ...accessKinds);
  const otherTasks = new Map(Array.from(conflicts, ({ second, other }) => [`${second.task} ${second.timeNs}`, other.task]));
  for (const row of observationsOf(trace, 'secondAccess')) {
    const otherTask = otherTasks.get(`${row.task} ${row.timeNs}`) ?? -1;
    const { first, second } = pairs[row.access];
    const isMarked = row.otherNs !== 0;
    const accesses = [
      { kind: first, task: otherTask, source: row.otherFirstSource, atNs: row.otherFirstNs },
      { kind: first, task: row.task, source: row.firstSource, atNs: row.firstNs },
      { kind: 'write', task: otherTask, source: row.otherSource, atNs: row.otherNs },
      { kind: second, task: row.task, source: row.source, atNs: row.timeNs },
    ] as const;
    for (const { kind, task, source, atNs } of accesses) {
      if (kind === null || atNs <= 0) continue;
      // All sites of a store are named after the function that reads it, which would mislead at a write.
      const text = row.access === 'storeUpdate' ? '' : nameOfSource(trace, source);
      yield { kind, text, task, atNs, location: sourceLocation(trace, source), isMarked };
    }
  }
}

function memoryAccesses(trace: Trace): readonly SharedAccess[] {
  const racing = findDataRaces(trace).flatMap(({ first, second }) => [first.step, second.step]);
  return racing.map((each) => ({
    kind: isWrite(each) ? 'write' : 'read',
    text: nameOfSource(trace, each.source),
    task: each.task,
    atNs: trace.events.timeNs.at(each.event),
    location: sourceLocation(trace, each.source),
    isMarked: true,
  }));
}

/** Those of the places that one call changes after their creation, and that another call uses. */
function valueAccesses(log: ValueLog): readonly SharedAccess[] {
  const byPlace = new Map<string, Map<ValueIndex, SharedAccess>>();
  const idOf = ({ owner, key }: Place): string => `${owner} ${key}`;
  const firstValues = new Set<ValueIndex>();
  for (let owner = 1; owner < log.recorded.ownerCount; owner++)
    for (const change of writersOf(log).changesOf(owner)) {
      if (isFirstValue(log, change)) firstValues.add(change.row);
      else
        entryOf(byPlace, idOf({ owner, key: change.key }), () => new Map()).set(
          change.row,
          valueAccess(log, change.row, change.value, 'write'),
        );
    }
  for (let row = 0; row < log.rows.count; row++) {
    const place = firstValues.has(row) ? null : placeAt(log, row);
    const accesses = place && byPlace.get(idOf(place));
    if (accesses && !accesses.has(row)) accesses.set(row, valueAccess(log, row, row, 'read'));
  }
  const shared = [...byPlace.values()].filter((accesses) => new Set(Array.from(accesses.values(), ({ task }) => task)).size > 1);
  const inOrder = shared.flatMap((accesses) => [...accesses]).sort(([a], [b]) => a - b);
  return inOrder.map(([, access]) => access).filter(({ location }) => !isInPackage(location!.file, log.trace.header.includedPaths));
}

function valueAccess(log: ValueLog, row: ValueIndex, value: ValueIndex, kind: SharedAccess['kind']): SharedAccess {
  const spot = log.spotOf(row);
  // The change by a method, such as `set`, is recorded at its argument.
  const { name } = spot.method !== '' && spot.receiver > 0 ? spot.siblings[spot.receiver] : spot;
  const text = value >= 0 && log.hasValue(value) ? `${name}: ${log.previewOf(value)}` : name;
  return { kind, text, task: log.rows.task[row], atNs: log.rows.timeNs.at(row), location: log.locationOf(row), isMarked: false };
}
