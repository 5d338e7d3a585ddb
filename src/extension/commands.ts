// The handlers of the extension's commands.

import { join } from 'node:path';
import * as vscode from 'vscode';
import { pickCluster } from './clusters/pickCluster.ts';
import type { CommandHandlers, CommandId } from './commandTable.ts';
import { compareCommands } from './compare/compareCommands.ts';
import type { DebugRuns } from './debug/debugRuns.ts';
import { exportTrace, openInBrowser } from './editor/exportTrace.ts';
import { revealRun } from './editor/moveTimeline.ts';
import { activeTrace, openTimeline } from './editor/timelineEditor.ts';
import type { Timelines } from './editor/timelines.ts';
import { forgetAllowedActions, updateAllowedContext } from './explore/confirmActions.ts';
import { ResultView } from './explore/resultView.ts';
import { findFailure } from './failures/findFailure.ts';
import { faultCommands } from './faults/faultCommands.ts';
import { showInMessages, showInstancesAsNodes } from './fields/showInMessages.ts';
import { pathOf } from './pathOf.ts';
import { currentFile, type Program, programOfApp } from './program.ts';
import { chooseNodeInEditor } from './programs/chooseNode.ts';
import { newFromTemplate } from './programs/newFromTemplate.ts';
import { pickNpmScript } from './programs/npmScripts.ts';
import { pickProcess } from './programs/pickProcess.ts';
import { openSample } from './programs/sample.ts';
import { findingCommands } from './runs/findingCommands.ts';
import { importedExtensions, openAnyTrace } from './runs/importTrace.ts';
import { mergeTraces } from './runs/mergeTraces.ts';
import { pullFromStore } from './runs/pullFromStore.ts';
import { newestTrace, runCommands, traceOfTarget } from './runs/runCommands.ts';
import { runOrRestart } from './runs/runOrRestart.ts';
import type { RunsView } from './runs/runsView.ts';
import { type RunDependencies, startRun } from './runs/startRun.ts';
import { appOf } from './subproject.ts';
import { needsRunner, programOfSource, testOfTarget } from './tests/testAtCursor.ts';
import { smallSample } from './walkthrough.ts';

export function commandHandlers(dependencies: RunDependencies, timelines: Timelines, view: RunsView, debugRuns: DebugRuns) {
  const { activeRuns, context } = dependencies;
  const dist = join(context.extensionPath, 'dist');
  const startChosen = async (program: Program | undefined): Promise<void> => program && startRun(program, dependencies);
  const resultView = new ResultView(dependencies);
  context.subscriptions.push(resultView);
  const searchDependencies = { ...dependencies, resultView, timelines, debugRuns };
  updateAllowedContext(context.workspaceState);

  return {
    ...findingCommands(dependencies, timelines, view, () => showNoRuns(dependencies)),
    mergeTraces: (clicked, selected) => mergeTraces(view, dist, clicked, selected),
    pullFromStore: () => pullFromStore(context, dist),
    ...compareCommands(context, timelines, view),
    followResultLink: (link) => resultView.followLink(link),
    closeResult: () => resultView.close(),
    forgetAllowedActions: () => forgetAllowedActions(context.workspaceState),
    findFailure: (target, detail) => findFailure(searchDependencies, target, detail),
    ...runCommands(dependencies, view, timelines),
    runCurrentFile: (uri) => runCurrentFile(dependencies, uri instanceof vscode.Uri ? uri : undefined),
    runApp: (uri) => runApp(dependencies, uri instanceof vscode.Uri ? uri : undefined),
    runSample: async (origin) => startRun(await openSample(context, origin === 'walkthrough'), dependencies),
    runSmallSample: async () => startRun(await openSample(context, true, smallSample), dependencies),
    runNpmScript: async (uri) => startChosen(await pickNpmScript(uri instanceof vscode.Uri ? uri : undefined)),
    runCluster: async () => startChosen(await pickCluster()),
    ...faultCommands(searchDependencies),
    showInstancesAsNodes: () => showInstancesAsNodes(newestTrace(activeRuns, view)),
    showInMessages: () => showInMessages(newestTrace(activeRuns, view)),
    async switchView() {
      const timeline = timelines.newest === null ? undefined : timelines.find(timelines.newest);
      timeline?.place.reveal(false);
      timeline?.switchView();
    },
    attachToProcess: async () => startChosen(await pickProcess()),
    runTestAtCursor: async () => startChosen((await testOfTarget(dist))?.program),
    runTest: async (item, line) => startChosen((await testOfTarget(dist, item, line))?.program),
    newFromTemplate: async (id) => startChosen(await newFromTemplate(dist, id)),
    openTrace: () => openTrace(context),
    async exportTrace(target) {
      const active = target === undefined ? (activeTrace() ?? dependencies.panel.trace) : null;
      const timeline = active === null ? undefined : timelines.find(active);
      timeline?.place.reveal(false);
      if (timeline !== undefined) timeline.showExport();
      else await forTrace((trace) => exportTrace(trace, dist))(target);
    },
    openInBrowser: forTrace((trace) => openInBrowser(trace, dist, pathOf(context.globalStorageUri))),
    async showTimeline() {
      const newest = newestTrace(activeRuns, view);
      if (newest === null) return showNoRuns(dependencies);
      await revealRun(newest, dependencies.panel, timelines, false);
    },
    chooseNode: chooseNodeInEditor,
    async openManual() {
      await vscode.commands.executeCommand('markdown.showPreview', vscode.Uri.joinPath(context.extensionUri, 'docs/README.md'));
    },
  } satisfies Partial<CommandHandlers<CommandId>>;
}

