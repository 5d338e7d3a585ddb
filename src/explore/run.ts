// One run of a command under the scheduler, and how it failed.

import type { Plan } from '../model/schedule/contract.ts';
import { hashText } from '../model/schedule/random.ts';
import { type Schedule, type ScheduledRun, type StuckFinding, userSteps } from '../model/schedule/schedule.ts';
import { cleanText } from '../model/texts/cleanText.ts';
import { maskSecrets, maskStart } from '../model/texts/secrets.ts';
import { checksumOf, noFailure, savedDeadlock, savedNeverSettled, withoutMessage } from './savedErrors.ts';

interface Failure {
  /** One line for the user. */
  readonly error: string;
  /** Equal for runs that fail in the same way. */
  readonly signature: string;
  /** A checksum of what the signature leaves out, such as `3 mails` or `0 !== 2`. Undefined if that differs from replay to replay. */
  readonly details?: string | undefined;
  /** A checksum of the file and line in the first frame of the error's stack. */
  readonly place?: string | undefined;
}

export interface Run extends ScheduledRun {
  /** Null if it has passed. */
  readonly failure: Failure | null;
}

/** False if two commands, each as `<thread> <step id>`, have used different rows. */
export type RowConflicts = (a: string, b: string) => boolean;

/** Runs the command, and adds its stuck calls to a run that ends with code 0. Several calls may be pending. */
export interface Runner {
  /** Without source maps it is faster, but the lines of compiled files are wrong. Rejects if the exploration is canceled. */
  run(plan: Plan, usesSourceMaps: boolean): Promise<ScheduledRun>;
  replay(schedule: Schedule, usesSourceMaps: boolean): Promise<ScheduledRun>;
  /** Whether the runs so far have used data that outlives a run, as in a database. */
  sharesData?(): boolean;
  /** Returns the run with the touches of its variables too. It costs several runs. */
  findVariables?(run: ScheduledRun): Promise<ScheduledRun>;
  /** It costs a traced run. */
  findRowConflicts?(run: ScheduledRun): Promise<RowConflicts>;
}

/** The messages of errors as Node.js and test runners print them, and the first line of a failed `expect` in Jest. */
export const errorLine: RegExp =
  /^(Uncaught |Unhandled )?[\w.]*(Error|Exception)( \[\w+\])?: |^(expect|assert(\.\w+)?)\((received|[\w.]+\(\)\))|^thrown: |^error: |^'test timed out/;
