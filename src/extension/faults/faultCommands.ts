// The search for faults, the commands Run Step by Step and Replay Schedule, and those of their result.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { isStepRequest, isVariation } from '../../protocol/simulatedRuns.ts';
import type { CommandHandler } from '../commandHandler.ts';
import type { DebugRuns } from '../debug/debugRuns.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import { revealSource } from '../editor/revealSource.ts';
import type { TimelinePanel } from '../editor/timelinePanel.ts';
import type { Timelines } from '../editor/timelines.ts';
import { moreRuns } from '../explore/exploration.ts';
import { ResultView } from '../explore/explorationView.ts';
import { prepareLauncher } from '../explore/launchSearch.ts';
import { debugFailure, replayFailure } from '../explore/repeatFailure.ts';
import { pathOf } from '../pathOf.ts';
import { traceOfTarget } from '../runs/runCommands.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { chooseSearch } from './chooseSearch.ts';
import type { ClusterResult, Search, ToldRun } from './clusterResult.ts';
import { faultPage, faultPageCommands } from './faultPage.ts';
import { asExploration, replaySchedule } from './replaySchedule.ts';
import { searchFaults } from './searchFaults.ts';
import { SteppedRun } from './steppedRun.ts';

export function faultCommands(
  dependencies: RunDependencies,
  timelines: Timelines,
  debugRuns: DebugRuns,
): Readonly<Record<string, CommandHandler>> {
  const { context, panel } = dependencies;
  const view = new ResultView<ClusterResult>(
    {
      viewId: 'traceConcurrency.faults',
      commands: faultPageCommands,
      kindOf: ({ run }) => (run === null ? 'noFailure' : 'run'),
      pageOf: faultPage,
    },
    dependencies,
  );
  context.subscriptions.push(view);
  const show = async (result: ClusterResult | null, opensTrace = true): Promise<void> => {
    if (result === null) return;
    await vscode.commands.executeCommand('traceConcurrency.closeExploration');
    await view.show(result);
    void vscode.commands.executeCommand('traceConcurrency.refreshRuns');
    if (opensTrace && result.run?.trace) await revealRun(vscode.Uri.file(result.run.trace), panel, timelines, false);
  };
  const search = async (wanted: Search | undefined): Promise<void> => {
    const result = wanted === undefined ? null : await searchFaults(wanted, context);
    await show(result);
    const report = result?.search?.report;
    if (report?.kind !== 'noFailure' || report.isCanceled || report.file === null) return;
    // The run without faults shows what was searched.
    const trace = (await replaySchedule(report.file, null, context))?.run?.trace;
    if (trace) await revealRun(vscode.Uri.file(trace), panel, timelines, false);
  };
  const forRun =
    (act: (run: ToldRun, ...args: unknown[]) => Promise<unknown>): CommandHandler =>
    async (...args) =>
      void (view.shown?.run && (await act(view.shown.run, ...args)));
  const stepped = new Map<string, SteppedRun>();
  return {
    breakCluster: async (target) => search(await chooseSearch(dependencies, traceOfTarget(target), true)),
    breakClusterAgain: () => search(view.shown?.search),
    async breakClusterMore() {
      const last = view.shown?.search;
      await search(last && { ...last, seed: last.seed + last.report.runs, runs: moreRuns });
    },
    async runStepByStep() {
      const chosen = await chooseSearch(dependencies, null, false);
      const launcher = chosen && (await prepareLauncher(chosen.program, context));
      if (!chosen || !launcher) return;
      await view.close();
      const steps = new SteppedRun(launcher, chosen.checks);
      stepped.set(steps.trace.toString(), steps);
      const run = await steps.follow(timelines).finally(() => stepped.delete(steps.trace.toString()));
      await show(run && { program: chosen.program, run }, run?.hasFailed);
    },
    takeStep: async (trace, request) => (isStepRequest(request) ? stepped.get(String(trace))?.take(request) : undefined),
    async replaySchedule(target, extra) {
      const file = target instanceof vscode.Uri ? target : await pickSchedule();
      if (file !== undefined) await show(await replaySchedule(pathOf(file), null, context, extra === 'variables'));
    },
    async varySimulatedRun(trace, variation) {
      if (trace instanceof vscode.Uri && isVariation(variation)) await show(await replaySchedule(pathOf(trace), variation, context));
    },
    closeFaults: () => view.close(),
    showFaultSentence: forRun((run, at, place) => showSentence(run, Number(at), place, panel, timelines)),
    debugSimulatedRun: forRun(async (run) => {
      const failed = await asExploration(run, context);
      if (failed !== null) await debugFailure(failed, dependencies, debugRuns);
    }),
    replaySimulatedRun: forRun(async (run) => {
      const failed = await asExploration(run, context);
      if (failed !== null) await replayFailure(failed, context.asAbsolutePath('dist'));
    }),
    compareSimulatedRuns: forRun(async ({ other, trace }) => {
      if (other && trace)
        await vscode.commands.executeCommand('traceConcurrency.compareTraces', undefined, [other, trace].map(vscode.Uri.file));
    }),
    saveSchedule: forRun(saveSchedule),
  };
}

async function pickSchedule(): Promise<vscode.Uri | undefined> {
  const active = vscode.window.activeTextEditor?.document.uri;
  if (active?.path.endsWith(scheduleExtension)) return active;
  return (await vscode.window.showOpenDialog({ filters: { [vscode.l10n.t('Schedules')]: ['json'] } }))?.[0];
}

/** Without `place`, selects what the sentence tells of in the Messages view. */
async function showSentence(
  { sentences, trace, hasFailed }: ToldRun,
  at: number,
  place: unknown,
  panel: TimelinePanel,
  timelines: Timelines,
): Promise<void> {
  const sentence = sentences[at];
  if (sentence === undefined) return;
  const uri = trace === null ? null : vscode.Uri.file(trace);
  const location = typeof place === 'number' ? sentence.places[place] : undefined;
  if (location !== undefined) return revealSource(location, uri === null ? undefined : timelines.find(uri)?.place.column());
  if (uri === null) return;
  await revealRun(uri, panel, timelines, false);
  timelines.find(uri)?.showFault(sentence.atMs * 1e6, hasFailed && at === sentences.length - 1);
}

async function saveSchedule({ schedule }: ToldRun): Promise<void> {
  const source = vscode.Uri.file(schedule);
  const folder = vscode.workspace.getWorkspaceFolder(source)?.uri;
  const defaultUri = folder === undefined ? source : vscode.Uri.joinPath(folder, basename(schedule));
  const target = await vscode.window.showSaveDialog({ defaultUri, filters: { [vscode.l10n.t('Schedules')]: ['json'] } });
  if (target !== undefined && target.toString() !== source.toString()) await vscode.workspace.fs.copy(source, target, { overwrite: true });
}
