// Says what can still end a wait, from the last heap snapshot of its process.
//
// A holder is what retains a pending promise or an uncalled callback: a timer, a listener, or a variable or object with a path of fields.

import type { Observation } from '../../model/facts/observations.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { PendingPromiseIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { findPendingPromise } from '../../model/trace/pendingPromise.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { packageOfWait } from '../beneath/workBeneath.ts';
import { type Finding, relatedAt } from '../findings/finding.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isStillRunning } from '../traceEnd.ts';
import { placeOf } from '../waitGraph/describeWaits.ts';
import { reachable } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';

type Holder = Observation<'holder'>;
/** The fields that the holders of promises and of callbacks share. */
type AnyHolder = Omit<Holder, 'kind' | 'promise'>;

export interface HeldBy extends Pick<Finding, 'message' | 'related'> {
  readonly hasOnlyTimer: boolean;
  readonly isAbandoned?: true;
}

interface Snapshot {
  readonly timeNs: number;
  /** Has each pending promise that the snapshot covers. One that is no longer in memory has no holder. */
  readonly holders: ReadonlyMap<PendingPromiseIndex, readonly Holder[]>;
}

const snapshotsOf = oncePerTrace((trace): ReadonlyMap<ThreadIndex, Snapshot> => {
  const snapshots = new Map<ThreadIndex, Snapshot>();
  for (const [thread, rows] of byThread(trace, observationsOf(trace, 'heapSnapshot', 'holder'))) {
    const start = rows.findLastIndex((row) => row.kind === 'heapSnapshot' && row.outcome === 'taken');
    const [snapshot, ...rest] = rows.slice(start);
    if (start < 0 || snapshot.kind !== 'heapSnapshot') continue;
    const holders = new Map<PendingPromiseIndex, Holder[]>();
    // A process that is killed while it records the holders has only some of them.
    const own = rest.filter((row) => row.kind === 'holder');
    const lastKnown = own.length < snapshot.holders ? (own.at(-1)?.promise ?? 0) : snapshot.lastPromise;
    trace.pendingPromises.rowsById.get(thread)?.forEach((row, id) => void (row >= 0 && id <= lastKnown && holders.set(row, [])));
    for (const row of own) holders.get(findPendingPromise(trace.pendingPromises, thread, row.promise))?.push(row);
    snapshots.set(thread, { timeNs: snapshot.timeNs, holders });
  }
  return snapshots;
});

/** Lists at most two holders, so that the message stays one sentence. */
const maxHolders = 2;

