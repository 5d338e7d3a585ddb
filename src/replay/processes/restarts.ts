// Finds the threads that are the same node before and after a restart.

import { entryOf } from '../../model/entryOf.ts';
import type { ThreadNode } from '../../model/trace/nodes.ts';
import type { KnownThread } from './processes.ts';

const fileName = /\.[cm]?[jt]sx?$/;

/** By thread; undefined if there is nothing to say. `ends`: NaN for a thread that may still run. O(threads log threads). */
export function describeNodes(threads: readonly KnownThread[], ends: readonly number[]): readonly (ThreadNode | undefined)[] {
  const predecessors = threads.map(() => -1);
  const isContinued = new Set<number>();
  const byKey = new Map<string, number[]>();
  for (const thread of [...threads.keys()].sort((a, b) => threads[a].header.startNs - threads[b].header.startNs)) {
    const keys = keysOf(threads[thread]);
    const isVacant = (other: number): boolean => !isContinued.has(other) && ends[other] <= threads[thread].header.startNs;
    // Of several nodes with one name, it is unknown which one has come back.
    const [found] = keys.map((key) => byKey.get(key)?.slice(-100).filter(isVacant) ?? []).find(({ length }) => length === 1) ?? [];
    if (found !== undefined) isContinued.add(found);
    predecessors[thread] = found ?? -1;
    for (const key of keys) entryOf(byKey, key, () => []).push(thread);
  }
  return threads.map(({ replay }, thread) => {
    const { name, title, addresses, annotations } = replay.node;
    const isEmpty = name + title === '' && addresses.length + annotations.length === 0 && predecessors[thread] < 0;
    return isEmpty ? undefined : { name, title, addresses, predecessor: predecessors[thread], annotations };
  });
}

/** What identifies the node of a thread, the most reliable first. A file does not: it also runs for each job, or for each test. */
function keysOf({ replay, header }: KnownThread): readonly string[] {
  const { name, title, addresses } = replay.node;
  if (name !== '') return [`declared ${name}`];
  if (replay.activities.testCount > 0) return [];
  const given = header.threadId === 0 ? title : fileName.test(header.name) ? '' : header.name;
  return [...addresses.map((address) => `address ${header.name} ${address}`), ...(given === '' ? [] : [`name ${given}`])];
}

/** One sentence for all threads; none if all annotations were valid. */
export function describeMalformed(threads: readonly KnownThread[]): readonly string[] {
  const all = threads.map(({ replay }) => replay.node.malformed).filter(({ count }) => count > 0);
  const count = all.reduce((sum, each) => sum + each.count, 0);
  if (count === 0) return [];
  return [`${count === 1 ? '1 annotation was' : `${count} annotations were`} malformed and ignored: ${all[0].problem}.`];
}
