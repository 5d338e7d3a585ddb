// What a run has done beyond the reach of its copy or its simulation, and the doubts that say so.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import { maxCountedPasses } from './choices.ts';

/**
 * - `realFile`: the program has written to this absolute path, which is not in a scratch folder.
 * - `unsimulatedFile`: a power cut has left this file alone, because it is not known what the file would have lost.
 * - `partlySimulatedFile`: a power cut has kept some writes to this file, although it is not known whether they were synced.
 * - `rewrittenFile`: synced data of this file was truncated or removed, rewritten and synced in one turn, which no power cut interrupts.
 * - `unseenProgram`: the run has started this program, whose writes can't be seen.
 * - `unknownApi`: the program has used this module or global of Node.js, which neither the scheduler nor the guard covers.
 * - `realClock`: the program has used this API, which does not follow virtual time.
 * - `manyReadings`: this file has read `Date` last before the limit up to which the clock can tick.
 * - `cutVariables`: this signal or the time limit has ended the run that records variables.
 * - `uncheckedWait`: these calls were left waiting, and no trace has shown whether that is a deadlock.
 * - `youngCycle`: calls waited for each other at this line when their thread was ended, but too briefly for the rule `deadlock`.
 * - `unknownHolder`: a call at this line waited for a lock when its run ended, and the trace does not show who held that lock.
 * - `neverSettled`: a call at this line never settled, and no run without delays or faults is known to settle it.
 * - `stoppedRun`: a run had not ended this long after the time of `--for`, and was stopped.
 * - `sharedMemory`: this line has created a `SharedArrayBuffer` in a program with workers.
 * - `unordered`: with `--all`, the program has used this, whose callbacks can't be run in every order.
 * - `unknownFunction`: with `--all`, the program has called this function of Node.js, which is neither modelled nor known to be harmless.
 * - `unsplitFile`: with `--all`, another step races with this file operation, which does not take effect at one moment.
 * - `varyingSleep`: with `--all`, this line has slept for a random or measured time before the timeout of a test.
 * - `uncertainTimeout`: with `--all`, this callback comes after the timeout of a test only if the delays of other callbacks count.
 * - `maybeStuck`: with `--all`, a call was left waiting at this line, and is not known to be idle.
 * - `randomName`: with `--all`, this line may decide by the name of a temporary folder or by the id of a process.
 * - `overlappingFiles`: with `--all`, this line has used files synchronously during a file operation, and one of the two is a change.
 * - `sharedBuffer`: with `--all`, the thread pool has got a buffer that the program has too, at or after this line.
 * - `unreferenced`: with `--all`, a callback of this API was pending that does not keep the process running.
 * - `lastMatch`: with `--all`, this line has read `RegExp.$1` or the like, which the scheduler's own code changes.
 * - `countingLoop`: with `--all`, the loop at this line polls and counts, and had to let other callbacks go first.
 * - `endingLoop`: with `--all`, the loop at this line was made to wait as one that polls, but it has moved on by itself.
 * - `chance`: with `--all`, this line has used a random number for more than a sleep.
 * - `clock`: with `--all`, this line has read a clock, whose value may decide more than a sleep or a printed text.
 */
export type LimitKind =
  | 'realFile'
  | 'unsimulatedFile'
  | 'partlySimulatedFile'
  | 'rewrittenFile'
  | 'unseenProgram'
  | 'unknownApi'
  | 'realClock'
  | 'cutVariables'
  | 'uncheckedWait'
  | 'youngCycle'
  | 'unknownHolder'
  | 'neverSettled'
  | 'stoppedRun'
  | 'manyReadings'
  | 'sharedMemory'
  | 'unordered'
  | 'unknownFunction'
  | 'unsplitFile'
  | 'varyingSleep'
  | 'uncertainTimeout'
  | 'maybeStuck'
  | 'randomName'
  | 'overlappingFiles'
  | 'sharedBuffer'
  | 'unreferenced'
  | 'chance'
  | 'clock'
  | 'lastMatch'
  | 'countingLoop'
  | 'endingLoop'
  | UnheldKind;
