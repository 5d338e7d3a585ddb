// Searches for faults that make a cluster fail, and saves the failure with its timelines.

import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatAddress } from '../../../explore/cluster/addresses.ts';
import { signatureOf } from '../../../explore/cluster/compareRuns.ts';
import { doubtsOf, unreadFields } from '../../../explore/cluster/doubts.ts';
import { parseExpectation } from '../../../explore/cluster/expectations.ts';
import { listOutcomes } from '../../../explore/cluster/outcomeOfCluster.ts';
import { FaultSearch } from '../../../explore/cluster/search.ts';
import type { ClusterRun } from '../../../explore/cluster/simulation.ts';
import { headlineOf } from '../../../explore/cluster/tellFailure.ts';
import { canceledAfterFailure } from '../../../explore/exploration.ts';
import { hasReportOfTests, shownOutput } from '../../../explore/run.ts';
import { HostError } from '../../../host/errors.ts';
import { isPortInUse } from '../../../host/explore/isPortInUse.ts';
import { passingPathOf, prepareOutputPath } from '../../../host/explore/savedFailure.ts';
import { readRecordedRun } from '../../../host/traces/readRecordedRun.ts';
import type { FaultKind } from '../../../model/kinds/faultKinds.ts';
import type { RunRules } from '../../../model/schedule/faults.ts';
import { NotSimulatedError } from '../../../model/schedule/machine.ts';
import type { ExplorationVerdict, FaultsReport, FoundFailure, TriedFaults } from '../../../model/schedule/report.ts';
import { scheduleExtension } from '../../../model/schedule/scheduleFile.ts';
import { forAudience } from '../../../model/texts/audience.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { makeTemporaryFolder, removeOwn } from '../../../ownFiles/ownFiles.ts';
import { translateText } from '../../../text/translate.ts';
import type { Installation } from '../../installation.ts';
import { standalonePage } from '../../output/htmlExport.ts';
import { writeOutput } from '../../output/output.ts';
import { exploredRunToShare } from '../../output/sharedValues.ts';
import { unlessCanceled } from '../cancelation.ts';
import { reportSeenOutcomes } from '../reportOutcomes.ts';
import { requireTests } from '../requireTests.ts';
import { Saving } from '../saving.ts';
import { type ExploreRequest, jobsOf, startClock } from '../session.ts';
import { followBand, UnreadFieldError } from './followBands.ts';
import type { Checks } from './options.ts';
import { defaultLimitMs, Session, type SessionRequest } from './session.ts';

export interface BreakRequest extends ExploreRequest {
  readonly kinds: readonly FaultKind[];
  readonly losesInner?: boolean;
  readonly repeatsInner?: boolean;
  readonly rules: RunRules;
  readonly checks: Checks;
}

const keptOutput = 8000;

/** If it is canceled, returns what is known by then. @throws HostError, UsageError, NotSimulatedError */
export async function breakCluster(
  request: BreakRequest,
  installation: Installation,
  startMs: number = performance.now(),
): Promise<FaultsReport> {
  try {
    return await searchCluster(request, installation, startMs);
  } catch (error) {
    if (!(error instanceof UnreadFieldError)) throw error;
    const checks = await unlessCanceled(followBand(sessionRequestOf(request, installation), request.rules, error.field), request.signal);
    if (checks === null) throw error;
    return breakCluster({ ...request, checks }, installation, startMs);
  }
}

function sessionRequestOf(request: BreakRequest, { preload, scheduler }: Installation): SessionRequest {
  return { ...request, preload, scheduler, limitMs: request.limitMs ?? defaultLimitMs };
}

