// `explore --all`: runs a small program in every order, and saves a schedule for each outcome, and the timelines of the first failure.

import { AllOrders, type OrdersState } from '../../explore/orders/allOrders.ts';
import { explainOrder } from '../../explore/orders/explainOrder.ts';
import { timeIsUp } from '../../explore/timeLimit.ts';
import { identifySearch, readSearchState, type SearchIdentity, saveSearch, statePathOf } from '../../host/explore/savedSearch.ts';
import { describeObstacle } from '../../model/schedule/keptRunner.ts';
import type { Limit } from '../../model/schedule/limits.ts';
import type { AllOrdersReport, ExplorationVerdict } from '../../model/schedule/report.ts';
import type { Installation } from '../installation.ts';
import { unlessCanceled } from './cancelation.ts';
import { OrderRunner, WarmRunDiffers } from './orderRunner.ts';
import { reportOutcomes } from './reportOutcomes.ts';
import { type ExploreRequest, jobsOf, keepFailure, openSession, outcomeFilesOf, type Session, startClock } from './session.ts';
import { withTimelines } from './timelines.ts';

export interface AllOrdersRequest extends ExploreRequest {
  /** The path of the state that an earlier search has saved. */
  readonly continued?: string | undefined;
}

interface SavedState extends OrdersState {
  readonly limits: readonly Limit[];
  /** Of all searches so far, like the number of runs. */
  readonly durationMs: number;
}

/** Starting another warm process takes as long as so many runs. */
const runsBeforeFurtherJobs = 30;

/** If it is canceled, returns what is known by then. @throws HostError */
export async function exploreAllOrders(request: AllOrdersRequest, installation: Installation): Promise<AllOrdersReport> {
  const startMs = performance.now();
  // A file that was written just before has a time with a fraction.
  const startedAtMs = Date.now() + 1;
  const identify = (): SearchIdentity => identifySearch({ ...request, ...installation }, request.seed, startedAtMs);
  const saved = request.continued === undefined ? undefined : (readSearchState(request.continued, identify()) as SavedState);
  const session = openSession(request, installation);
  const { command, saving } = session;
  try {
    command.limits.add(saved?.limits ?? []);
    const runner = new OrderRunner(session);
    const search = await searchOrders(runner, saved, session);
    command.searchEndMs = Number.POSITIVE_INFINITY;
    const doubts = [...search.doubts, ...command.limits.doubts];
    const isOutputVarying = search.outcomes.hasTestReport;
    const seen = isOutputVarying ? search.outcomes.listEndings() : search.outcomes.list();
    const outcomes = reportOutcomes(seen, outcomeFilesOf(search.usualErrors, session));
    const durationMs = (saved?.durationMs ?? 0) + performance.now() - startMs;
    const state = keepState(search, durationMs, identify, session);
    const verdict = await judge(search, session, installation);
    return {
      version: 1,
      ...verdict,
      outcomes,
      isOutputVarying,
      isComplete: doubts.length === 0,
      doubts,
      state,
      limit: search.state === undefined ? undefined : limitOf(search, saved, request),
      freshProcesses: runner.obstacle && search.runs > 1 ? describeObstacle(runner.obstacle) : undefined,
      realFiles: command.limits.realFiles,
      servers: command.servers.all,
      hasReset: request.reset !== undefined,
      file: verdict.kind === 'failure' ? saving.pathIfSaved(session.path) : null,
      unsaved: saving.problem,
      runs: search.runs,
      orders: search.runs,
      durationMs,
      isCanceled: request.signal.aborted,
    };
  } finally {
    await command.dispose();
  }
}

/** If the warm process turns out to be unreliable, it starts again with new processes, and does not trust the saved state either. */
async function searchOrders(runner: OrderRunner, saved: SavedState | undefined, session: Session): Promise<AllOrders> {
  const { command, request } = session;
  let isTimeUp = (): boolean => false;
  const jobs = (): number => (runner.isWarm && search.runs < runsBeforeFurtherJobs ? 1 : jobsOf(request));
  const search: AllOrders = new AllOrders(runner, { ...request, jobs, isTimeUp: () => isTimeUp() });
  const explore = async (): Promise<void> => {
    if (saved !== undefined) await search.restore(saved);
    const searchMs = request.searchMs ?? Number.POSITIVE_INFINITY;
    isTimeUp = startClock(searchMs);
    command.searchEndMs = performance.now() + searchMs;
    await search.explore();
    await runner.checkFirstOrder();
    if (!search.hasPassed) return;
    for await (const run of runner.runWithExtremeSleeps()) {
      search.addIfFailing(run);
      if (!search.hasPassed || isTimeUp()) return;
    }
  };
  try {
    await unlessCanceled(explore(), request.signal);
    return search;
  } catch (error) {
    if (error === timeIsUp) return search;
    if (!(error instanceof WarmRunDiffers)) throw error;
    return searchOrders(runner, undefined, session);
  }
}

/** For a search that could have gone on. */
function limitOf({ runs }: AllOrders, saved: SavedState | undefined, request: ExploreRequest): AllOrdersReport['limit'] {
  const { maxRuns, searchMs, signal } = request;
  if (signal.aborted) return undefined;
  const earlierRuns = saved?.outcomes.reduce((sum, outcome) => sum + outcome.runs, 0) ?? 0;
  const hasRunsLeft = maxRuns === null || runs - earlierRuns < maxRuns;
  return hasRunsLeft && searchMs !== null ? { ms: searchMs } : { runs: maxRuns! };
}

/** Returns the path of the saved state, if there is one. */
function keepState(
  { state }: AllOrders,
  durationMs: number,
  identify: () => SearchIdentity,
  { path, command, saving }: Session,
): string | undefined {
  if (state === undefined) return undefined;
  const statePath = statePathOf(path);
  // The order of a stopped run is still open.
  const limits = command.limits.all.filter(([kind]) => kind !== 'stoppedRun');
  const isSaved = saving.save(statePath, () => saveSearch(statePath, identify(), { ...state, limits, durationMs } satisfies SavedState));
  return isSaved ? statePath : undefined;
}

async function judge(
  { outcomes, passing, usualErrors }: AllOrders,
  session: Session,
  installation: Installation,
): Promise<ExplorationVerdict> {
  const failing = outcomes.list().find(({ error, run }) => error !== null && run !== null)?.run;
  if (!failing) return { kind: 'noFailure', unconfirmed: 0, error: null };

  const { request } = session;
  const found = { seed: failing.schedule.seed, failing, ...explainOrder(failing, passing) };
  const recordsTimelines = request.recordsTimelines && !request.signal.aborted && failing.ended !== 'timeLimit';
  const failure = recordsTimelines
    ? await withTimelines(found, usualErrors, session, installation)
    : keepFailure(found, usualErrors, session);
  return { kind: 'failure', failure };
}
