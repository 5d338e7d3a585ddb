// Decides which conflicts on shared memory are data races, and says what could not be checked.

import { entryOf } from '../../model/entryOf.ts';
import { isAccess, type MemoryDoubt, maxMemorySteps } from '../../model/kinds/memorySteps.ts';
import { forAudience } from '../../model/texts/audience.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isDeepSource, isInPackage } from '../../model/userCode.ts';
import { indexClocks } from '../clocks/clocks.ts';
import { detailOf, recordedGaps } from '../coverage.ts';
import { noteLimit, noteUnchecked } from '../cutSearches.ts';
import { threadName } from '../threadNames.ts';
import { valueLogOf } from '../values/valueLog.ts';
import { type Conflict, findConflicts, isAtomic } from './findConflicts.ts';
import { orderSteps } from './orderSteps.ts';
import { type MemoryOperation, type ProcessMemory, sharedMemoryOf } from './sharedMemory.ts';

export type Race = Conflict & { count: number };

const reasons: Readonly<Record<Exclude<MemoryDoubt, 'no variables'> | 'records' | 'identity' | 'thread' | 'size', string>> = {
  budget: `after the first ${maxMemorySteps / 1000},000 operations on shared memory. Try fewer rounds`,
  WebAssembly: 'because WebAssembly has shared memory, and can order threads without records',
  addon: 'because a native addon was loaded, which can order threads without records',
  context: 'because code in a vm context uses shared memory, and can order threads without records',
  thread: 'because a worker that was not recorded has shared memory',
  records: 'where records are missing, as when a worker is terminated while it uses shared memory',
  identity: 'for shared memory of unknown origin. Pass it in workerData or in a small message',
  size: 'in all of the shared memory, because the accesses or the threads were too many',
};

/** Each takes 8 bytes. */
const maxClockEntries = 16e6;
const maxNamedDoubts = 3;

/** The first one for each two sources. */
export function findDataRaces(trace: Trace): readonly Race[] {
  const races = new Map<string, Race>();
  const skip = (reason: string): void => {
    const note = reason === reasons.budget || reason === reasons.size ? noteLimit : noteUnchecked;
    note(trace, `Data races were not checked ${reason}.`);
  };
  const doubtful = new Set<string>();
  for (const memory of sharedMemoryOf(trace))
    checkProcess(trace, memory, skip, (conflict) => {
      const { first, second } = conflict;
      const sources = [first.step.source, second.step.source].sort((a, b) => a - b).join();
      const isVague = [first, second].some(({ step }) => step.step.startsWith('possible'));
      // Level `watch` has no records of Web Locks.
      const isWatched = memory.threads.some((thread) => detailOf(trace, thread, first.step.timeNs, second.step.timeNs) !== 'full');
      if (isVague || isWatched || second.doubtNs >= first.step.timeNs) doubtful.add(sources);
      else entryOf(races, sources, () => ({ ...conflict, count: 0 })).count++;
    });
  const undecided = [...doubtful].filter((each) => !races.has(each));
  for (const sources of undecided.slice(0, maxNamedDoubts)) {
    const places = sources.split(',').map((source) => placeOfSource(trace, Number(source)) ?? 'a call without a known line');
    skip(`between ${places.join(' and ')}, because their order or their exact bytes are unknown, as when a function gets a whole array`);
  }
  if (undecided.length > maxNamedDoubts) skip(`for ${undecided.length - maxNamedDoubts} more of these pairs`);
  return [...races.values()];
}

/** `count.ts:12`; null if unknown. */
export function placeOfSource(trace: Trace, source: number): string | null {
  const location = sourceLocation(trace, source);
  return location && shortLocation(location);
}