/** Says in one sentence what can settle the promise of a wait. Returns null unless a snapshot during the wait shows that. */
export function describeHolders(trace: Trace, wait: WaitIndex): HeldBy | null {
  const { waits, tasks } = trace;
  const snapshot = snapshotsOf(trace).get(tasks.thread[waits.task[wait]]);
  if (snapshot === undefined || waits.startNs.at(wait) > snapshot.timeNs || !Number.isNaN(waits.endNs.at(wait))) return null;
  const graph = waitGraphOf(trace);
  const start = graph.ofTask(waits.task[wait]);
  if (start < 0) return null;
  const promisesOf = (node: number): readonly number[] => graph.needs.of(node).filter((need) => graph.promiseOf(need) >= 0);
  const needed = Array.from(reachable([start], promisesOf, new Set())).filter((node) => node !== start);
  const known = needed.filter((node) => promisesOf(node).length === 0).map((node) => snapshot.holders.get(graph.promiseOf(node)));
  if (known.length === 0 || known.some((own) => own === undefined || own[0]?.holder === 'unknown')) return null;
  const called = packageOfWait(trace, wait);
  const withoutPrivateFields = (row: Holder): Holder =>
    called !== '' && row.holder === 'object' && /^[#_]/.test(row.fields)
      ? { ...row, fields: '', packageName: row.packageName || called }
      : row;
  const holders = known.flatMap((own) => own!.map(withoutPrivateFields)).filter(({ holder }) => holder !== 'nothing');
  if (holders.length === 0)
    return { message: translatableText('Nothing can settle its promise any more.'), related: [], hasOnlyTimer: false, isAbandoned: true };
  const distinct = [...new Map(holders.map((each) => [JSON.stringify(describe(trace, each)), each])).values()]
    .filter((each) => describe(trace, each) !== null)
    .slice(0, maxHolders);
  const [first, second] = distinct.map((each) => describe(trace, each)!);
  if (first === undefined) return null;
  const either = second === undefined ? first : translatableText('{0}, or {1}', first, second);
  return {
    message: trace.threads[tasks.thread[waits.task[wait]]].isFinished
      ? translatableText('Its promise could have been settled through: {0}.', either)
      : translatableText('Its promise can still be settled through: {0}.', either),
    related: distinct.flatMap(({ source, variable }) => relatedAt(trace, source, translatableText('{0} is declared here', variable))),
    hasOnlyTimer: distinct.every(({ holder }) => holder === 'timer'),
  };
}

/**
 * Names the holders of a callback that was never called. Returns null if they are unknown, as when more callbacks of the site are in
 * memory than were never called: a holder may then belong to another callback.
 */
export function describeCallbackHolders(
  trace: Trace,
  { source, task, count, timeNs }: Observation<'callbackUncalled'>,
): TranslatableText | null {
  const { thread } = trace.tasks;
  const rows = observationsOf(trace, 'callbackHolder').filter(
    (row) => row.passedAt === source && thread[row.task] === thread[task] && row.timeNs >= timeNs,
  );
  const texts = rows.length > count ? [] : rows.flatMap((row) => describe(trace, row) ?? []);
  const [first = null, second] = new Map(texts.map((text) => [JSON.stringify(text), text])).values();
  return first && second ? translatableText('{0}, or {1}', first, second) : first;
}

/** Names a holder, as in `a listener for "end" on socket (main.ts:3)`. Returns null if nothing on its path has a name. */
function describe(trace: Trace, row: AnyHolder): TranslatableText | null {
  if (row.holder === 'timer') return translatableText('a timer');
  if (row.holder === 'listener') return describeListener(trace, row);
  const reference = describeReference(trace, row);
  if (reference !== '') return translatableText('{0}', reference);
  return row.packageName === '' ? null : translatableText('the package {0}', row.packageName);
}

function describeListener(trace: Trace, row: AnyHolder): TranslatableText {
  const listener = row.event === '' ? translatableText('a listener') : translatableText('a listener for "{0}"', row.event);
  // An emitter is named by its whole path, even inside a package.
  const emitter = describeReference(trace, { ...row, packageName: '' });
  return emitter === '' ? listener : translatableText('{0} on {1}', listener, emitter);
}

/** Adds the package and the source location to the name, as in `pool.waiting (main.ts:3)`. Empty if there is no name. */
function describeReference(trace: Trace, row: AnyHolder): TextValue {
  const name = nameReference(row);
  const location = row.source === 0 ? '' : placeOf(trace, row.source);
  const remarks = [row.packageName, location].filter(Boolean).join(', ');
  return name === '' || remarks === '' ? name : translatableText('{0} ({1})', name, remarks);
}

/** Returns `pool`, `pool.waiting` or `the field waiting of an instance of Pool`. Empty if neither the variable nor the class is known. */
function nameReference({ variable, className, fields, packageName }: AnyHolder): TextValue {
  if (variable === '' && className === '') return '';
  const object = variable === '' ? translatableText('an instance of {0}', className) : variable;
  const isInPackage = packageName !== '';
  // The private fields inside of a package say little to its user.
  const path = isInPackage ? fields.split(/\.[#_]/, 1)[0] : fields;
  if (path === '') return object;
  if (variable === '' || isInPackage) return translatableText('the field {0} of {1}', path, object);
  return path.startsWith('[') ? variable + path : `${variable}.${path}`;
}

/** Why the holders of some process are unknown, one sentence each. */
export function describeMissingSnapshots(trace: Trace): readonly TranslatableText[] {
  return [...byThread(trace, observationsOf(trace, 'heapSnapshot', 'stopSignalled'))].flatMap(([thread, rows]) => {
    const last = rows.at(-1)!;
    if (last.kind === 'stopSignalled' ? isStillRunning(trace, thread) : last.outcome === 'taken') return [];
    // A process that was killed during its snapshot has no record of it.
    if (last.kind === 'stopSignalled' || last.outcome === 'failed')
      return [translatableText('The heap snapshot failed, so it is unknown what retains the pending promises.')];
    if (last.lackingBytes > 0)
      return [
        translatableText('It is unknown what retains the pending promises, because a heap snapshot needs {0} more memory than is free.', {
          bytes: last.lackingBytes,
        }),
      ];
    return [
      translatableText(
        'The heap ({0}) is too large for an automatic snapshot. Check the program while it runs to see what retains these promises.',
        {
          bytes: last.heapBytes,
        },
      ),
    ];
  });
}