/** A command for the selected file or run, or else for the active timeline. */
function forTrace(act: (trace: vscode.Uri) => Promise<void>): (target?: unknown) => Promise<void> {
  return async (target) => {
    const trace = traceOfTarget(target) ?? activeTrace();
    if (trace !== null) await act(trace);
    else void vscode.window.showInformationMessage(vscode.l10n.t('Open a trace to export it.'));
  };
}

async function runCurrentFile(dependencies: RunDependencies, uri?: vscode.Uri): Promise<void> {
  const file = await currentFile(uri);
  const program = file && (await programOfSource(dependencies.context.asAbsolutePath('dist'), file));
  if (program) await runOrRestart(program, dependencies);
}

async function runApp(dependencies: RunDependencies, uri?: vscode.Uri): Promise<void> {
  const file = uri ?? vscode.window.activeTextEditor?.document.uri;
  const app = appOf(file);
  const runsFile = app === undefined || needsRunner(await vscode.workspace.openTextDocument(file!));
  await (runsFile ? runCurrentFile(dependencies, uri) : runOrRestart(programOfApp(app), dependencies));
}

async function openTrace(context: vscode.ExtensionContext): Promise<void> {
  const picked = await vscode.window.showOpenDialog({
    canSelectMany: true,
    title: vscode.l10n.t('Open Trace'),
    filters: { [vscode.l10n.t('Concurrency traces')]: ['ctrace', ...importedExtensions] },
  });
  for (const uri of picked ?? []) await (uri.path.endsWith('.ctrace') ? openTimeline(uri) : openAnyTrace(uri, context));
}

async function showNoRuns(dependencies: RunDependencies): Promise<void> {
  const run = vscode.l10n.t('Run Current File with Timeline');
  const sample = vscode.l10n.t('Run the Sample');
  const open = vscode.l10n.t('Open Trace…');
  const answer = await vscode.window.showInformationMessage(vscode.l10n.t('No runs in this workspace yet.'), run, sample, open);
  if (answer === run) await runCurrentFile(dependencies);
  else if (answer === sample) await startRun(await openSample(dependencies.context, false), dependencies);
  else if (answer === open) await openTrace(dependencies.context);
}
