// Finds the changes of rows, keys, files, streams and fields that no cause orders with a use by the failing call, or with each other.
//
//     failing call    ── read ─────────────── write ── fails
//     other calls   write ──────── write                          the last change before each use, and the first after a read
//
// An earlier change is hidden by the nearest one, so the search needs no window of time.

import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { callersOf } from '../databases/races/callers.ts';
import { accessesByCommand } from '../databases/rowAccesses.ts';
import { hasColumn } from '../databases/statements/statement.ts';
import { describeUse, lineOfUse, nounOf } from '../shared/describeUses.ts';
import { areUnordered, findNearestChange, isChange } from '../shared/orderOfUses.ts';
import type { Resource, Use } from '../shared/resource.ts';
import { resourcesOf } from '../shared/resources.ts';
import { disturbsCall } from './disturbedFields.ts';
import { type Fact, factOfUses } from './fact.ts';
import { type Failure, isOwnUse } from './failures.ts';

interface Position {
  readonly resource: Resource;
  readonly at: number;
  readonly use: Use;
}

interface Pair {
  readonly resource: Resource;
  readonly earlier: Use;
  readonly later: Use;
  /** The one of the two that is not the failing call's. */
  readonly other: Use;
  /** Set if `earlier` is of other work. That need not overlap with the call of `later`, but with the failing one, which started then. */
  readonly sinceNs?: number;
}

/** Only the last uses before a failure are compared with their neighbors. */
const maxUses = 1000;
const kindsWithData: ReadonlySet<Resource['kind']> = new Set(['table', 'key', 'file', 'stream', 'field']);

export function findConflictingUses(trace: Trace, failure: Failure, max: number): readonly Fact[] {
  const own = lastUses(trace, (use) => use.startNs <= failure.endNs && isOwnUse(trace, failure, use));
  // A call that was already running can make its change after the failure, as when a test reads too early.
  const isInTime = ({ task, verb, startNs }: Use): boolean =>
    (verb === 'close' ? startNs : trace.tasks.createdNs.at(task)) <= failure.endNs;
  const pairs = own.flatMap(({ resource, at, use }): readonly Pair[] => {
    const before = findNearestChange(trace, resource, at, -1);
    const since = before !== undefined && !isOwnUse(trace, failure, before) && { sinceNs: failure.startNs };
    const isKept = use.verb === 'read' || resource.kind === 'field';
    const after = isKept ? findNearestChange(trace, resource, at, 1) : undefined;
    return [
      ...(after !== undefined && isInTime(after) ? [{ resource, earlier: use, later: after, other: after }] : []),
      ...(before === undefined ? [] : [{ resource, earlier: before, later: use, other: before, ...since }]),
    ];
  });
  return describeFirst(trace, pairs, max);
}

/** For a run in which no call has failed: what concurrent calls have both written or locked. */
export function findConcurrentWrites(trace: Trace, max: number): readonly Fact[] {
  // A lock in a transaction is how calls take turns on purpose.
  const isWrite = (use: Use): boolean => isChange(use) && !(use.verb === 'lock' && use.command!.isInTransaction);
  const pairs = lastUses(trace, isWrite).flatMap(({ resource, at, use }): readonly Pair[] => {
    const before = findNearestChange(trace, resource, at, -1);
    return before === undefined || !isWrite(before) ? [] : [{ resource, earlier: before, later: use, other: use }];
  });
  return describeFirst(trace, pairs, max);
}

/** The latest first. */
function lastUses(trace: Trace, isWanted: (use: Use) => boolean): readonly Position[] {
  const found: Position[] = [];
  for (const resource of resourcesOf(trace)) {
    if (!kindsWithData.has(resource.kind) || resource.uses.length < 2) continue;
    for (const [at, use] of resource.uses.entries()) if (use.task >= 0 && isWanted(use)) found.push({ resource, at, use });
  }
  return found.sort((a, b) => b.use.startNs - a.use.startNs).slice(0, maxUses);
}

