// Explores a command, and saves the failure that it finds with its timelines.

import { type ExplainedFailure, Exploration } from '../../explore/exploration.ts';
import { fitsAllOrders } from '../../explore/orders/allOrders.ts';
import { classifyRun, type Run, type Runner, shownOutput } from '../../explore/run.ts';
import { TimeLimit, timeIsUp } from '../../explore/timeLimit.ts';
import { passingPathOf, rememberFile } from '../../host/explore/savedFailure.ts';
import { describeObstacle } from '../../model/schedule/keptRunner.ts';
import { type DelaysReport, defaultAllOrdersMs, type ExplorationVerdict, type SchedulesReport } from '../../model/schedule/report.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import type { Installation } from '../installation.ts';
import { unlessCanceled } from './cancelation.ts';
import { exploreAllOrders } from './exploreAllOrders.ts';
import { findRowConflicts } from './findRowConflicts.ts';
import { findVariables } from './findVariables.ts';
import { KeptRuns } from './keptRuns.ts';
import { reportSeenOutcomes } from './reportOutcomes.ts';
import {
  type ExploreRequest,
  jobsOf,
  keepFailure,
  keptOutput,
  openSession,
  outcomeFilesOf,
  requireEnded,
  runFirst,
  type Session,
  saveRun,
  startClock,
} from './session.ts';
import { withTimelines } from './timelines.ts';

export interface DelaysRequest extends ExploreRequest {
  /** Whether a small program gets the search of all orders instead. */
  readonly prefersAllOrders?: boolean;
}

/** Each run that hangs takes the whole time limit. */
const minShrinkingMs = 180_000;

/** If it is canceled, returns what is known by then. @throws HostError */
export async function exploreCommand(request: DelaysRequest, installation: Installation): Promise<SchedulesReport> {
  const report = await exploreDelays(request, installation);
  return report ?? exploreAllOrders({ ...request, maxRuns: null, searchMs: request.searchMs ?? defaultAllOrdersMs }, installation);
}

/** Resolves to null after the first run if the search of all orders takes over. */
async function exploreDelays(request: DelaysRequest, installation: Installation): Promise<DelaysReport | null> {
  const startMs = performance.now();
  const timeLimit = new TimeLimit(startClock(request.searchMs ?? Number.POSITIVE_INFINITY));
  const session = openSession(request, installation, timeLimit);
  const { command, path, saving } = session;
  let restoreFile: (() => void) | undefined;
  const keptRuns = new KeptRuns(command, () => exploration.usualErrors, request.maxRuns);
  // Another search would repeat the real actions of the first run without consent.
  const hasStayedInCopy = (): boolean => command.limits.all.length + command.servers.all.length === 0;
  const givesWay = (): boolean =>
    request.prefersAllOrders === true && exploration.runs === 1 && isSmall(exploration, session) && hasStayedInCopy();
  const exploration: Exploration = new Exploration(createRunner(session, keptRuns), {
    ...request,
    jobs: () => jobsOf(request, command.servers.all.length > 0),
    isTimeUp: () => timeLimit.isUp() || givesWay(),
    startShrinking: () => startClock(Math.max(minShrinkingMs, 5 * command.limitMs!)),
    onFailure(found: ExplainedFailure): void {
      if (request.onInterim === undefined) return;
      saving.save(path, () => {
        restoreFile ??= rememberFile(path);
      });
      request.onInterim(reportOf({ kind: 'failure', failure: keepFailure(found, exploration.usualErrors, session) }, false));
    },
  });
  const reportOf = (verdict: ExplorationVerdict, isFinal = true): DelaysReport => ({
    version: 1,
    ...verdict,
    ...(isFinal && describeOutcomes(exploration, session)),
    doubts: [
      ...exploration.doubts,
      ...(verdict.kind === 'noFailure' ? keptRuns.doubts : []),
      ...timeLimit.doubts,
      ...command.limits.doubts,
    ],
    freshProcesses: isFinal && keptRuns.obstacle ? describeObstacle(keptRuns.obstacle) : undefined,
    realFiles: command.limits.realFiles,
    servers: command.servers.all.map((server) => (isFinal ? server : { ...server, runs: undefined })),
    hasReset: request.reset !== undefined,
    ...(exploration.baseline?.failure && { failsWithoutDelays: true }),
    hasFailedOnUsedData: exploration.hasFailedOnUsedData,
    file: saving.pathIfSaved(path),
    unsaved: saving.problem,
    runs: exploration.runs,
    orders: exploration.orders,
    durationMs: performance.now() - startMs,
    isCanceled: request.signal.aborted,
  });
  try {
    await unlessCanceled(exploration.explore(), request.signal).catch((error: unknown) => {
      if (error !== timeIsUp) throw error;
    });
    if (givesWay() && !request.signal.aborted) return null;
    const { usualErrors, hasPassed, unconfirmed, waitingLines } = exploration;
    if (exploration.failure === undefined) {
      saving.save(path, () => restoreFile?.());
      const baseline =
        exploration.baseline && !hasPassed ? await withDeadlock(exploration.baseline, usualErrors, session) : exploration.baseline;
      const file = keepBaseline({ baseline, hasPassed, usualErrors }, session);
      return {
        ...reportOf(await describeWithoutFailure({ baseline, hasPassed, unconfirmed, waitingLines }, session)),
        file: saving.pathIfSaved(file),
      };
    }
    const found = { ...exploration.failure, failing: await withDeadlock(exploration.failure.failing, usualErrors, session) };
    const failure = keepFailure(found, usualErrors, session);
    if (!request.recordsTimelines || request.signal.aborted) return reportOf({ kind: 'failure', failure });
    request.onInterim?.(reportOf({ kind: 'failure', failure }, false));
    return reportOf({ kind: 'failure', failure: await withTimelines(found, usualErrors, session, installation) });
  } finally {
    await command.dispose();
  }
}

