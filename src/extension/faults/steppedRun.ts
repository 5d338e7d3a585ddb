// A simulated run that the user takes step by step in the Messages view.

import { createInterface } from 'node:readline';
import * as vscode from 'vscode';
import type { StepReport } from '../../model/schedule/steps.ts';
import type { StepRequest } from '../../protocol/simulatedRuns.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { openTimeline } from '../editor/timelineEditor.ts';
import type { Timelines } from '../editor/timelines.ts';
import { allowOptions } from '../explore/confirmActions.ts';
import { type LaunchedCommand, type Launcher, launchCommand, newPaths, parseReport } from '../explore/launchSearch.ts';
import { plainText } from '../plainText.ts';
import { nameOfProgram } from '../runName.ts';
import type { ClusterChecks, ToldRun } from './clusterResult.ts';
import { exploredArguments } from './searchFaults.ts';

export class SteppedRun {
  readonly trace: vscode.Uri;
  readonly #command: LaunchedCommand;
  readonly #name: string;

  constructor(launcher: Launcher, checks: ClusterChecks) {
    const { trace, schedule } = newPaths(launcher);
    this.trace = vscode.Uri.file(trace);
    this.#name = plainText(nameOfProgram(launcher.program));
    this.#command = launchCommand(launcher, [
      'explore',
      '--step',
      ...allowOptions(launcher.context.workspaceState),
      '--out',
      schedule,
      ...exploredArguments(launcher, checks),
    ]);
  }

  /** Shows the run until it ends, which it also does with its timeline. Resolves to null if it was canceled. Rejects after an error. */
  async follow(timelines: Timelines): Promise<ToldRun | null> {
    const { child, cut, error } = this.#command;
    const lines = createInterface(child.stdout!)[Symbol.asyncIterator]();
    const next = async (): Promise<StepReport | null> => {
      for (let line = await lines.next(); !line.done; line = await lines.next()) {
        const report = parseReport<StepReport>(line.value);
        if (report !== null) return report;
      }
      return null;
    };
    let isCanceled = false;
    let report = await withCancelableProgress(this.#name, (signal, shown) => {
      shown.report({ message: vscode.l10n.t('starting the nodes') });
      signal.addEventListener('abort', () => {
        isCanceled = true;
        cut();
      });
      return next();
    });
    if (isCanceled) return null;
    if (report !== null && report.file === undefined) await openTimeline(this.trace);
    const closing = timelines.onDidClose(this.trace, () => this.take({ kind: 'quit' }));
    for (; report !== null && report.file === undefined; report = await next()) {
      timelines.find(this.trace)?.showSteps(report);
      if (report.problem !== undefined)
        void vscode.window.showWarningMessage(plainText(vscode.l10n.t('Could not take this step: {0}.', report.problem)));
    }
    closing.dispose();
    timelines.find(this.trace)?.showSteps(null);
    if (report === null) throw await error;
    const { file, failure, nowMs, trace, doubts = [], isUnchecked = false } = report;
    const sentences = failure === undefined ? [] : [{ text: { english: '{0}', values: [failure] }, atMs: nowMs, places: [] }];
    return { schedule: file!, trace, other: null, hasFailed: failure !== undefined, isUnchecked, sentences, doubts };
  }

  take(request: StepRequest): void {
    const argument = 'message' in request ? request.message : 'node' in request ? request.node : 'ms' in request ? `${request.ms}ms` : '';
    this.#command.child.stdin!.write(`${request.kind} ${argument}\n`);
  }
}