function checkProcess(trace: Trace, memory: ProcessMemory, skip: (reason: string) => void, report: (conflict: Conflict) => void): void {
  const { steps, threads, doubts, ranges, originOf } = memory;
  if (doubts.has('no variables')) return skip(describeMissingVariables());
  if (doubts.has('WebAssembly')) return skip(reasons.WebAssembly);
  if (doubts.has('budget')) skip(reasons.budget);
  const known = withoutGaps(trace, memory);
  const isOpen = ({ hasRanges, ticket }: MemoryOperation): boolean => hasRanges && !ranges.get(ticket)?.at(-1)?.isLast;
  if (known.length < steps.length || (!doubts.has('budget') && steps.some(isOpen))) skip(reasons.records);
  const [unprobed, ...others] = new Set([...findUnprobed(trace, steps), ...findUnseenUsers(trace, memory)]);
  if (unprobed !== undefined) {
    const names = threadName(trace, unprobed) + (others.length > 0 ? ` and ${others.length} more` : '');
    skip(
      forAudience({
        terminal: `in the thread ${names}, where no recorded code has used the memory, as with eval: true, a package or --variables-in`,
        editor: `in the thread ${names}, where no recorded code has used the memory, as with eval: true, a package or the setting traceConcurrency.variablesIn`,
      }),
    );
  }
  if (isUniformlyAtomic(steps.filter(isAccess))) return;
  if (!steps.some(({ step }) => step === 'found' || step === 'given')) return;
  const ids = new Set(threads.map((thread) => trace.threads[thread].threadId));
  for (const doubt of ['addon', 'context'] as const) if (doubts.has(doubt)) return skip(reasons[doubt]);
  if (steps.some(({ step, subject }) => step === 'given' && !ids.has(subject))) return skip(reasons.thread);
  const unidentified = known.filter((each) => each.buffer !== 0 && originOf(each) === undefined);
  if (unidentified.some(({ step }) => step.includes('atomic'))) return skip(reasons.identity);
  if (unidentified.some(isAccess)) skip(reasons.identity);
  const checked = known.slice(0, maxClockEntries / threads.length);
  if (checked.length < known.length) skip(reasons.size);
  const accesses = orderSteps(indexClocks(trace), memory, checked).filter(({ step }) => isAccess(step));
  const work = { visits: 0 };
  for (const [origin, own] of Map.groupBy(accesses, ({ step }) => originOf(step))) {
    const isShared = origin !== undefined && own.some(({ thread }) => thread !== own[0].thread);
    if (isShared && !findConflicts(own, ranges, work, report)) skip(reasons.size);
  }
}

/** Atomic operations of one size have no races. */
function isUniformlyAtomic(accesses: readonly MemoryOperation[]): boolean {
  return accesses.every((each) => isAtomic(each) && each.bytes === accesses[0].bytes);
}

/** The threads that share memory, but have run no code with probes. An export can have steps and no values. */
function findUnprobed({ tasks, values }: Trace, steps: readonly MemoryOperation[]): ReadonlySet<ThreadIndex> {
  const sharing = steps.filter(({ step }) => step === 'found' || step === 'given' || step === 'sent');
  const threads = new Set(sharing.map(({ task }) => tasks.thread[task]));
  for (const { step, task } of steps) if (step === 'read' || step === 'write') threads.delete(tasks.thread[task]);
  for (let row = 0; values && row < values.rows.count && threads.size > 0; row++) threads.delete(tasks.thread[values.rows.task[row]]);
  return threads;
}

/** The threads that got memory of the user's code, but whose own recorded code has neither used any nor passed it on. */
function findUnseenUsers(trace: Trace, { steps, originOf }: ProcessMemory): ReadonlySet<ThreadIndex> {
  const [{ tasks, header }, log] = [trace, valueLogOf(trace)];
  const isUsersRow = (row: number): boolean => !isInPackage(log!.spotOf(row).file, header.includedPaths);
  const isUsersView = ({ subject }: MemoryOperation): boolean =>
    !header.isDeep || log === null || log.rowsOfObject(subject).some(isUsersRow);
  const threadsOf = (some: readonly MemoryOperation[]): Set<ThreadIndex> => new Set(some.map(({ task }) => tasks.thread[task]));
  const seen = steps.filter((each) => each.step === 'view' || (isAccess(each) && each.source !== 0));
  const origins = new Set(
    seen.filter((each) => (each.step === 'view' ? isUsersView(each) : !isDeepSource(trace, each.source))).map(originOf),
  );
  const ofOwnMemory = steps.filter((each) => origins.has(originOf(each)));
  const passed = ofOwnMemory.filter(({ step }) => step === 'given' || step === 'sent');
  const known = threadsOf([...seen, ...passed]);
  return threadsOf(ofOwnMemory.filter(({ step, task }) => step === 'found' && !known.has(tasks.thread[task])));
}

/** The steps before the first missing record, which may have been an edge. */
function withoutGaps(trace: Trace, { steps, threads }: ProcessMemory): readonly MemoryOperation[] {
  const gapNs = threads.reduce((first, thread) => Math.min(first, recordedGaps(trace, thread)[0]?.fromNs ?? Infinity), Infinity);
  const end = steps.findIndex(({ ticket, timeNs }, at) => ticket !== at + 1 || timeNs > gapNs);
  return end < 0 ? steps : steps.slice(0, end);
}

function describeMissingVariables(): string {
  return forAudience({
    terminal: 'in the memory that your code shares between threads. To check it, use run --variables, or Record More… in the editor',
    editor: 'in the memory that your code shares between threads. To check it, select Variables in Record More…',
  });
}
