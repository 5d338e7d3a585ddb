// Says what can still end a wait, from the last heap snapshot of its process.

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

/** Each is a part of a sentence. */
const maxHolders = 2;

/** One sentence; null if no snapshot was taken during the wait, or it does not tell. */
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

/** Null if unknown. If more callbacks of the site are in memory than were never called, a holder may be that of another one. */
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

/** Null if the way to the promise has no name. */
function describe(
  trace: Trace,
  { holder, variable, className, fields, event, packageName, source }: Omit<Holder, 'kind' | 'promise'>,
): TranslatableText | null {
  if (holder === 'timer') return translatableText('a timer');
  // The private fields inside of a package say little to its user.
  const path = packageName === '' || holder === 'listener' ? fields : fields.split(/\.[#_]/, 1)[0];
  const object = variable === '' ? className && translatableText('an instance of {0}', className) : variable;
  const isDirect = variable !== '' && (packageName === '' || holder === 'listener');
  const direct = path.startsWith('[') ? variable + path : `${variable}.${path}`;
  const subject: TextValue =
    path === '' || object === '' ? object : isDirect ? direct : translatableText('the field {0} of {1}', path, object);
  const remarks = [holder === 'listener' ? '' : packageName, source === 0 ? '' : placeOf(trace, source)].filter(Boolean).join(', ');
  const named = subject === '' || remarks === '' ? subject : translatableText('{0} ({1})', subject, remarks);
  if (holder !== 'listener')
    return named === '' ? (packageName === '' ? null : translatableText('the package {0}', packageName)) : translatableText('{0}', named);
  const listener = event === '' ? translatableText('a listener') : translatableText('a listener for "{0}"', event);
  return named === '' ? listener : translatableText('{0} on {1}', listener, named);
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