/** One fact for each pair of lines. */
function describeFirst(trace: Trace, pairs: readonly Pair[], max: number): readonly Fact[] {
  const facts = new Map<string, Fact>();
  for (const pair of pairs) {
    if (facts.size === max) break;
    const { resource, earlier, later, other, sinceNs } = pair;
    const lines = [earlier, later].map((use) => lineOfUse(trace, use));
    if (lines.includes(null)) continue;
    const key = String(lines.map((line) => `${line!.file}:${line!.line}`).sort());
    if (facts.has(key) || !canDiffer(trace, pair) || !areUnordered(trace, resource, earlier, later, sinceNs)) continue;
    const message = translatableText(
      'Concurrent calls used {0}: {1}, and {2} later {3}.',
      objectOf(trace, pair),
      withCaller(trace, earlier, later),
      { ns: later.startNs - earlier.startNs },
      withCaller(trace, later, earlier),
    );
    facts.set(key, factOfUses(trace, message, other, [earlier, later])!);
  }
  return [...facts.values()];
}

/** False if their order can't matter: a field has only passed a signal, a stream was not closed in between, or two updates agree in all the columns that both set. */
function canDiffer(trace: Trace, pair: Pair): boolean {
  const { resource, earlier, later } = pair;
  if (resource.kind === 'field') return disturbsCall(trace, resource, earlier, later);
  if (resource.kind === 'stream') return earlier.verb === 'close' || (earlier.verb === 'read' && later.verb === 'close');
  return contestedColumns(trace, pair)?.length !== 0;
}

/** Of two updates: the columns that both set, unless to equal values, and those by which the later one selects. Otherwise undefined. */
function contestedColumns(trace: Trace, { earlier, later }: Pair): readonly string[] | undefined {
  const [first, second] = [earlier, later].map(({ command }) => command && accessesByCommand(trace).get(command));
  if (first?.length !== 1 || second?.length !== 1) return undefined;
  const [[before], [after]] = [first, second];
  if (before.statement.verb !== 'update' || after.statement.verb !== 'update') return undefined;
  const isEqual = (column: string): boolean => before.assigned.has(column) && before.assigned.get(column) === after.assigned.get(column);
  const isRelative = (column: string): boolean => before.statement.relative.has(column) && after.statement.relative.has(column);
  const isOverwritten = (column: string): boolean =>
    hasColumn(after.statement.assigned.keys(), column) && !isEqual(column) && !isRelative(column);
  const columns = [...before.statement.assigned.keys()].filter(
    (column) => isOverwritten(column) || hasColumn(after.statement.tested, column),
  );
  // The condition of an upsert, or a subquery, can depend on any column.
  return columns.length === 0 && after.statement.isConditional ? undefined : columns;
}

function objectOf(trace: Trace, pair: Pair): TextValue {
  const columns = pair.resource.kind === 'table' ? contestedColumns(trace, pair) : undefined;
  return columns === undefined ? nounOf(pair.resource) : translatableText('{0} in {1}', columns.join(', '), nounOf(pair.resource));
}

/** Two uses at one line, as in a helper, differ in the lines of their callers. */
function withCaller(trace: Trace, use: Use, rival: Use): TextValue {
  const text = describeUse(trace, use, rival);
  const [own, others] = [use, rival].map((each) => linesOfCallers(trace, each));
  const depth = own.findIndex((line, at) => line !== others[at]);
  return depth > 0 && own[depth] !== '' ? translatableText('{0}, called at {1}', text, own[depth]) : text;
}

function linesOfCallers(trace: Trace, { command, startNs }: Use): readonly string[] {
  const call = command && callsOf(trace).byCommand.get(command);
  return (call === undefined ? [] : callersOf(trace, call, startNs)).map(({ wait }) => {
    const location = sourceLocation(trace, trace.waits.source[wait] ?? 0);
    return location === null ? '' : shortLocation(location);
  });
}