/** Why faults can't hit the messages with this name between instances, or only in part, or only under a presumption. */
export type UnheldKind =
  'directCall' | 'takenMessage' | 'boundMessage' | 'unknownSender' | 'packageCall' | 'drivenMessage' | 'arrangedQueue' | 'actorMessage';
/** `created`: for a real file that did not exist, the outermost part of its path that was missing. */
export type Limit = readonly [kind: LimitKind, name: string, created?: string | null];

/** All threads of a run append to this file in the folder of its logs. Each line is a {@link Limit} as JSON. */
export const limitsFileName = 'limits.jsonl';

const maxListed = 8;

const sentences: Readonly<Record<LimitKind, (names: string) => TranslatableText>> = {
  realFile: (names) =>
    translatableText(
      'The program writes to files that are real and shared by all runs: {0}. These changes are not undone, and no fault is simulated for these files.',
      names,
    ),
  unsimulatedFile: (names) =>
    translatableText(
      'Power cuts were not simulated for files that native code, such as node:sqlite, or another process writes: {0}. It is not known whether their data is synced.',
      names,
    ),
  partlySimulatedFile: (names) =>
    translatableText(
      'Power cuts were simulated only in part for these files: {0}. The writes of another process, and those before a write with O_SYNC or O_DSYNC, were kept although they may not be synced.',
      names,
    ),
  rewrittenFile: (names) =>
    translatableText(
      'These files were truncated, deleted or moved away, and then rewritten in one step, which no simulated power cut can interrupt: {0}. A real one can lose their synced data. Write a new file and rename it.',
      names,
    ),
  unseenProgram: (names) =>
    translatableText(
      'The program starts other programs whose writes can’t be observed: {0}. It is not known whether they change real files.',
      names,
    ),
  unknownApi: (names) =>
    translatableText(
      'The program uses APIs of Node.js that the search can’t observe: {0}. Their order was not controlled, and they may change real files or reach other hosts.',
      names,
    ),
  directCall: (names) => translatableText('No fault can affect these messages, because they are delivered synchronously: {0}.', names),
  takenMessage: (names) =>
    translatableText('No fault can affect these messages, because their receiver takes them from a queue or a promise itself: {0}.', names),
  boundMessage: (names) =>
    translatableText(
      'No fault can affect these messages, because the code that delivers them may expect them to be handled immediately: {0}.',
      names,
    ),
  packageCall: (names) =>
    translatableText('No fault can affect these messages, because a package delivers them: {0}. Add --include with its folder.', names),
  drivenMessage: (names) =>
    translatableText(
      'The search can reorder these messages, but cannot delay them past a timer, because the code that empties their queue waits for them: {0}.',
      names,
    ),
  arrangedQueue: (names) =>
    translatableText(
      'The search reordered these messages in the program’s own queue: {0}. It assumes that this queue simulates a network. If your code relies on the order of the queue, such a failure can’t really happen.',
      names,
    ),
  actorMessage: (names) =>
    translatableText(
      'The search delayed these messages between actors: {0}. Such a failure is real only if the actors can communicate over a network.',
      names,
    ),
  unknownSender: (names) => translatableText('No fault can affect these messages, because their sender is not certain: {0}.', names),
  manyReadings: (names) =>
    translatableText('These files read Date so often that the search did not try advancing the clock between the later reads: {0}.', names),
  cutVariables: (names) =>
    translatableText(
      'The run that looks for shared variables ended early ({0}), so the search did not target variables that are used later.',
      names,
    ),
  uncheckedWait: (names) =>
    translatableText(
      'A run ended with calls still waiting ({0}), but its traced replay ended differently. It is not known whether that is a deadlock.',
      names,
    ),
  youngCycle: (names) =>
    translatableText(
      'A run ended while calls waited for each other. That may be a deadlock, but they had not waited long enough to be sure: {0}.',
      names,
    ),
  unknownHolder: (names) =>
    translatableText(
      'Not checked for a deadlock: a run ended while calls waited for a lock whose holder is unknown: {0}. To check them, acquire and release the lock in one function.',
      names,
    ),
  neverSettled: (names) =>
    translatableText(
      'Not checked: calls never settled at these lines, but no delay or fault is known to be the reason: {0}. Trace the program to see why.',
      names,
    ),
  stoppedRun: (names) =>
    translatableText('Not checked: a run was stopped because it had not ended {0} after the time of the search. It may never end.', names),
  unknownFunction: (names) =>
    translatableText('The program calls functions of Node.js whose results or callbacks the search can’t control: {0}.', names),
  unsplitFile: (names) =>
    translatableText(
      'Other code can use the files while these operations are half done, but the search tried each only as a whole: {0}.',
      names,
    ),
  varyingSleep: (names) =>
    translatableText(
      'A test with a timeout sleeps for a time that depends on chance or on a clock, so it is unknown how long its sleeps can take: {0}.',
      names,
    ),
  uncertainTimeout: (names) =>
    translatableText('Not checked: whether a test reaches its timeout depends on which of its concurrent sleeps it waits for: {0}.', names),
  maybeStuck: (names) =>
    translatableText(
      'Not checked: calls were left waiting that may be stuck rather than idle: {0}. If a wait is meant to stay open, put // trace-concurrency-ignore never-settled above it.',
      names,
    ),
  randomName: (names) =>
    translatableText(
      'The program may decide by the name of a temporary folder or the id of a process, and other values were not tried: {0}.',
      names,
    ),
  sharedMemory: (names) =>
    translatableText('The threads may share memory ({0}). The order in which they use it was not controlled.', names),
  unordered: (names) =>
    translatableText(
      'Only the timers, immediates and files of one thread can be tried in every order, but the program also uses: {0}.',
      names,
    ),
  overlappingFiles: (names) =>
    translatableText(
      'The program uses files synchronously while another file operation is under way, which may take effect at any moment: {0}. The search tried that only between callbacks. Check for a missing await.',
      names,
    ),
  sharedBuffer: (names) =>
    translatableText(
      'The libuv thread pool can read or write one of the program’s buffers at any moment: {0}. The search tried that only between callbacks.',
      names,
    ),
  unreferenced: (names) =>
    translatableText(
      'The program has an unreferenced timer or immediate, which was not tried both before and after the program’s exit: {0}.',
      names,
    ),
  chance: (names) =>
    translatableText('The program uses random numbers for more than the length of a sleep, and other numbers were not tried: {0}.', names),
  clock: (names) =>
    translatableText('The program reads a clock whose value may decide what it does, and other times were not tried: {0}.', names),
  lastMatch: (names) =>
    translatableText(
      'The program reads RegExp.$1 or a similar property, which the search itself changes: {0}. Use the result of the match instead.',
      names,
    ),
  countingLoop: (names) =>
    translatableText(
      'A loop that polls, and counts its passes or uses code whose effects are unknown, was tried with at most {0} passes in a row while other callbacks waited: {1}.',
      { count: maxCountedPasses },
      names,
    ),
  endingLoop: (names) =>
    translatableText('A loop seemed to poll, but then it moved on by itself, so not all orders of its passes were tried: {0}.', names),
  realClock: (names) => translatableText('The program reads clocks that do not follow virtual time: {0}.', names),
};

export function describesLimit({ english }: TranslatableText, kind: LimitKind): boolean {
  return english === sentences[kind]('').english;
}

export function describeLimit(kind: LimitKind, names: readonly string[]): TranslatableText {
  return sentences[kind]([...names.slice(0, maxListed), ...(names.length > maxListed ? ['…'] : [])].join(', '));
}
