// The names of threads in the timeline, in findings and in the summary, and the families of threads that run the same code.

import { clusterOf } from '../model/contract/cluster.ts';
import { isSimulated } from '../model/stored/machine.ts';
import { compareLabels, givenNameKey, givenPortKey, labelNodes, ordinalOf, type Traits, workerDataKey } from '../model/texts/copyNames.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import { machineNameOf, processLaneOf, programThreadOf, runOf } from '../model/trace/runs.ts';
import type { RunTotals } from '../model/trace/runTotals.ts';
import { oncePerTrace } from './oncePerTrace.ts';

type ThreadTables = Pick<RunTotals, 'header' | 'lanes' | 'threads'>;

const extension = /\.[cm]?[jt]sx?$/;

/** Unique in the trace: `crawler.ts` for a main thread, `reader 1` for one of several threads of `reader.ts`. */
export function threadName(trace: ThreadTables, thread: ThreadIndex): string {
  const { restarts } = livesOf(trace)[thread];
  const name = nodeName(trace, thread);
  return restarts === 0 ? name : `${name} (restart ${restarts})`;
}

/** The name of the thread in lanes, diagrams, simulations and invariants. It is the same after a restart. */
export function nodeName(trace: ThreadTables, thread: ThreadIndex): string {
  const { first } = livesOf(trace)[thread];
  return ownNamesOf(trace).get(first) ?? nameAfterFile(trace, first);
}

/** The file, with what tells its copies apart. In a cluster, a mere position reads `server (1st)`, because the program has its own ids. */
function nameAfterFile(trace: ThreadTables, first: ThreadIndex): string {
  return outputNamesOf(trace).get(first) ?? commandNamesOf(trace).get(first) ?? namesOf(trace)[first];
}

/** By first thread: its name from an annotation, or else its `process.title`, unless another thread has that name. */
const ownNamesOf = oncePerTrace((trace: ThreadTables): ReadonlyMap<ThreadIndex, string> => {
  const firsts = [...new Set(livesOf(trace).map(({ first }) => first))];
  const byFileName = new Map(firsts.map((first) => [nameAfterFile(trace, first), first]));
  const byOwnName = Map.groupBy(firsts, (first) => ownName(trace.threads[first]));
  const unique = [...byOwnName].filter(
    ([name, [first, other]]) => name !== '' && other === undefined && (byFileName.get(name) ?? first) === first,
  );
  return new Map(unique.map(([name, [first]]) => [first, name]));
});

/** The title of a test worker comes from its runner, and says less than its test file. */
function ownName({ node }: ThreadTables['threads'][number]): string {
  const title = node?.testFiles === undefined ? node?.title : '';
  return node?.name || title || '';
}

/** Whether invariants or schedules can refer to the threads. */
function isCluster({ header, threads }: ThreadTables): boolean {
  return (
    clusterOf(header.command) !== null ||
    isSimulated(header) ||
    threads.some(({ node }) => node?.annotations.some(({ step }) => step === 'state'))
  );
}