function createRunner(session: Session, keptRuns: KeptRuns): Runner {
  const { command, stuckCalls } = session;
  let baseline: ScheduledRun | undefined;
  return {
    replay: async (schedule, usesSourceMaps) => stuckCalls.judgeAgainst(await keptRuns.replay(schedule, usesSourceMaps), baseline!),
    sharesData: () => command.servers.all.length > 0,
    findVariables: (run) => findVariables(command, run),
    findRowConflicts: (run) => findRowConflicts(command, run),
    async run(plan, usesSourceMaps) {
      if (baseline !== undefined) return stuckCalls.judgeAgainst(await keptRuns.run(plan, usesSourceMaps), baseline);
      baseline = await runFirst(() => runWithinSearch(() => command.run(plan, usesSourceMaps), session), session);
      return stuckCalls.judgeAgainst(baseline, baseline);
    },
  };
}

/** The first run sets the time limit of the others, so only `--for` can stop it early. A suite of tests may just be slow, and goes on. */
async function runWithinSearch(start: () => Promise<ScheduledRun>, session: Session): Promise<ScheduledRun> {
  const { command, request } = session;
  if (request.kind === 'program' && request.searchMs !== null) command.searchEndMs = performance.now() + request.searchMs;
  try {
    return requireEnded(await start(), session);
  } finally {
    command.searchEndMs = Number.POSITIVE_INFINITY;
  }
}

function describeOutcomes(
  exploration: Exploration,
  session: Session,
): Pick<DelaysReport, 'outcomes' | 'isOutputVarying' | 'fitsAllOrders'> {
  const { outcomes, usualErrors } = exploration;
  return {
    ...reportSeenOutcomes(outcomes, outcomeFilesOf(usualErrors, session)),
    fitsAllOrders: isSmall(exploration, session),
  };
}

function isSmall({ baseline }: Exploration, { request }: Session): boolean {
  return request.kind === 'program' && baseline !== undefined && fitsAllOrders(baseline);
}

/** A deadlock can be the cause of a timeout or of a failed assertion, so the run of the report is checked for one. */
async function withDeadlock(failing: Run, usualErrors: readonly string[], { stuckCalls, request }: Session): Promise<Run> {
  const explained = await unlessCanceled(stuckCalls.explain(failing), request.signal);
  return explained?.deadlock === undefined ? failing : classifyRun(explained, usualErrors);
}

async function describeWithoutFailure(
  { baseline, hasPassed, unconfirmed, waitingLines }: Pick<Exploration, 'baseline' | 'hasPassed' | 'unconfirmed' | 'waitingLines'>,
  { stuckCalls, request, timeLimit }: Session,
): Promise<ExplorationVerdict> {
  if (hasPassed || !baseline?.failure)
    return {
      kind: 'noFailure',
      unconfirmed: unconfirmed.length,
      error: unconfirmed[0]?.failure?.error ?? null,
      leftWaiting: stuckCalls.describeLeftWaiting(waitingLines),
    };
  const passes = timeLimit.isUp() ? null : await unlessCanceled(stuckCalls.passesUnscheduled(baseline), request.signal);
  return {
    kind: 'alwaysFails',
    error: baseline.failure.error,
    output: shownOutput(baseline.output, keptOutput),
    passesUnscheduled: passes,
    hasDeadlock: baseline.deadlock !== undefined,
  };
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
