// `explore --all`: runs a small program in every order, and saves a schedule for each outcome, and the timelines of the first failure.

import { AllOrders, type ChoosingRunner } from '../../explore/orders/allOrders.ts';
import { explainOrder } from '../../explore/orders/explainOrder.ts';
import { orderOf } from '../../explore/run.ts';
import type { ChoicePlan } from '../../model/schedule/choices.ts';
import type { ExplorationReport, ExplorationVerdict } from '../../model/schedule/report.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import type { Installation } from '../installation.ts';
import { unlessCanceled } from './cancelation.ts';
import { reportOutcomes } from './reportOutcomes.ts';
import { type ExploreRequest, jobsOf, keepFailure, openSession, outcomeFilesOf, runFirst, type Session, startClock } from './session.ts';
import { withTimelines } from './timelines.ts';

/** If it is canceled, returns what is known by then. @throws HostError */
export async function exploreAllOrders(request: ExploreRequest, installation: Installation): Promise<ExplorationReport> {
  const startMs = performance.now();
  const session = openSession(request, installation);
  const { command } = session;
  const isTimeUp = startClock(request.searchMs ?? Number.POSITIVE_INFINITY);
  const search = new AllOrders(createRunner(session), { ...request, jobs: () => jobsOf(request), isTimeUp });
  try {
    await unlessCanceled(search.explore(), request.signal);
    const doubts = [...search.doubts, ...command.limits.doubts];
    const isOutputVarying = search.outcomes.hasTestReport;
    const seen = isOutputVarying ? search.outcomes.listEndings() : search.outcomes.list();
    const outcomes = reportOutcomes(seen, outcomeFilesOf(search.usualErrors, session));
    const durationMs = performance.now() - startMs;
    const verdict = await judge(search, session, installation);
    return {
      version: 1,
      ...verdict,
      outcomes,
      isOutputVarying,
      isComplete: doubts.length === 0,
      doubts,
      realFiles: command.limits.realFiles,
      servers: command.servers.all,
      hasReset: request.reset !== undefined,
      file: verdict.kind === 'failure' ? session.saving.pathIfSaved(session.path) : null,
      unsaved: session.saving.problem,
      runs: search.runs.length,
      orders: new Set(search.runs.map(orderOf)).size,
      durationMs,
      isCanceled: request.signal.aborted,
    };
  } finally {
    await command.dispose();
  }
}

function createRunner(session: Session): ChoosingRunner {
  const { command, deadlocks, request } = session;
  const choose = async (plan: ChoicePlan): Promise<ScheduledRun> => {
    const trace = command.newTracePath();
    const run = await command.choose(request.seed, plan, trace);
    const { threads } = run.schedule;
    if (threads.length > 0 && !threads.some(({ sleepsAnyTime }) => sleepsAnyTime)) command.limits.add([['unordered', 'a test runner']]);
    else if (threads.length > 1 && !command.limits.has('unordered')) command.limits.add([['unordered', 'another process']]);
    return deadlocks.judgeTraced(run, trace);
  };
  return {
    choose: (plan) => (plan.prefix.length === 0 ? runFirst(() => choose(plan), session) : choose(plan)),
    isOutOfScope: () => command.limits.has('unordered'),
  };
}

async function judge(
  { outcomes, runs, usualErrors }: AllOrders,
  session: Session,
  installation: Installation,
): Promise<ExplorationVerdict> {
  const failing = outcomes.list().find(({ error }) => error !== null)?.run;
  if (!failing) return { kind: 'noFailure', unconfirmed: 0, error: null };

  const { request } = session;
  const found = { seed: request.seed, failing, ...explainOrder(failing, runs) };
  const recordsTimelines = request.recordsTimelines && !request.signal.aborted && failing.ended !== 'timeLimit';
  const failure = recordsTimelines
    ? await withTimelines(found, usualErrors, session, installation)
    : keepFailure(found, usualErrors, session);
  return { kind: 'failure', failure };
}