/** The file of a thread, or the name that the program gave it, without a number at its end. */
export function familyName(trace: ThreadTables, thread: ThreadIndex): string {
  const name = recordedName(trace, thread);
  return name.replace(/[ #:_-]{0,2}\d{1,10}$/, '') || 'worker';
}

/** Null if the program gave the thread another name. */
export function threadFile(trace: ThreadTables, thread: ThreadIndex): string | null {
  const name = recordedName(trace, thread);
  return extension.test(name) ? name : null;
}

/** Equal for the workers of one file, and for the child processes of one file. Doesn't change while the trace grows. */
export function familyKey(trace: ThreadTables, thread: ThreadIndex): string {
  // A cluster has no thread until one of its commands has started Node.js.
  if (thread === 0 && (trace.threads.length === 0 || hasOneProgram(trace))) return 'program';
  return `${trace.threads[thread].threadId === 0 ? 'process' : 'worker'} ${familyName(trace, thread)}`;
}

/**
 * The program's process comes first. Threads often start in another order than the program has created and numbered them.
 * The copies of a file are in the order of their labels or else of their commands, and a restarted node follows its earlier thread.
 */
export function inOrderOfCreation(trace: ThreadTables): readonly ThreadIndex[] {
  const { threads } = trace;
  const lives = livesOf(trace);
  // Windows does not count its pids up.
  const starts = new Map([...threads.keys()].toReversed().map((thread) => [processLaneOf(trace, thread), threads[thread].startNs]));
  const ranks = threads.map(({ pid }, thread) => {
    if (pid === threads[programThreadOf(trace, thread)].pid) return -1;
    return runOf(trace, thread).machine.platform === 'win32' ? starts.get(processLaneOf(trace, thread))! : pid;
  });
  const moved = new Map<number, number>();
  const arrange = (sorted: readonly ThreadIndex[]): void => {
    const slots = sorted.map((thread) => ranks[thread]).sort((a, b) => a - b);
    for (const [at, thread] of sorted.entries()) moved.set(processLaneOf(trace, thread), slots[at]);
  };
  const startOf = (thread: ThreadIndex): number => threads[thread].node?.start ?? -1;
  const started = [...threads.keys()].filter((thread) => startOf(thread) >= 0 && lives[thread].restarts === 0);
  for (const copies of Map.groupBy(started, (thread) => `${programThreadOf(trace, thread)} ${plainName(trace, thread)}`).values())
    arrange(copies.sort((a, b) => startOf(a) - startOf(b) || ranks[a] - ranks[b]));
  const areProcesses = (copies: ReadonlyMap<ThreadIndex, string>): boolean =>
    [...copies.keys()].every((thread) => threads[thread].threadId === 0);
  for (const copies of copiesOf(trace).filter((each) => hasSeveralLabels(each) && areProcesses(each)))
    arrange([...copies].sort(([, a], [, b]) => compareLabels(a, b)).map(([thread]) => thread));
  for (const thread of threads.keys()) ranks[thread] = moved.get(processLaneOf(trace, thread)) ?? ranks[thread];
  const compare = (a: ThreadIndex, b: ThreadIndex): number =>
    programThreadOf(trace, a) - programThreadOf(trace, b) || ranks[a] - ranks[b] || threads[a].threadId - threads[b].threadId || a - b;
  return [...threads.keys()].sort((a, b) => compare(lives[a].first, lives[b].first) || lives[a].restarts - lives[b].restarts);
}

/** By thread: the first thread of its node, and the number of restarts since. */
export const livesOf: (trace: ThreadTables) => readonly { readonly first: ThreadIndex; readonly restarts: number }[] = oncePerTrace(
  ({ threads }: ThreadTables) => {
    const lives = threads.map((_, first) => ({ first, restarts: 0 }));
    for (const thread of [...threads.keys()].sort((a, b) => threads[a].startNs - threads[b].startNs)) {
      const before = lives[threads[thread].node?.predecessor ?? -1];
      if (before !== undefined) lives[thread] = { first: before.first, restarts: before.restarts + 1 };
    }
    return lives;
  },
);

/** Without the suffix that makes the names of lanes unique. */
function recordedName({ lanes, threads, header }: ThreadTables, thread: ThreadIndex): string {
  if (thread === programThreadOf({ header }, thread) && isTestRunner(runOf({ header }, thread).command)) return 'node --test';
  const { lane, threadId, pid, node } = threads[thread];
  if (node?.traits.entry) return node.traits.entry;
  const { name } = (threadId === 0 && lanes[lanes[lane].parent]) || lanes[lane];
  const suffix = threadId === 0 ? ` (pid ${pid})` : ` #${threadId}`;
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

/** Its recorded name is that of the first test file, which runs in another process. */
function isTestRunner(command: readonly string[]): boolean {
  const script = command.findIndex((word, at) => at > 0 && !word.startsWith('-'));
  return /(?:^|[\\/])node(?:\.exe)?$/.test(command[0]) && command.slice(1, script < 0 ? undefined : script).includes('--test');
}

/** Otherwise, the first thread is one among equals. */
function hasOneProgram({ header }: ThreadTables): boolean {
  return header.merged === undefined && clusterOf(header.command) === null;
}

function onMachine(trace: ThreadTables, thread: ThreadIndex, name: string): string {
  const machine = machineNameOf(trace, thread);
  return machine === '' ? name : `${machine}: ${name}`;
}

function hasSeveralLabels(copies: ReadonlyMap<ThreadIndex, string>): boolean {
  return [...copies.values()].filter(Boolean).length > 1;
}

function plainName(trace: ThreadTables, thread: ThreadIndex): string {
  return trace.threads[thread].node?.name || onMachine(trace, thread, nameOfTestWorker(trace, thread) ?? recordedName(trace, thread));
}

/** `cart.test.ts`, or `cart.test.ts +2` if it has run three files. A runner that runs the files itself keeps its name. */
function nameOfTestWorker(trace: ThreadTables, thread: ThreadIndex): string | undefined {
  const files = trace.threads[thread].node?.testFiles;
  if (files === undefined || thread === programThreadOf(trace, thread)) return undefined;
  return files.length === 1 ? files[0] : `${files[0]} +${files.length - 1}`;
}

/** For each file whose processes differ in an argument, a script, a variable or a port: that value, by first thread. */
const copiesOf = oncePerTrace((trace: ThreadTables) => findCopies(trace, (copies) => labelNodes(traitsOf(trace, copies))));

function traitsOf(
  { threads }: ThreadTables,
  copies: readonly ThreadIndex[],
  isWanted = (key: string): boolean => !key.startsWith(givenPortKey),
): readonly Traits[] {
  return copies.map((thread) => Object.fromEntries(Object.entries(threads[thread].node?.traits ?? {}).filter(([key]) => isWanted(key))));
}

function findCopies(
  trace: ThreadTables,
  label: (copies: readonly ThreadIndex[]) => readonly string[] | null,
): readonly ReadonlyMap<ThreadIndex, string>[] {
  const { threads } = trace;
  const hasData = (thread: ThreadIndex): boolean =>
    Object.keys(threads[thread].node?.traits ?? {}).some((key) => key.startsWith(workerDataKey));
  // The numbers of other workers of their file could be taken for ids.
  const withoutData = new Set(
    [...threads.keys()].flatMap((thread) => (threads[thread].threadId === 0 || hasData(thread) ? [] : plainName(trace, thread))),
  );
  const canHaveLabel = (thread: ThreadIndex): boolean => threads[thread].threadId === 0 || !withoutData.has(plainName(trace, thread));
  const firsts = [...threads.keys()].filter(
    (thread) => canHaveLabel(thread) && !threads[thread].node?.name && livesOf(trace)[thread].restarts === 0,
  );
  return [...Map.groupBy(firsts, (thread) => plainName(trace, thread)).values()].flatMap((all) => {
    const creators = new Set(all.map((thread) => threads[thread].creator));
    // A file that starts copies of itself is not one of them, unless it has an id as they do.
    for (const copies of [all, all.filter((thread) => !creators.has(thread))]) {
      const labels = copies.length < 2 ? null : label(copies);
      if (labels !== null) return [new Map(copies.map((thread, at) => [thread, labels[at]]))];
    }
    return [];
  });
}

/** By thread: its file, with the label or else the position that tells it from the other copies. */
const namesOf = oncePerTrace((trace: ThreadTables): readonly string[] => {
  const names = trace.threads.map((_, thread) => plainName(trace, thread));
  const singleLabels = new Map<ThreadIndex, string>();
  for (const copies of copiesOf(trace)) {
    // A single label is no id among others, and may differ between runs. It only replaces a position.
    const isId = hasSeveralLabels(copies);
    for (const [thread, label] of copies) {
      const name = `${names[thread].replace(extension, '')} ${label}`;
      if (label !== '' && isId) names[thread] = name;
      else if (label !== '') singleLabels.set(thread, name);
    }
  }
  return numberCopies(trace, names).map((name, thread) => singleLabels.get(thread) ?? name);
});

/** By first thread: its name after the port or address in a variable of its command, where that is the best label, as it is in the output. */
const commandNamesOf = oncePerTrace((trace: ThreadTables): ReadonlyMap<ThreadIndex, string> => {
  const named = findCopies(trace, (copies) => {
    const labels = labelNodes(traitsOf(trace, copies, (key) => key !== givenNameKey));
    if (labels === null || labels.includes('') || labels.join() === labelNodes(traitsOf(trace, copies))?.join()) return null;
    return copies.map((thread, at) => `${plainName(trace, thread).replace(extension, '')} ${labels[at]}`);
  });
  return new Map(named.flatMap((copies) => [...copies]));
});

/** By first thread: the name of its command in the output, if that tells it from all other copies of its file. */
const outputNamesOf = oncePerTrace((trace: ThreadTables): ReadonlyMap<ThreadIndex, string> => {
  const named = findCopies(trace, (copies) => {
    const stem = plainName(trace, copies[0]).replace(extension, '');
    const given = copies.map((thread) => trace.threads[thread].node?.traits[givenNameKey] ?? '');
    // The other processes of a command have its name too.
    return new Set(given).size === copies.length && given.every((name) => name.split(' ')[0] === stem) ? given : null;
  });
  return new Map(named.flatMap((copies) => [...copies]));
});

/** Appends a position to each name that several nodes have. */
function numberCopies(trace: ThreadTables, plainNames: readonly string[]): readonly string[] {
  const names = [...plainNames];
  const hasOrdinals = isCluster(trace);
  const lives = livesOf(trace);
  const firsts = inOrderOfCreation(trace).filter((thread) => lives[thread].restarts === 0);
  const taken = new Set(names);
  const lastOrdinals = new Map<string, number>();
  for (const [name, threads] of Map.groupBy(firsts, (thread) => names[thread])) {
    if (threads.length === 1) continue;
    const stem = name.replace(extension, '');
    const prefix = /\d$/.test(stem) ? `${stem} #` : `${stem} `;
    for (const thread of threads.filter((thread) => thread > 0 || !hasOneProgram(trace))) {
      let ordinal = (lastOrdinals.get(prefix) ?? 0) + 1;
      while (taken.has(prefix + ordinal)) ordinal++;
      lastOrdinals.set(prefix, ordinal);
      names[thread] = hasOrdinals ? `${stem} ${ordinalOf(ordinal)}` : prefix + ordinal;
    }
  }
  return names;
}
