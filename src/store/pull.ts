// Fetches the runs that belong to a trace id or a time from a store.

import { existsSync } from 'node:fs';
import { describeSystemError } from '../host/errors.ts';
import type { RecordedRun } from '../model/stored/recordedRun.ts';
import { maxLoadedRecords } from '../model/trace/excerpt.ts';
import { decodeBundle, maxBundleBytes } from './bundles.ts';
import { type FoundBundle, findBundles, type PullListener, type PullQuery, warnLeftOut } from './findBundles.ts';
import { joinBundles } from './joinBundles.ts';
import { keyPart, sectionsKey } from './keys.ts';
import type { ObjectStore } from './objectStore.ts';
import { openStore } from './openStore.ts';

/** Errors are results, because classes are not shared between bundles. `problem`: one line. */
type Pulled = { readonly runs: readonly RecordedRun[] } | { readonly problem: string };

/** No runs if nothing matches. Never rejects. */
export async function pull(location: string, query: PullQuery, listener: PullListener): Promise<Pulled> {
  if (!location.startsWith('s3://') && !existsSync(location)) return { problem: 'expected the folder of a store, found nothing' };
  const store = openStore(location);
  try {
    return await pullFrom(store, query, listener);
  } catch (error) {
    return { problem: `cannot be read: ${describeSystemError(error)}` };
  } finally {
    store.close();
  }
}

async function pullFrom(store: ObjectStore, query: PullQuery, outer: PullListener): Promise<Pulled> {
  // Whoever gets the trace has not seen the warnings.
  const problems: { readonly text: string; readonly machine: string | undefined }[] = [];
  const listener: PullListener = {
    onProgress: (...progress) => outer.onProgress(...progress),
    onWarning(text, machine) {
      problems.push({ text, machine });
      outer.onWarning(text);
    },
  };
  const found = await findBundles(store, query, listener);
  const records = found.reduce((sum, { index }) => sum + index.records, 0);
  if (records > maxLoadedRecords && found.length > 1)
    return {
      problem: `expected at most ${maxLoadedRecords} records, found ${records}; choose machines with --machine, or a shorter time with --for`,
    };
  const runs: RecordedRun[] = [];
  let done = 0;
  for (const own of Map.groupBy(found, ({ runId }) => runId).values()) {
    const { machine, index } = own.sort((a, b) => a.toMs - b.toMs).at(-1)!;
    if (index.lost > 0) listener.onWarning(`${machine} has lost ${index.lost} of its earlier uploads`, machine);
    const bundles = await Promise.all(
      own.map((bundle) => download(store, bundle, listener).finally(() => listener.onProgress('downloading', ++done, found.length))),
    );
    if (bundles.flat().length > 0) runs.push(joinBundles(bundles.flat()));
  }
  if (runs.length === 0 && found.length > 0) return { problem: 'none of the matching uploads can be read' };
  const machines = runs.map(({ manifest }) => keyPart(manifest.machine.hostname));
  const byRun = Map.groupBy(problems.slice(0, maxStoredProblems), ({ machine = '' }) => Math.max(0, machines.indexOf(machine)));
  const describe = ({ text, machine }: (typeof problems)[number]): string =>
    machine === undefined || machines.includes(machine) ? text : `the machine ${machine} is missing from this trace: ${text}`;
  return { runs: runs.map((run, at) => withProblems(run, byRun.get(at)?.map(describe) ?? [])) };
}

const maxStoredProblems = 50;

function withProblems(run: RecordedRun, pullProblems: readonly string[]): RecordedRun {
  return {
    manifest: { ...run.manifest, pullProblems },
    threads: run.threads,
    get damage() {
      return run.damage;
    },
  };
}

/** Empty if the bundle can't be read, as when it is damaged or has expired before its index. */
async function download(store: ObjectStore, bundle: FoundBundle, listener: PullListener): Promise<readonly RecordedRun[]> {
  const key = sectionsKey(bundle);
  try {
    return [decodeBundle(await store.get(key, maxBundleBytes))];
  } catch (error) {
    warnLeftOut(listener, key, bundle, error);
    return [];
  }
}
