// Decides whether a scheduled run has left calls stuck, by asking the rules of `check` about a traced replay.
//
// The scheduler only knows at which lines calls still wait. A run without such lines is traced only if it has left work undone. A run that
// leaves as many calls at the same lines as an earlier one that has passed is not traced, so an idle consumer costs one replay.

import type { Finding } from '../../analysis/findings/finding.ts';
import { findUnknownHolders } from '../../analysis/hangs/unknownHolders.ts';
import { findAllAtEnd } from '../../analysis/left/findLeft.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import { deadlock } from '../../analysis/rules/deadlock/rule.ts';
import { findOpenWaits } from '../../analysis/rules/openWaits.ts';
import { findStuckCalls, isAboutRecursion } from '../../analysis/rules/stuckCalls.ts';
import { hasDiverged } from '../../explore/divergence.ts';
import { orderOf } from '../../explore/run.ts';
import { TimeLimit } from '../../explore/timeLimit.ts';
import { listUndoneWork } from '../../explore/undoneWork.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { LeftWaiting } from '../../model/schedule/report.ts';
import { type Schedule, type ScheduledRun, type StuckFinding, userSteps } from '../../model/schedule/schedule.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { translateText } from '../../text/translate.ts';

interface Verdict {
  readonly deadlock: StuckFinding | undefined;
  /** The warnings about calls that still wait. It is undefined if no trace has shown the run. */
  readonly warnings: readonly StuckFinding[] | undefined;
  /** Such as `bank.js:12`. */
  readonly waitingPlaces: readonly string[];
}

const unknownVerdict: Verdict = { deadlock: undefined, warnings: undefined, waitingPlaces: [] };

/** Whether a warning of `never-settled` fails its run. */
type IsFailure = (warning: StuckFinding) => boolean;

/** Beyond this, a program does something else in most orders, and each trace costs several runs. */
const maxKindsOfUndoneWork = 8;

export class StuckCalls {
  readonly #command: ScheduledCommand;
  readonly #timeLimit: TimeLimit;
  /** The verdicts on runs that have passed, by their waiting lines or another reason for the trace. */
  readonly #harmless = new Map<string, Verdict>();
  /** By that reason and the order of a run. */
  readonly #verdicts = new Map<string, Promise<Verdict>>();
  readonly #undoneWork = new Set<string>();
  /** By place: in how many of the {@link #finishedRuns} a consumer was left waiting there. */
  readonly #idleRuns = new Map<string, number>();
  #finishedRuns = 0;

  constructor(command: ScheduledCommand, timeLimit: TimeLimit = new TimeLimit()) {
    this.#command = command;
    this.#timeLimit = timeLimit;
  }

  /** Adds the stuck calls to a run that would otherwise pass. A warning that `baseline` has too, at the same line, is only a doubt. */
  async judgeAgainst(run: ScheduledRun, baseline: ScheduledRun): Promise<ScheduledRun> {
    const reason = run.ended === 0 ? keyOf(run.waitingLines) || this.#describeUndoneWork(run, baseline) : '';
    if (reason === '') return run;
    const verdict = await this.#find(run, reason);
    const usual = verdict.warnings?.length ? (await this.#find(baseline, keyOf(baseline.waitingLines))).warnings : [];
    return this.#conclude(run, reason, verdict, ({ place }) => usual?.every((each) => each.place !== place) ?? false);
  }

  /** As {@link judgeAgainst}, for a run that has ended with 0. Without waiting lines, it is traced only if `suspicion` is not empty. */
  async judge(run: ScheduledRun, isFailure: IsFailure, suspicion: string): Promise<ScheduledRun> {
    const reason = keyOf(run.waitingLines) || suspicion;
    return reason === '' ? run : this.#conclude(run, reason, await this.#find(run, reason), isFailure);
  }

  /** Adds the deadlock to a run that has failed anyway, unless that would take the whole time limit again. */
  async explain<Run extends ScheduledRun>(run: Run): Promise<Run> {
    const lines = keyOf(run.waitingLines);
    if (lines === '' || run.ended === 'timeLimit') return run;
    const { deadlock: found, waitingPlaces } = await this.#find(run, lines);
    return { ...run, deadlock: found, isLeftWaiting: waitingPlaces.length > 0 };
  }

  /** For a run that was traced to this file, which is deleted. Each warning fails it, unless it may be about an idle consumer. */
  judgeTraced(run: ScheduledRun, path: string): ScheduledRun {
    const trace = run.ended === 'timeLimit' ? undefined : loadTrace(path);
    removeOwn(path);
    if (trace === undefined && run.ended === 0) this.#command.limits.add([['uncheckedWait', 'an unknown line']]);
    if (trace === undefined) return run;
    const recursive = findStuckCalls(trace).filter((finding) => isAboutRecursion(trace, finding));
    const uncertain = recursive.map((finding) => describeFinding(finding).place);
    const judged = withVerdict(run, verdictOf(trace), ({ place }) => !uncertain.includes(place));
    if (run.ended === 0) this.#command.limits.add(uncertain.map((place) => ['maybeStuck', place ?? 'an unknown line']));
    if (judged.neverSettled === undefined) this.#noteDoubts(trace, judged);
    if (run.ended === 0 && (judged.deadlock ?? judged.neverSettled) === undefined) this.#doubtOpenWaits(trace);
    return judged;
  }

  /** A call is known to be idle only if it waits for more work, and if every order that passes leaves it there. */
  #doubtOpenWaits(trace: Trace): void {
    const waits = findOpenWaits(trace);
    const placesOf = (mayIdle: boolean): readonly string[] =>
      waits.filter((wait) => wait.mayIdle === mayIdle).map(({ location }) => shortLocation(location));
    if (!isCutOff(trace)) this.#finishedRuns++;
    for (const place of new Set(placesOf(true))) this.#idleRuns.set(place, (this.#idleRuns.get(place) ?? 0) + 1);
    const sometimesEnding = [...this.#idleRuns].filter(([, runs]) => runs < this.#finishedRuns).map(([place]) => place);
    this.#command.limits.add([...placesOf(false), ...sometimesEnding].map((place) => ['maybeStuck', place]));
  }

  async #find(run: ScheduledRun, reason: string): Promise<Verdict> {
    if (run.ended === 'timeLimit') return unknownVerdict;
    return this.#harmless.get(reason) ?? entryOf(this.#verdicts, `${reason} ${orderOf(run)}`, () => this.#findInReplay(run));
  }

