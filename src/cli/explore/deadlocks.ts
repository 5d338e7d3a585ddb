// Decides whether a scheduled run has ended in a deadlock, by asking the rule `deadlock` about a traced replay.
//
// The scheduler only knows at which lines calls still wait. A run without such lines is not traced. Neither is one that leaves as many
// calls at the same lines as an earlier run without a deadlock, so a consumer that always waits for more work costs one replay.

import { findUnknownHolders } from '../../analysis/hangs/unknownHolders.ts';
import { findAllAtEnd } from '../../analysis/left/findLeft.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import { deadlock } from '../../analysis/rules/deadlock/rule.ts';
import { hasDiverged } from '../../explore/divergence.ts';
import { orderOf } from '../../explore/run.ts';
import { TimeLimit } from '../../explore/timeLimit.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { LeftWaiting } from '../../model/schedule/report.ts';
import { type Deadlock, type Schedule, type ScheduledRun, userSteps } from '../../model/schedule/schedule.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { translateText } from '../../text/translate.ts';

interface Verdict {
  readonly deadlock: Deadlock | undefined;
  /** Such as `bank.js:12`. */
  readonly waitingPlaces: readonly string[];
}

export class Deadlocks {
  readonly #command: ScheduledCommand;
  readonly #timeLimit: TimeLimit;
  /** By the waiting lines of runs without a deadlock: where the trace shows calls of the user waiting. */
  readonly #harmless = new Map<string, readonly string[]>();
  /** By the waiting lines and the order of a run. */
  readonly #verdicts = new Map<string, Promise<Verdict>>();

  constructor(command: ScheduledCommand, timeLimit: TimeLimit = new TimeLimit()) {
    this.#command = command;
    this.#timeLimit = timeLimit;
  }

  /** Adds the deadlock to a run that would otherwise pass. */
  async judge(run: ScheduledRun): Promise<ScheduledRun> {
    return run.ended === 0 ? this.explain(run) : run;
  }

  /** Adds the deadlock also to a run that has failed anyway, unless that would take the whole time limit again. */
  async explain<Run extends ScheduledRun>(run: Run): Promise<Run> {
    const lines = keyOf(run.waitingLines);
    if (lines === '' || run.ended === 'timeLimit') return run;
    if (this.#harmless.has(lines)) return { ...run, isLeftWaiting: this.#harmless.get(lines)!.length > 0 };

    const found = await entryOf(this.#verdicts, `${lines} ${orderOf(run)}`, () => this.#findInReplay(run));
    if (found.deadlock === undefined) this.#harmless.set(lines, found.waitingPlaces);
    return { ...run, deadlock: found.deadlock, isLeftWaiting: found.waitingPlaces.length > 0 };
  }

  /** For a run that was traced to this file, which is deleted. */
  judgeTraced(run: ScheduledRun, path: string): ScheduledRun {
    const trace = run.ended === 'timeLimit' ? undefined : loadTrace(path);
    removeOwn(path);
    if (trace === undefined && run.ended === 0) this.#command.limits.add([['uncheckedWait', 'an unknown line']]);
    if (trace === undefined) return run;
    const { deadlock: found, waitingPlaces } = this.#judgeTrace(trace, run);
    return { ...run, deadlock: found, isLeftWaiting: waitingPlaces.length > 0 };
  }

  /** Takes the waiting lines of each run that has passed. Undefined if no trace of them has a call that waits. */
  describeLeftWaiting(passed: readonly ScheduledRun['waitingLines'][]): LeftWaiting | undefined {
    const byRun = passed.map((lines) => this.#harmless.get(keyOf(lines)) ?? []).filter((places) => places.length > 0);
    return byRun.length === 0 ? undefined : { runs: byRun.length, places: [...new Set(byRun.flat())] };
  }

  /** Whether the command passes without the scheduler. Only a trace shows that, if it has had a deadlock with the scheduler. */
  async passesUnscheduled(scheduled: ScheduledRun): Promise<boolean> {
    if (scheduled.deadlock === undefined) return (await this.#command.runUnscheduled()).ended === 0;
    const path = this.#command.newTracePath();
    const run = withDeadlockOfTrace(await this.#command.runUnscheduled({ trace: path }), path);
    return run.ended === 0 && run.deadlock === undefined;
  }

  async #findInReplay(run: ScheduledRun): Promise<Verdict> {
    const hurried = await this.#trace(run, false);
    const needsRealTime = hurried !== undefined && deadlockIn(hurried) === undefined && this.#needsRealTime(hurried, run.schedule);
    const trace = needsRealTime ? await this.#trace(run, true) : hurried;
    return trace === undefined ? { deadlock: undefined, waitingPlaces: [] } : this.#judgeTrace(trace, run);
  }

  #judgeTrace(trace: Trace, run: ScheduledRun): Verdict {
    const found = deadlockIn(trace);
    if (found === undefined && run.ended === 0) {
      this.#doubtYoungCycle(trace);
      this.#doubtUnknownHolders(trace);
    }
    const waits = findAllAtEnd(trace).filter(({ kind }) => kind === 'wait');
    return { deadlock: found, waitingPlaces: waits.map(({ location }) => shortLocation(location)) };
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
export function withDeadlockOfTrace(run: ScheduledRun, path: string): ScheduledRun {
  const trace = loadTrace(path);
  return { ...run, deadlock: trace && deadlockIn(trace) };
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
function deadlockIn(trace: Trace): Deadlock | undefined {
  const finding = collectFindings(trace).find(({ rule, severity }) => rule === deadlock.name && severity === 'error');
  return finding && { message: translateText(finding.message), place: finding.location && shortLocation(finding.location) };
}
