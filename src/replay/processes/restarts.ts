// Finds the threads that are the same node before and after a restart.

import { entryOf } from '../../model/entryOf.ts';
import type { ThreadNode } from '../../model/trace/nodes.ts';
import type { KnownThread } from './processes.ts';

const fileName = /\.[cm]?[jt]sx?$/;
const maxCandidates = 100;

/** By thread; undefined if there is nothing to say. `ends`: NaN for a thread that may still run. O(threads log threads). */
export function describeNodes(threads: readonly KnownThread[], ends: readonly number[]): readonly (ThreadNode | undefined)[] {
  // A thread that acts for a single node is that node, unless it only reports on a thread of that name.
  const declared = new Set(threads.map(({ replay }) => replay.node.name));
  const names = threads.map(({ replay: { node } }) => node.name || (declared.has(node.soleNode) ? '' : node.soleNode));
  const predecessors = threads.map(() => -1);
  const isContinued = new Set<number>();
  const byKey = new Map<string, number[]>();
  /** Names that two threads had at once, as in a pool. */
  const sharedNames = new Set<string>();
  /** By the id of a simulated node: its latest thread. While the run goes on, the end of a crashed one is not known. */
  const latest = new Map<string, number>();
  for (const thread of [...threads.keys()].sort((a, b) => threads[a].header.startNs - threads[b].header.startNs)) {
    const hasEnded = (other: number): boolean => ends[other] <= threads[thread].header.startNs;
    const { simulated } = threads[thread].replay.node;
    const before = latest.get(simulated);
    if (simulated !== '') latest.set(simulated, thread);
    if (before !== undefined && !threads[before].replay.ended && !isContinued.has(before)) {
      predecessors[thread] = before;
      isContinued.add(before);
    }
    const keys = keysOf(threads[thread], names[thread]);
    for (const { kind, key } of keys) {
      const earlier = entryOf(byKey, key, () => []);
      if (kind === 'name' && !earlier.every(hasEnded)) sharedNames.add(key);
      const canContinue = predecessors[thread] < 0 && kind !== 'assigned' && !sharedNames.has(key);
      const vacant = canContinue ? earlier.filter((other) => !isContinued.has(other) && hasEnded(other)) : [];
      // Of several, it is unknown which one has come back. A thread that has only a name, and has finished, was a job.
      if (vacant.length === 1 && (kind !== 'name' || threads[vacant[0]].replay.ended?.exitCode !== 0)) {
        predecessors[thread] = vacant[0];
        isContinued.add(vacant[0]);
      }
      if (earlier.push(thread) > maxCandidates) earlier.shift();
    }
  }
  const ports = choosePorts(threads);
  return threads.map(({ replay }, thread) => {
    const name = names[thread];
    const { title, addresses, simulated, opening, intended, hiddenNames, testFiles } = replay.node;
    // Replay goes on after a snapshot.
    const annotations = replay.node.annotations.slice();
    const { instances, deliveries, held } = replay.node.inner;
    const hasMalformed = replay.node.malformed.count > 0;
    const { start, restarts: _, ...traits } = Object.fromEntries(replay.node.traits);
    const port = ports[thread];
    const isEmpty =
      !hasMalformed &&
      opening === undefined &&
      hiddenNames.size === 0 &&
      name + title + simulated === '' &&
      addresses.size + instances.size + annotations.length + replay.node.traits.size + intended.size + testFiles.size === 0 &&
      predecessors[thread] < 0;
    return isEmpty
      ? undefined
      : {
          name,
          ...(instances.size > 0 && { instances: [...instances.values()], deliveries: deliveries.slice() }),
          ...(held.size > 0 && { heldDeliveries: [...held.values()] }),
          title,
          addresses: [...addresses.keys()],
          ...(addresses.size > 0 && { listenedNs: replay.node.listenedNs.slice() }),
          traits: { ...traits, ...(port && { port }) },
          start: /^\d{1,6}$/.test(start) ? Number(start) : -1,
          ...(simulated !== '' && { simulated }),
          predecessor: predecessors[thread],
          annotations,
          hasMalformed,
          ...(opening && { opening }),
          ...(intended.size > 0 && { intended: [...intended] }),
          ...(hiddenNames.size > 0 && { hiddenNames: [...hiddenNames] }),
          ...(testFiles.size > 0 && { testFiles: [...testFiles] }),
        };
  });
}

/**
 * By thread: one of the ports that the program has chosen, as in `:3000`. All copies of a file use that of the same server, which is
 * the first with the most connections.
 */
function choosePorts(threads: readonly KnownThread[]): readonly (string | undefined)[] {
  const ports = threads.map(({ replay }) =>
    [...replay.node.addresses].flatMap(([address, isAssigned]) => (isAssigned ? [] : (/:\d+$/.exec(address)?.[0] ?? []))),
  );
  /** By file and position of the server. */
  const connections = new Map<string, number[]>();
  for (const [thread, { header, replay }] of threads.entries()) {
    const counts = entryOf(connections, header.name, () => []);
    for (const [at, port] of ports[thread].length > 1 ? ports[thread].entries() : [])
      counts[at] = (counts[at] ?? 0) + replay.messages.endpoints.filter(({ key }) => key.includes(`${port}>`)).length;
  }
  return threads.map(({ header }, thread) => {
    const counts = connections.get(header.name)!;
    return ports[thread][counts.indexOf(Math.max(...counts))] ?? ports[thread][0];
  });
}

interface NodeKey {
  /** `assigned`: a port that the system has chosen. That an earlier thread had it too is chance. */
  readonly kind: 'declared' | 'address' | 'assigned' | 'name';
  readonly key: string;
}

/** What identifies the node of a thread, the most reliable first. A file does not: it also runs for each job, or for each test. */
function keysOf({ replay, header }: KnownThread, name: string): readonly NodeKey[] {
  const { title, addresses, simulated } = replay.node;
  // The program itself may start a node again, which then has another id.
  if (simulated !== '' && name === '')
    return [{ kind: 'declared', key: `simulated ${simulated}` }, ...addressKeysOf(header.name, addresses)];
  if (name !== '') return [{ kind: 'declared', key: `declared ${name}` }];
  if (replay.activities.testCount > 0) return [];
  const keys = addressKeysOf(header.name, addresses);
  // A command of a cluster that is restarted runs the same file with the same arguments. Its first life only leaves its key.
  const { traits } = replay.node;
  const key = `start ${header.name} ${[...traits].filter(([name]) => name === 'start' || name.startsWith('argument'))}`;
  const started = traits.has('start') ? [{ kind: traits.has('restarts') ? 'declared' : 'assigned', key } as const] : [];
  const given = header.threadId === 0 ? title : fileName.test(header.name) ? '' : header.name;
  return given === '' ? [...keys, ...started] : [...keys, ...started, { kind: 'name', key: `name ${given}` }];
}

function addressKeysOf(file: string, addresses: ReadonlyMap<string, boolean>): readonly NodeKey[] {
  return Array.from(addresses, ([address, isAssigned]) => ({
    kind: isAssigned ? 'assigned' : 'address',
    key: `address ${file} ${address}`,
  }));
}

/** One sentence for all threads; none if all annotations were valid. */
export function describeMalformed(threads: readonly KnownThread[]): readonly string[] {
  const all = threads.map(({ replay }) => replay.node.malformed).filter(({ count }) => count > 0);
  const count = all.reduce((sum, each) => sum + each.count, 0);
  if (count === 0) return [];
  return [`${count === 1 ? '1 annotation was' : `${count} annotations were`} malformed: ${all[0].problem}.`];
}
