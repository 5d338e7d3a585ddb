// The commands Run Step by Step and Replay Schedule, and those that the timeline of a simulated run sends.

import * as vscode from 'vscode';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { isStepRequest, isVariation } from '../../protocol/simulatedRuns.ts';
import type { CommandHandlers } from '../commandTable.ts';
import { prepareLauncher } from '../explore/launchSearch.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import { pathOf } from '../pathOf.ts';
import { chooseSearch } from './chooseSearch.ts';
import { replaySchedule } from './replaySchedule.ts';
import { showClusterResult } from './showClusterResult.ts';
import { SteppedRun } from './steppedRun.ts';

export function faultCommands(
  dependencies: SearchDependencies,
): CommandHandlers<'runStepByStep' | 'takeStep' | 'replaySchedule' | 'varySimulatedRun'> {
  const { context, resultView, timelines } = dependencies;
  const stepped = new Map<string, SteppedRun>();
  return {
    async runStepByStep() {
      const chosen = await chooseSearch(dependencies, null, false);
      const launcher = chosen && (await prepareLauncher(chosen.program, context));
      if (!chosen || !launcher) return;
      await resultView.close();
      const steps = new SteppedRun(launcher, chosen.checks);
      stepped.set(steps.trace.toString(), steps);
      const run = await steps.follow(timelines).finally(() => stepped.delete(steps.trace.toString()));
      await showClusterResult(run && { program: chosen.program, run }, dependencies, run?.hasFailed);
    },
    takeStep: async (trace, request) => (isStepRequest(request) ? stepped.get(String(trace))?.take(request) : undefined),
    async replaySchedule(target, extra) {
      const file = target instanceof vscode.Uri ? target : await pickSchedule();
      if (file === undefined) return;
      await showClusterResult(await replaySchedule(pathOf(file), null, context, extra === 'variables'), dependencies);
    },
    async varySimulatedRun(trace, variation) {
      if (!(trace instanceof vscode.Uri) || !isVariation(variation)) return;
      await showClusterResult(await replaySchedule(pathOf(trace), variation, context), dependencies);
    },
  };
}

async function pickSchedule(): Promise<vscode.Uri | undefined> {
  const active = vscode.window.activeTextEditor?.document.uri;
  if (active?.path.endsWith(scheduleExtension)) return active;
  return (await vscode.window.showOpenDialog({ filters: { [vscode.l10n.t('Schedules')]: ['json'] } }))?.[0];
}