  #conclude(run: ScheduledRun, reason: string, verdict: Verdict, isFailure: IsFailure): ScheduledRun {
    const judged = withVerdict(run, verdict, isFailure);
    if ((judged.deadlock ?? judged.neverSettled) !== undefined) return judged;
    this.#harmless.set(reason, verdict);
    this.#command.limits.add((verdict.warnings ?? []).map(({ place }) => ['neverSettled', place ?? 'an unknown line']));
    return judged;
  }

  /** It is empty if that is no reason for a trace. A test fails if it misses a callback, and a real server gives each run other work. */
  #describeUndoneWork(run: ScheduledRun, baseline: ScheduledRun): string {
    if (run.isInTool || run.schedule.usesRealServer || baseline.ended !== 0) return '';
    const undone = listUndoneWork(run, baseline).join('\n');
    if (undone !== '' && this.#undoneWork.size < maxKindsOfUndoneWork) this.#undoneWork.add(undone);
    return this.#undoneWork.has(undone) ? undone : '';
  }

  /** Takes the waiting lines of each run that has passed. Undefined if no trace of them has a call that waits. */
  describeLeftWaiting(passed: readonly ScheduledRun['waitingLines'][]): LeftWaiting | undefined {
    const byRun = passed.map((lines) => this.#listIdlePlaces(lines)).filter((places) => places.length > 0);
    return byRun.length === 0 ? undefined : { runs: byRun.length, places: [...new Set(byRun.flat())] };
  }

  /** A doubt names the places that have a warning. */
  #listIdlePlaces(lines: ScheduledRun['waitingLines']): readonly string[] {
    const { waitingPlaces, warnings = [] } = this.#harmless.get(keyOf(lines)) ?? unknownVerdict;
    return waitingPlaces.filter((waiting) => warnings.every(({ place }) => place !== waiting));
  }

  /** Whether the command passes without the scheduler. Only a trace shows that, if it has had a deadlock with the scheduler. */
  async passesUnscheduled(scheduled: ScheduledRun): Promise<boolean> {
    if (scheduled.deadlock === undefined) return (await this.#command.runUnscheduled()).ended === 0;
    const path = this.#command.newTracePath();
    const run = withFindingsOfTrace(await this.#command.runUnscheduled({ trace: path }), path, () => false);
    return run.ended === 0 && run.deadlock === undefined;
  }

  async #findInReplay(run: ScheduledRun): Promise<Verdict> {
    const hurried = await this.#trace(run, false);
    const needsRealTime = hurried !== undefined && deadlockIn(hurried) === undefined && this.#needsRealTime(hurried, run.schedule);
    const trace = needsRealTime ? await this.#trace(run, true) : hurried;
    if (trace === undefined) return unknownVerdict;
    const verdict = verdictOf(trace);
    this.#noteDoubts(trace, { ...run, deadlock: verdict.deadlock });
    return verdict;
  }

  #noteDoubts(trace: Trace, run: ScheduledRun): void {
    if (run.deadlock !== undefined || run.ended !== 0) return;
    this.#doubtYoungCycle(trace);
    this.#doubtUnknownHolders(trace);
  }

  /** If a thread was ended before it had run out of work, the rule asks how long its calls had waited, and skipped time does not count. */
  #needsRealTime(trace: Trace, schedule: Schedule): boolean {
    // Such a replay has skipped no time.
    if (schedule.usesRealServer) return false;
    const scheduledMs = Math.max(...schedule.threads.map((thread) => userSteps(thread).at(-1)?.atMs ?? 0));
    const fitsLimit = scheduledMs < (this.#command.limitMs ?? Number.POSITIVE_INFINITY);
    return scheduledMs > 0 && fitsLimit && isCutOff(trace);
  }

  /** The rule does not judge calls that have only begun to wait for each other when their thread is ended. */
  #doubtYoungCycle(trace: Trace): void {
    if (!isCutOff(trace)) return;
    const threads = trace.threads.map((thread) => ({ ...thread, isFinished: true }));
    const ifNothingFollowed = deadlockIn({ ...trace, threads });
    if (ifNothingFollowed !== undefined) this.#command.limits.add([['youngCycle', ifNothingFollowed.place ?? 'an unknown line']]);
  }

  #doubtUnknownHolders(trace: Trace): void {
    const locations = findUnknownHolders(trace).flatMap((source) => sourceLocation(trace, source) ?? []);
    this.#command.limits.add(locations.map((location) => ['unknownHolder', shortLocation(location)]));
  }

  /** Undefined if the trace does not show this run. If the run seems to have passed, that is a doubt. */
  async #trace(run: ScheduledRun, isPaced: boolean): Promise<Trace | undefined> {
    if (!this.#timeLimit.allows('deadlock')) return undefined;
    const path = this.#command.newTracePath();
    const replayed = await this.#command.replay(run.schedule, { trace: path, isPaced, usesSourceMaps: false });
    const showsRun = replayed.ended === run.ended && !hasDiverged(run, replayed);
    const trace = showsRun ? loadTrace(path) : undefined;
    removeOwn(path);
    if (trace === undefined && run.ended === 0) this.#command.limits.add(run.waitingLines!.map((line) => ['uncheckedWait', line]));
    return trace;
  }
}