async function searchCluster(request: BreakRequest, installation: Installation, startMs: number): Promise<FaultsReport> {
  const path = prepareOutputPath('schedule', request.cwd, request.out, 'cluster');
  const saving = new Saving();
  const session = await Session.following(sessionRequestOf(request, installation), request.rules);
  session.failStuckCalls();
  try {
    const search = new FaultSearch({
      ...request,
      jobs: jobsOf(request),
      isTimeUp: startClock(request.searchMs ?? Number.POSITIVE_INFINITY),
      run: (plan, rules) => session.run(plan, rules),
      checkBaseline: (baseline) => checkBaseline(baseline, session, request.rules),
    });
    await unlessCanceled(search.search(), request.signal);
    const { baseline, failing, unconfirmed, runs, orders } = search;
    // The timeline of a failure tells the names.
    if (failing === undefined && baseline !== undefined) await session.nameChildren(baseline, search.rules);
    const passingPath = failing === undefined && baseline?.failure === null && request.out !== undefined ? passingPathOf(path) : null;
    if (passingPath !== null) saving.save(passingPath, () => session.save(passingPath, baseline!, search.rules, []));
    const outcome: ExplorationVerdict =
      failing === undefined
        ? { kind: 'noFailure', unconfirmed: unconfirmed.length, error: unconfirmed[0] ? headlineOf(unconfirmed[0].failure!) : null }
        : { kind: 'failure', failure: await keepFailure(search, session, { path, saving }, request, installation) };
    const tried = describeSearch(search, session);
    const save = (run: ClusterRun, _: string, file: string): boolean =>
      saving.save(file, () => session.save(file, run, search.rules, session.tell(run)));
    return {
      version: 1,
      ...outcome,
      ...reportSeenOutcomes(
        search.outcomes,
        { path, save },
        listOutcomes(search.outcomes.list(), session.nameOf, session.invariants.length > 0),
      ),
      tried,
      doubts: tried.doubts,
      realFiles: tried.sharedFiles,
      file: saving.pathIfSaved(failing === undefined ? passingPath : path),
      unsaved: saving.problem,
      runs,
      orders: orders.size,
      durationMs: performance.now() - startMs,
      isCanceled: request.signal.aborted,
    };
  } finally {
    await session.cluster.dispose();
  }
}

/** A search must end neither in a failure that only the simulation has, nor in an all-clear for which nothing was checked. */
async function checkBaseline(baseline: ClusterRun, session: Session, rules: RunRules): Promise<void> {
  const { failOn } = rules;
  const { strangers, failure, values, nodes, outputs } = baseline;
  const { request, invariants } = session;
  if (failure !== null) session.cluster.checkCopy([...outputs.values()].join('\n'));
  if (nodes.every(({ hasRun }) => !hasRun)) {
    const lastLine = shownOutput([...outputs.values()].join(''), keptOutput)
      .trim()
      .split('\n')
      .at(-1)!
      .slice(0, 200);
    throw new NotSimulatedError(
      `no command has run JavaScript or TypeScript from ${request.cwd} that is not in node_modules${lastLine && `: ${lastLine}`}`,
    );
  }
  for (const { address, node } of strangers)
    if (failure !== null || (await isPortInUse(address)))
      throw new NotSimulatedError(
        `${node.name} connects to ${formatAddress(address)}, where no node listens. A database or any other program outside of the cluster is not simulated`,
      );
  if (failure !== null && !failOn.includes(failure.kind))
    throw new NotSimulatedError(`the cluster fails without any fault. ${translateText(session.tell(baseline).at(-1)!.text)}`);
  if (failure === null && [...outputs.values()].some(hasReportOfTests)) await requireTestsIn(baseline, session, rules);
  // A run that has ended early may not have reached the assignment.
  if (failure !== null && failure.isFinal !== true) return;
  for (const field of request.checks.expectations.flatMap((text) => parseExpectation(text)!.fields)) {
    const [unread] = unreadFields({ fields: [field] }, values);
    if (unread !== undefined)
      throw new UnreadFieldError(
        forAudience({ terminal: `--expect: ${translateText(unread)}`, editor: `The invariant is not valid: ${translateText(unread)}` }),
        field,
      );
  }
  if (invariants.length > 0 && values.size === 0)
    throw new NotSimulatedError(
      forAudience({
        terminal: '--invariants: no node has a state. Name its variables with --node-state',
        editor: 'No node has a state for the invariants. Select its variables in Record More…',
      }),
    );
}

async function requireTestsIn({ plan }: ClusterRun, session: Session, rules: RunRules): Promise<void> {
  const folder = makeTemporaryFolder(tmpdir());
  try {
    const trace = join(folder, 'first.ctrace');
    await session.run(plan, rules, { trace });
    requireTests(trace);
  } finally {
    removeOwn(folder);
  }
}