/** The names of failed tests in node:test, TAP, Vitest, Jest and Mocha. */
export const failedTestLine: RegExp = /^(✖|not ok|FAIL(?= .* > )|×|●|\d+\)) /;
/** The numbers of tests in Mocha, Jest, Vitest and node:test. */
const summaryLine = /^(\d+ passing|Tests:? +\d+ (passed|skipped|todo)|[ℹ#] pass \d+$)/;
/** What Node.js prints in a replay with `--debug`. */
const inspectorLine =
  /^(Debugger (listening|ending) on ws:|Debugger attached\.$|For help, see: https:|Waiting for the debugger to disconnect)/;
/** A frame of a stack. Its group has the name of the file and the line. */
const frameLine = /^at .*[/\\]([^/\\]+:\d+):\d+/;
/** The frames of Node.js, and those of the scheduler, which only a run without the tracer shows. */
const foreignFrame = /node:|[/\\]scheduler\.cjs:/;
const maxErrorLength = 200;
const maxDiffLines = 20;

/** Whether a test runner has printed its report, with the durations of the tests. */
export function hasReportOfTests(output: string): boolean {
  return linesOf(output).some((line) => summaryLine.test(line));
}

/** The errors that a run prints although it passes, without their details. */
export function findUsualErrors(output: string): readonly string[] {
  const lines = linesOf(output).filter((line) => errorLine.test(line) || failedTestLine.test(line));
  return [...new Set(lines.map(withoutDetails))];
}

/** Stuck calls decide the signature only if nothing else has failed, because the search does not look for them in other runs. */
export function classifyRun(run: ScheduledRun, usualErrors: readonly string[]): Run {
  const failure = run.ended === 0 ? null : readFailure(run, usualErrors);
  if (run.livelockAt !== undefined) return { ...run, failure: { ...failure!, error: describeLivelock(run.livelockAt) } };
  const stuck = run.deadlock ?? run.neverSettled;
  if (stuck === undefined) return { ...run, failure };

  const located = describeStuck(stuck);
  if (failure === null) return { ...run, failure: { error: located, signature: withoutDetails(stuck.message) } };
  return { ...run, failure: { ...failure, error: `${located} ${failure.error}` } };
}

export function describeStuck({ message, place }: StuckFinding): string {
  return place === null ? message : `${message.replace(/\.$/, '')} (${place}).`;
}

function describeLivelock(lines: string): string {
  return `Livelock: a loop keeps polling at ${lines}, but nothing can change what it reads any more.`;
}

function readFailure(run: ScheduledRun, usualErrors: readonly string[]): Failure {
  const usual = new Set(usualErrors);
  const lines = linesOf(run.output);
  // A schedule has their checksums.
  const isUsual = (line: string): boolean => usual.has(line) || usual.has(checksumOf(line));
  const find = (pattern: RegExp, from = 0): number =>
    lines.findIndex((line, at) => at >= from && pattern.test(line) && !isUsual(withoutDetails(line)));
  const [errorAt, testAt] = [find(errorLine), find(failedTestLine)];
  const ending = describeEnd(run.ended);
  const jestAt = find(/^● (?!Console$)/);
  // An error before the name of the test may only have been logged. The signature keeps it, as in stored schedules.
  const shownAt = Math.max(errorAt, find(errorLine, Math.max(testAt, jestAt)));
  const error = shownAt < 0 ? undefined : joinMessage(lines.slice(shownAt));
  // Jest prints a plain error without its class, below the name of the test.
  const test = jestAt < 0 ? lines[testAt] : lines.slice(jestAt, jestAt + 2).join(': ');
  const isTopLevelStuck = run.ended === 13 && run.output.includes('unsettled top-level await');
  const explained = isTopLevelStuck ? `${ending}: a top-level await has never ended` : ending;
  const text = run.ended === 'timeLimit' ? ending : (error ?? test ?? explained);
  const shown = maskStart(text, maxErrorLength);
  if (run.ended === 'timeLimit') return { error: shown, signature: ending };

  const kinds = [lines[testAt], lines[errorAt]].map((line) => withoutDetails(line ?? ''));
  const message = error ?? test;
  const telling = message === undefined ? tellingOutput(lines) : withoutVolatileWords(message);
  return { error: shown, signature: [ending, ...kinds].join('\n'), details: checksumOf(telling), place: placeOf(lines, shownAt) };
}

function placeOf(lines: readonly string[], errorAt: number): string | undefined {
  const frame = errorAt < 0 ? undefined : lines.slice(errorAt).find((line) => frameLine.test(line) && !foreignFrame.test(line));
  return frame && checksumOf(frameLine.exec(frame)![1]!);
}

/** Without a message, only the program's output tells two failures apart. The order of its lines can be a matter of chance. */
function tellingOutput(lines: readonly string[]): string {
  const own = lines.filter((line) => !inspectorLine.test(line));
  return own.map(withoutVolatileWords).sort().join('\n');
}

/** Keeps counts, but removes the other words with digits, such as ids and ports, and also durations and paths. */
function withoutVolatileWords(line: string): string {
  const words = line.replaceAll(/\d (ms|s)\b/g, '0ms').split(' ');
  const isCount = (word: string): boolean => /^\W*\d{1,3}\W*$/.test(word);
  return words.map((word) => (/[\d/\\]/.test(word) && !isCount(word) ? '#' : word)).join(' ');
}

/** Its failure for a schedule, without any message that the program has printed. */
export function failureToSave(run: Run): Failure {
  const { failure } = run;
  if (failure === null) return noFailure;
  return { error: errorToSave(run), signature: checksumOf(failure.signature), details: failure.details, place: failure.place };
}

function errorToSave({ failure, ended, deadlock, neverSettled }: Run): string {
  if (deadlock !== undefined) return savedDeadlock;
  if (neverSettled !== undefined) return savedNeverSettled;
  return withoutMessage(failure!.error) ?? describeEnd(ended);
}

/** A hash of the order of its steps. */
export function orderOf({ schedule }: ScheduledRun): number {
  return hashText(schedule.threads.flatMap((thread) => userSteps(thread).map(({ id }) => id)).join());
}

/** Whether both pass, or fail in the same way. Their details may differ, as they do in other orders. */
export function haveSameOutcome(a: Pick<Run, 'failure'>, b: Pick<Run, 'failure'>): boolean {
  return a.failure?.signature === b.failure?.signature;
}

/** Whether a run that should repeat `recorded` has its very result. "0 mails" does not repeat "3 mails". */
export function repeatsResult(repeated: Pick<Run, 'failure'>, recorded: Pick<Run, 'failure'>): boolean {
  const repeats = (part: 'details' | 'place'): boolean => [undefined, repeated.failure?.[part]].includes(recorded.failure?.[part]);
  return haveSameOutcome(repeated, recorded) && repeats('details') && repeats('place');
}

/** One of the two runs has failed. */
export function byOutcome(a: Run, b: Run): { readonly failing: Run; readonly passing: Run } {
  return a.failure === null ? { failing: b, passing: a } : { failing: a, passing: b };
}

/** "Expected values to be strictly equal:" continues in the next line. TAP puts such a message after "error: |-". */
export function joinMessage([first = '', ...rest]: readonly string[]): string {
  if (first === 'error: |-') return joinMessage(rest);
  if (rest[0] === '+ actual - expected') {
    const changes = ['+ ', '- '].flatMap((sign) => rest.slice(1, maxDiffLines).find((line) => line.startsWith(sign)) ?? []);
    return [first, ...changes].join(' ').replaceAll(/ +/g, ' ');
  }
  return first.endsWith(':') ? `${first} ${rest[0] ?? ''}` : first;
}

export function describeEnd(ended: ScheduledRun['ended']): string {
  if (ended === 'timeLimit') return 'It did not end within the time limit';
  return typeof ended === 'number' ? `Exit code ${ended}` : `Killed by ${ended}`;
}

/** The masked end of what a run has printed, for a report. The search itself compares the original. */
export function shownOutput(output: string, maxLength: number): string {
  return maskSecrets(cleanText(output)).slice(-maxLength);
}

export function linesOf(output: string): readonly string[] {
  return cleanText(output)
    .split(/[\r\n]+/)
    .map((line) => line.trim().slice(0, 10 * maxErrorLength))
    .filter((line) => line !== '');
}

/** Removes numbers, paths and quoted values, which vary between runs. */
export function withoutDetails(line: string): string {
  const words = line.replaceAll(/'[^']*'|"[^"]*"/g, '#').split(' ');
  return words.map((word) => (/[\d/\\]/.test(word) ? '#' : word)).join(' ');
}