/** For a run that was traced to this file. */
export function withFindingsOfTrace(run: ScheduledRun, path: string, isFailure: IsFailure): ScheduledRun {
  const trace = loadTrace(path);
  return trace === undefined ? run : withVerdict(run, verdictOf(trace), isFailure);
}

function verdictOf(trace: Trace): Verdict {
  const waits = findAllAtEnd(trace).filter(({ kind }) => kind === 'wait');
  const waitingPlaces = waits.map(({ location }) => shortLocation(location));
  return { deadlock: deadlockIn(trace), warnings: listNeverSettled(trace), waitingPlaces };
}

/** Returns the deadlock of this trace, and its warnings about calls that never settled. A trace that can't be read has none. */
export function readStuckCalls(path: string): readonly StuckFinding[] {
  const trace = loadTrace(path);
  return trace === undefined ? [] : [deadlockIn(trace) ?? [], listNeverSettled(trace)].flat();
}

function withVerdict(run: ScheduledRun, verdict: Verdict, isFailure: IsFailure): ScheduledRun {
  const passesOtherwise = run.ended === 0 && verdict.deadlock === undefined;
  return {
    ...run,
    deadlock: verdict.deadlock,
    neverSettled: passesOtherwise ? verdict.warnings?.find(isFailure) : undefined,
    isLeftWaiting: verdict.waitingPlaces.length > 0,
  };
}

function keyOf(lines: ScheduledRun['waitingLines']): string {
  return lines?.join() ?? '';
}

function isCutOff({ threads }: Trace): boolean {
  return threads.some(({ isFinished }) => !isFinished);
}

function loadTrace(path: string): Trace | undefined {
  return valueOrNull(() => replayRun(path, endOfRun(readRecordedRun(path), maxLoadedRecords))) ?? undefined;
}

/** One that a database has resolved is a warning, and one that a passing test has provoked is information. */
function deadlockIn(trace: Trace): StuckFinding | undefined {
  const finding = collectFindings(trace).find(({ rule, severity }) => rule === deadlock.name && severity === 'error');
  return finding && describeFinding(finding);
}

function listNeverSettled(trace: Trace): readonly StuckFinding[] {
  return findStuckCalls(trace).map(describeFinding);
}

function describeFinding({ message, location }: Finding): StuckFinding {
  return { message: translateText(message), place: location && shortLocation(location) };
}