async function keepFailure(
  search: FaultSearch,
  session: Session,
  { path, saving }: { readonly path: string; readonly saving: Saving },
  request: BreakRequest,
  installation: Installation,
): Promise<FoundFailure> {
  const { rules, isShrunk } = search;
  const { signal, recordsTimelines, onProgress } = request;
  const failing = search.failing!;
  const stem = path.endsWith(scheduleExtension) ? path.slice(0, -scheduleExtension.length) : path;
  // The first save shows whether the folder has room for a trace.
  const isSaved = saving.save(path, () => session.save(path, failing, rules, session.tell(failing)));
  const trace = recordsTimelines && isSaved ? `${stem}-failing.ctrace` : undefined;
  if (trace !== undefined) onProgress({ phase: 'recording', runs: 0, maxRuns: null });
  const explained = session.run(failing.plan, rules, { trace, isExplained: true }).catch((error: unknown) => saving.note(error));
  const again = await unlessCanceled(explained, signal);
  const isSame = again !== null && signatureOf(again) === signatureOf(failing);
  // A trace with another outcome would show what did not happen.
  if (!isSame && trace !== undefined) removeOwn(trace);
  const run = isSame ? again : failing;
  const sentences = session.tell(run, isSame ? trace : undefined);
  if (isSaved) saving.save(path, () => session.save(path, run, rules, sentences));
  const addTimelines = async (failingTrace: string): Promise<FoundFailure['timelines']> => {
    if (!existsSync(failingTrace)) throw new HostError('OUTPUT_UNWRITABLE', `${failingTrace}: cannot be written`);
    const html = `${stem}-failing.html`;
    const passing = `${stem}-passing.ctrace`;
    await writeOutput(html, standalonePage(installation.timelinePage, exploredRunToShare(readRecordedRun(failingTrace))), 0o600);
    const calm = { seed: run.plan.seed, faults: [] };
    const untilMs = run.failure!.kind === 'hang' ? rules.durationMs : run.endMs;
    const other =
      run.applied.length === 0 ? null : await unlessCanceled(session.run(calm, { ...rules, untilMs }, { trace: passing }), signal);
    if (other?.failure) removeOwn(passing);
    return { failing: failingTrace, passing: other?.failure === null ? passing : null, html };
  };
  const timelines = isSame && trace !== undefined ? await addTimelines(trace).catch((error: unknown) => saving.note(error)) : null;
  const output = [...run.outputs].map(([node, text]) => text.replaceAll(/^(?=.)/gm, `${session.nameOf(node)} | `)).join('');
  return {
    error: headlineOf(run.failure!),
    seed: run.plan.seed,
    story: { sentence: sentences.at(-1)!.text, order: null, delays: [] },
    cluster: { kind: run.failure!.kind, faults: run.plan.faults, sentences, isShrunk },
    output: shownOutput(output, keptOutput),
    file: path,
    timelines,
  };
}

function describeSearch(
  {
    baseline,
    failing,
    hits,
    kinds,
    notApplied,
    simulatedMs,
    rules,
    knowledge,
    values,
    nodes,
    fieldsRead,
    violatedWithEnded,
    unknownReads,
    hasFailed,
    unconfirmed,
  }: FaultSearch,
  { invariants, request, cluster, nameOf }: Session,
): TriedFaults {
  const events = [...(knowledge?.events.keys() ?? [])];
  const messages = events.flatMap((event) => (event.startsWith('send ') ? [event.slice('send '.length)] : []));
  const allHits = [...hits.values()].reduce((sum, count) => sum + count, 0);
  const evidence = {
    failure: failing?.failure ?? null,
    values,
    fieldsRead,
    violatedWithEnded,
    unknownReads,
    isEndJudged: true,
    hits: allHits,
  };
  const skipsInvariants = failing === undefined && invariants.length > 0 && !rules.failOn.includes('invariant');
  return {
    doubts: [
      ...(hasFailed && failing === undefined && unconfirmed.length === 0 ? [canceledAfterFailure] : []),
      ...(skipsInvariants ? [translatableText('The invariants were not checked, because --fail-on leaves them out.')] : []),
      ...(knowledge === undefined ? [] : doubtsOf(request.checks, { ...evidence, nodes: [...nodes.values()], events: knowledge.events })),
      ...cluster.limits.doubts,
    ],
    nodes: [...new Set(baseline?.nodes.map(nameOf))],
    faults: Object.fromEntries(kinds.map((kind) => [kind, hits.get(kind) ?? 0])),
    ...(notApplied.length > 0 && { notApplied }),
    messages,
    simulatedMs,
    invariants: rules.failOn.includes('invariant')
      ? invariants.map(({ name }) => name).filter((name) => failing !== undefined || !unknownReads.has(name))
      : [],
    ...([...(baseline?.outputs.values() ?? [])].some(hasReportOfTests) && { hasTests: true }),
    failOn: rules.failOn.filter((kind) => kind !== 'invariant' && (kind !== 'hang' || rules.isEnding)),
    cutOffAfterMs: rules.isEnding ? null : rules.durationMs,
    refused: baseline?.strangers.map(({ address }) => formatAddress(address)) ?? [],
    sharedFiles: cluster.limits.realFiles,
  };
}
