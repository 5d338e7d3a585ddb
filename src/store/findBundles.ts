// Chooses the bundles of a store that belong to a trace id or a time, and those of their peers.

import { describeSystemError } from '../host/errors.ts';
import { maxLoadedRecords } from '../model/trace/excerpt.ts';
import { type BundleIndex, decodeIndex, maxIndexBytes } from './indexFile.ts';
import { type BundleName, folders, keyPart, minuteOf, parseIndexKey } from './keys.ts';
import type { ObjectStore } from './objectStore.ts';
import { maxSkewMs } from './peerRequests.ts';
import { haveTalked } from './scanRun.ts';

export interface PullQuery {
  readonly traceId?: string | undefined;
  /** In milliseconds since 1970. */
  readonly range?: Pick<BundleName, 'fromMs' | 'toMs'> | undefined;
  /** Empty for all. Their peers are added in any case. */
  readonly machines: readonly string[];
}

export interface PullListener {
  onProgress(step: 'searching' | 'downloading', done: number, total: number): void;
  /** `text`: one line about something that the result lacks. `machine`: as in keys, if it is about one. */
  onWarning(text: string, machine?: string): void;
}

export interface FoundBundle extends BundleName {
  readonly index: BundleIndex;
}

/** A key has the minute in which its bundle ends. One that is longer than this may not be found by its start. */
const maxBundleMs = 60 * 60_000;
const readsAtOnce = 16;
const maxNamed = 20;

/** Those that the query names come first. They may have more records than a trace can; peers are added only up to that limit. */
export async function findBundles(store: ObjectStore, query: PullQuery, listener: PullListener): Promise<readonly FoundBundle[]> {
  const listed = await listBundles(store, query.range);
  const failures: unknown[] = [];
  const read = createReader(store, listed.size, listener, failures);
  const machines = query.machines.map(keyPart);
  const inRange = [...listed].filter(([, name]) => query.range === undefined || overlap(name, query.range));
  const present = new Set(inRange.map(([, { machine }]) => machine));
  const absent = machines.filter((machine) => !present.has(machine));
  if (absent.length > 0 && present.size > 0) listener.onWarning(`found no upload of ${listOf(absent)}, only of ${listOf([...present])}`);
  const candidates = inRange.filter(([, name]) => machines.length === 0 || machines.includes(name.machine));
  const found = query.traceId === undefined ? await read(candidates) : await findTraceId(candidates, query.traceId, read);
  // An index that the store has, but did not deliver, may be the one that matches.
  if (found.length === 0 && failures.length > 0) throw failures[0];
  if (found.length === 0) return [];
  const range = query.range ?? { fromMs: Math.min(...found.map(({ fromMs }) => fromMs)), toMs: Math.max(...found.map(({ toMs }) => toMs)) };
  // A bundle that answers a request is a peer, whatever the clock of its machine says.
  const slackMs = found.some(({ index }) => index.requests.size > 0) ? maxSkewMs : 0;
  const near = await read([...listed].filter(([, name]) => overlap(name, range, slackMs)));
  return withPeers(found, near, range, listener);
}

/** `key`: of the index or the sections of the bundle. */
export function warnLeftOut(listener: PullListener, key: string, { machine, fromMs, toMs }: BundleName, error: unknown): void {
  const [from, to] = [fromMs, toMs].map((ms) => new Date(ms).toISOString());
  listener.onWarning(`${key} is left out, with the records from ${from} to ${to}: ${describeSystemError(error)}`, machine);
}

function listOf(machines: readonly string[]): string {
  return machines.slice(0, maxNamed).join(', ') + (machines.length > maxNamed ? ', …' : '');
}

function overlap(a: NonNullable<PullQuery['range']>, b: NonNullable<PullQuery['range']>, slackMs = 0): boolean {
  return a.fromMs <= b.toMs + slackMs && b.fromMs <= a.toMs + slackMs;
}

/** By key, oldest first. */
async function listBundles(store: ObjectStore, range: PullQuery['range']): Promise<ReadonlyMap<string, BundleName>> {
  const listed = new Map<string, BundleName>();
  const end = range && folders.index + minuteOf(range.toMs + maxBundleMs);
  for await (const key of store.list(folders.index, range ? folders.index + minuteOf(range.fromMs - maxSkewMs) : '')) {
    if (end !== undefined && key > end) break;
    const name = parseIndexKey(key);
    if (name !== null) listed.set(key, name);
  }
  return listed;
}

type Listed = readonly (readonly [key: string, name: BundleName])[];
type Read = (listed: Listed) => Promise<readonly FoundBundle[]>;

/** Reads each index once, and skips one that it can't read. `failures`: gets the errors of the store, except for expired objects. */
function createReader(store: ObjectStore, total: number, listener: PullListener, failures: unknown[]): Read {
  const known = new Map<string, FoundBundle | null>();
  const readOne = async ([key, name]: Listed[number]): Promise<void> => {
    const skip = (error: unknown): void => warnLeftOut(listener, key, name, error);
    const bytes = await store.get(key, maxIndexBytes).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT' && error.name !== 'NoSuchKey') failures.push(error);
      skip(error);
    });
    const index = bytes && (await decodeIndex(bytes).catch(() => skip('expected an index in Parquet, found something else')));
    known.set(key, index ? { ...name, index } : null);
  };
  return async (listed) => {
    const missing = listed.filter(([key]) => !known.has(key));
    for (let at = 0; at < missing.length; at += readsAtOnce) {
      const earlier = failures.length;
      await Promise.all(missing.slice(at, at + readsAtOnce).map(readOne));
      // A store that delivers nothing is not asked for its whole index.
      if (failures.length - earlier === readsAtOnce) throw failures.at(-1);
      listener.onProgress('searching', known.size, total);
    }
    return listed.flatMap(([key]) => known.get(key) ?? []);
  };
}

/** Newest first, until the bundles are much older than one that has the id. */
async function findTraceId(candidates: Listed, traceId: string, read: Read): Promise<readonly FoundBundle[]> {
  const found: FoundBundle[] = [];
  for (let end = candidates.length; end > 0; end -= readsAtOnce) {
    if (candidates[end - 1]![1].toMs < (found[0]?.fromMs ?? 0) - maxSkewMs) break;
    const bundles = await read(candidates.slice(Math.max(0, end - readsAtOnce), end));
    found.unshift(...bundles.filter(({ index }) => index.traceIds.has(traceId)));
  }
  return found;
}

/** Breadth first, so that the nearest peers are kept. */
function withPeers(
  first: readonly FoundBundle[],
  near: readonly FoundBundle[],
  range: NonNullable<PullQuery['range']>,
  listener: PullListener,
): readonly FoundBundle[] {
  const chosen = new Set(first);
  const leftOut = new Set<string>();
  let records = first.reduce((sum, { index }) => sum + index.records, 0);
  for (const own of chosen)
    for (const other of near) {
      if (chosen.has(other)) continue;
      const isAsked = [...own.index.requests].some((key) => other.index.requests.has(key));
      if (!isAsked && !(overlap(other, range) && haveTalked(own.index, other.index))) continue;
      if (records + other.index.records > maxLoadedRecords) leftOut.add(other.machine);
      else {
        chosen.add(other);
        records += other.index.records;
      }
    }
  if (leftOut.size > 0)
    listener.onWarning(
      `one trace can have at most ${maxLoadedRecords} records, so the records of these peers are left out: ${listOf([...leftOut])}`,
    );
  return [...chosen];
}
