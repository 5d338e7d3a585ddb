// Explores a command, and saves the failure that it finds with its timelines.

import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { type ExplainedFailure, Exploration } from '../../explore/exploration.ts';
import { classifyRun, errorLine, failureToSave, linesOf, type Run, type Runner } from '../../explore/run.ts';
import { checksumOf } from '../../explore/savedErrors.ts';
import { HostError } from '../../host/errors.ts';
import { passingPathOf, prepareSchedulePath, rememberFile, saveFailure } from '../../host/explore/savedFailure.ts';
import { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import type { LimitListener } from '../../host/explore/seenLimits.ts';
import type { ServerListener } from '../../host/explore/seenServers.ts';
import type { CommandRequest } from '../../host/explore/slots.ts';
import type {
  DecidingEvent,
  ExplorationOutcome,
  ExplorationProgress,
  ExplorationReport,
  FailureExplanation,
  FoundFailure,
} from '../../model/schedule/report.ts';
import { translateText } from '../../text/translate.ts';
import type { Installation } from '../installation.ts';
import { unlessCanceled } from './cancelation.ts';
import { Deadlocks } from './deadlocks.ts';
import { findRowConflicts } from './findRowConflicts.ts';
import { findVariables } from './findVariables.ts';
import { withSwappedCommands } from './swappedCommands.ts';
import { recordTimelines } from './timelines.ts';

export interface ExploreRequest extends Omit<CommandRequest, 'preload' | 'scheduler'>, LimitListener, ServerListener {
  readonly seed: number;
  readonly maxRuns: number | null;
  readonly searchMs: number | null;
  /** These three have defaults. */
  readonly jobs: number | null;
  readonly limitMs: number | null;
  readonly out: string | undefined;
  readonly recordsTimelines: boolean;
  readonly onProgress: (progress: ExplorationProgress) => void;
  /** Gets what is known of a failure before the search has ended. Its schedule is saved by then. */
  readonly onInterim?: ((report: ExplorationReport) => void) | undefined;
}

const firstLimitMs = 120_000;
const minLimitMs = 10_000;
/** Each run that hangs takes the whole time limit. */
const minShrinkingMs = 180_000;
const maxDefaultJobs = 8;
const keptOutput = 8000;

/** If it is canceled, returns what is known by then. @throws HostError */
export async function exploreCommand(request: ExploreRequest, installation: Installation): Promise<ExplorationReport> {
  const startMs = performance.now();
  const path = prepareSchedulePath(request.cwd, request.out, request.command[0]);
  const command = new ScheduledCommand({ ...request, preload: installation.preload, scheduler: installation.scheduler });
  const deadlocks = new Deadlocks(command);
  const session: Session = { command, deadlocks, path, request };
  let restoreFile: (() => void) | undefined;
  const exploration: Exploration = new Exploration(createRunner(session), {
    ...request,
    jobs: () => jobsOf(request, command.servers.all.length > 0),
    isTimeUp: startClock(request.searchMs ?? Number.POSITIVE_INFINITY),
    startShrinking: () => startClock(Math.max(minShrinkingMs, 5 * command.limitMs!)),
    onFailure(found: ExplainedFailure): void {
      if (request.onInterim === undefined) return;
      restoreFile ??= rememberFile(path);
      request.onInterim(reportOf({ kind: 'failure', failure: keepFailure(found, exploration.usualErrors, session) }));
    },
  });
  const reportOf = (outcome: ExplorationOutcome): ExplorationReport => ({
    version: 1,
    ...outcome,
    doubts: [...exploration.doubts, ...command.limits.doubts],
    realFiles: command.limits.realFiles,
    servers: command.servers.all,
    hasReset: request.reset !== undefined,
    hasFailedOnUsedData: exploration.hasFailedOnUsedData,
    file: path,
    runs: exploration.runs,
    orders: exploration.orders,
    durationMs: performance.now() - startMs,
    isCanceled: request.signal.aborted,
  });
  try {
    await unlessCanceled(exploration.explore(), request.signal);
    const { usualErrors, hasPassed, unconfirmed, waitingLines } = exploration;
    if (exploration.failure === undefined) {
      restoreFile?.();
      const baseline =
        exploration.baseline && !hasPassed ? await withDeadlock(exploration.baseline, usualErrors, session) : exploration.baseline;
      const file = keepBaseline({ baseline, hasPassed, usualErrors }, session);
      return { ...reportOf(await describeWithoutFailure({ baseline, hasPassed, unconfirmed, waitingLines }, session)), file };
    }
    const found = { ...exploration.failure, failing: await withDeadlock(exploration.failure.failing, usualErrors, session) };
    const failure = keepFailure(found, usualErrors, session);
    if (!request.recordsTimelines || request.signal.aborted) return reportOf({ kind: 'failure', failure });
    request.onInterim?.(reportOf({ kind: 'failure', failure }));
    request.onProgress({ phase: 'recording', runs: 0, maxRuns: null });
    const timelines = await recordTimelines({ command, usualErrors, signal: request.signal }, found, path, installation);
    const story = withSwappedCommands(found.story, timelines);
    const explained = story === found.story ? failure : keepFailure({ ...found, story }, usualErrors, session);
    return reportOf({ kind: 'failure', failure: { ...explained, timelines } });
  } finally {
    await command.dispose();
  }
}

export function jobsOf({ isInPlace, jobs, reset }: ExploreRequest, hasOutsideServer = false): number {
  if (isInPlace) return 1;
  const wouldDisturbEachOther = hasOutsideServer || reset !== undefined;
  return jobs ?? (wouldDisturbEachOther ? 1 : Math.min(availableParallelism(), maxDefaultJobs));
}

/** Returns a function that says whether this time has passed. */
export function startClock(ms: number): () => boolean {
  const endMs = performance.now() + ms;
  return () => performance.now() > endMs;
}

/** The first run sets the time limit of the others, and shows whether there is anything to schedule. */
function createRunner({ command, deadlocks, request: { limitMs, cwd } }: Session): Runner {
  let isFirst = true;
  command.limitMs = limitMs ?? firstLimitMs;
  return {
    replay: async (schedule) => deadlocks.judge(await command.replay(schedule)),
    sharesData: () => command.servers.all.length > 0,
    findVariables: (run) => findVariables(command, run),
    findRowConflicts: (run) => findRowConflicts(command, run),
    async run(plan, usesSourceMaps) {
      if (!isFirst) return deadlocks.judge(await command.run(plan, usesSourceMaps));
      isFirst = false;
      const startMs = performance.now();
      const run = await command.run(plan, usesSourceMaps);
      command.limitMs = limitMs ?? Math.min(firstLimitMs, Math.max(minLimitMs, 10 * (performance.now() - startMs)));
      if (run.schedule.threads.length > 0) return deadlocks.judge(run);
      const lines = linesOf(run.output);
      const reason = (lines.find((line) => errorLine.test(line)) ?? lines.at(-1))?.slice(0, 200);
      const problem = `expected the command to run JavaScript or TypeScript from ${cwd} that is not in node_modules (to explore a package, start in its folder), but it ended (${run.ended}) without doing so`;
      throw new HostError('INPUT_MISSING', reason === undefined ? problem : `${problem}: ${reason}`);
    },
  };
}

/** A deadlock can be the cause of a timeout or of a failed assertion, so the run of the report is checked for one. */
async function withDeadlock(failing: Run, usualErrors: readonly string[], { deadlocks, request }: Session): Promise<Run> {
  const explained = await unlessCanceled(deadlocks.explain(failing), request.signal);
  return explained?.deadlock === undefined ? failing : classifyRun(explained, usualErrors);
}

async function describeWithoutFailure(
  { baseline, hasPassed, unconfirmed, waitingLines }: Pick<Exploration, 'baseline' | 'hasPassed' | 'unconfirmed' | 'waitingLines'>,
  { deadlocks, request }: Session,
): Promise<ExplorationOutcome> {
  if (hasPassed || !baseline?.failure)
    return {
      kind: 'noFailure',
      unconfirmed: unconfirmed.length,
      error: unconfirmed[0]?.failure?.error ?? null,
      leftWaiting: deadlocks.describeLeftWaiting(waitingLines),
    };
  const passes = await unlessCanceled(deadlocks.passesUnscheduled(baseline), request.signal);
  return {
    kind: 'alwaysFails',
    error: baseline.failure.error,
    output: baseline.output.slice(-keptOutput),
    passesUnscheduled: passes === true,
    hasDeadlock: baseline.deadlock !== undefined,
  };
}

interface Session {
  readonly command: ScheduledCommand;
  readonly deadlocks: Deadlocks;
  /** Of the schedule's file. */
  readonly path: string;
  readonly request: ExploreRequest;
}

/** `thread`: the one that waits for a debugger. */
function saveRun(run: Run, summary: string, usualErrors: readonly string[], { command, path, request }: Session, thread?: string): void {
  const { threads } = run.schedule;
  // A loader can have threads of its own.
  const ofUser = threads.find(({ sites }) => Object.values(sites).some(({ userCode }) => userCode !== null)) ?? threads[0];
  saveFailure(path, {
    summary,
    failure: failureToSave(run),
    usualErrors: usualErrors.map(checksumOf),
    thread: thread ?? ofUser?.name ?? '',
    cwd: request.cwd,
    command: request.command,
    isProgram: request.kind === 'program',
    limitMs: Math.ceil(command.limitMs!),
    ...run.schedule,
    threads: threads.map((logged) => ({ ...logged, origins: undefined })),
  });
}

/** Saves the run without delays if all runs have failed, or if `--out` asks for a schedule. Returns its path if it has. */
function keepBaseline(
  { baseline, hasPassed, usualErrors }: Pick<Exploration, 'baseline' | 'hasPassed' | 'usualErrors'>,
  session: Session,
): string | null {
  if (baseline === undefined || (hasPassed && session.request.out === undefined)) return null;
  const path = hasPassed ? passingPathOf(session.path) : session.path;
  if (path === null) return null;
  saveRun(baseline, `The run without delays has ${baseline.failure === null ? 'passed' : 'failed'}.`, usualErrors, { ...session, path });
  return path;
}

function keepFailure({ seed, story, failing }: ExplainedFailure, usualErrors: readonly string[], session: Session): FoundFailure {
  saveRun(failing, translateText(story.sentence), usualErrors, session, (story.order?.[0] ?? story.delays[0])?.thread);
  return {
    error: failing.failure!.error,
    seed,
    story: withAbsolutePlaces(story, session.request.cwd),
    output: failing.output.slice(-keptOutput),
    file: session.path,
    timelines: null,
  };
}

function withAbsolutePlaces({ sentence, order, delays }: FailureExplanation, cwd: string): FailureExplanation {
  const locate = (event: DecidingEvent): DecidingEvent => ({
    ...event,
    place: event.place && { ...event.place, file: resolve(cwd, event.place.file) },
  });
  return { sentence, order: order && [locate(order[0]), locate(order[1])], delays: delays.map(locate) };
}
