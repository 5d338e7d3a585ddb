// Entry point of the extension: registers its commands, views and editors.

import * as vscode from 'vscode';
import { cleanText } from '../model/texts/cleanText.ts';
import { editorWording } from '../text/editorWording.ts';
import { setLocale } from '../text/translate.ts';
import { registerAgentTools } from './agents/registerAgentTools.ts';
import { enableChordKeys } from './chordKeys.ts';
import { commandHandlers } from './commands.ts';
import type { CommandHandlers, CommandId } from './commandTable.ts';
import { BackgroundComparisons } from './compare/backgroundComparisons.ts';
import { CurrentRun } from './currentRun.ts';
import { DebugRuns } from './debug/debugRuns.ts';
import { debugCommands, registerDebugging } from './debug/registerDebugging.ts';
import { displayLanguage } from './displayLanguage.ts';
import { type ConnectPage, connectPage } from './editor/connectPage.ts';
import { moveCommands } from './editor/moveTimeline.ts';
import { OpenedTraces } from './editor/openedTrace.ts';
import { TimelineEditor } from './editor/timelineEditor.ts';
import { protectTimelineGroups, timelineViewType } from './editor/timelineGroups.ts';
import { TimelinePanel, timelinePanelId } from './editor/timelinePanel.ts';
import { Timelines } from './editor/timelines.ts';
import { Problems } from './findings/problems.ts';
import { registerQuickFixes } from './findings/quickFixes.ts';
import { registerFileContexts } from './lenses/fileContexts.ts';
import { LastTimings } from './lenses/lastTimings.ts';
import { registerRunLenses } from './lenses/runLenses.ts';
import { registerTimingLenses } from './lenses/timingLenses.ts';
import { pathOf } from './pathOf.ts';
import { sampleFolder } from './programs/sample.ts';
import { RecordingDebugger } from './recording/recordingDebugger.ts';
import { registerCommand } from './runCommand.ts';
import { ActiveRuns } from './runs/activeRuns.ts';
import { AutoRuns } from './runs/autoRuns.ts';
import { registerImportEditor } from './runs/importTrace.ts';
import { registerOutputLinks } from './runs/outputLinks.ts';
import { OutputWatcher } from './runs/outputWatcher.ts';
import { newestTrace } from './runs/runCommands.ts';
import { RunFindings } from './runs/runFindings.ts';
import { createRunHistory } from './runs/runHistory.ts';
import { RunsView } from './runs/runsView.ts';
import { registerStatusItem } from './runs/statusItem.ts';
import { registerTerminalRecording } from './terminalRecording/terminalRecording.ts';
import { SourceValues } from './values/sourceValues.ts';
import { whyCommands } from './values/whyCommands.ts';
import { afterWalkthroughHasOpened, openWalkthroughOnce } from './walkthrough.ts';
import { includeFolder } from './workspaceFile.ts';

/** The commands that are registered together with the lens, the quick fix or the item of the status bar that they belong to. */
type RegisteredElsewhere = 'showTiming' | 'ignoreRule' | 'showOutput' | 'startRecordingTerminals' | 'stopRecordingTerminals';

/**
 * Called once by VS Code: on the first use of a command, a view or a `.ctrace` file, but also for a terminal, a JavaScript or TypeScript
 * file, and a Node.js debug session. It therefore runs in most windows, and must be fast.
 */
export function activate(context: vscode.ExtensionContext): void {
  const { texts, language } = displayLanguage();
  setLocale(texts, language, editorWording);
  includeFolder(sampleFolder(context));
  void enableChordKeys();
  let channel: vscode.LogOutputChannel | undefined;
  const log = (): vscode.LogOutputChannel => {
    if (channel === undefined) {
      channel = vscode.window.createOutputChannel('Trace Concurrency', { log: true });
      context.subscriptions.push(channel);
    }
    return channel;
  };
  const activeRuns = new ActiveRuns();
  const traces = new OpenedTraces(context.extensionUri, log, (trace) => activeRuns.findStarted(pathOf(trace)));
  const runFindings = new RunFindings(context.workspaceState, traces);
  const view = new RunsView(activeRuns, runFindings, context);
  const comparisons = new BackgroundComparisons(context);
  const history = createRunHistory(runFindings, comparisons);
  const timelines = new Timelines();
  const values = new SourceValues();
  const current = new CurrentRun();
  const problems = new Problems(current);
  const output = new OutputWatcher(current);
  const connect: ConnectPage = (trace, place) =>
    connectPage({ context, timelines, debug: debugRuns, values, titles: runFindings, history, log }, trace, place);
  const connectTab: ConnectPage = (trace, place) => {
    connect(trace, place);
    void panel.makeRoom();
  };
  const panel = new TimelinePanel(traces, connect, context);
  const dependencies = { activeRuns, current, traces, panel, problems, output, runFindings, context, log };
  const autoRuns = new AutoRuns(dependencies);
  const debugRuns: DebugRuns = new DebugRuns(panel);
  const recordings = new RecordingDebugger(traces, timelines);
  // Loading the page again would take a second, and lose what is not in its saved state, such as the steps to undo.
  const webviewOptions = { retainContextWhenHidden: true };
  const handlers: CommandHandlers<Exclude<CommandId, RegisteredElsewhere>> = {
    ...commandHandlers(dependencies, timelines, view, debugRuns),
    ...debugCommands(autoRuns),
    ...whyCommands(timelines, traces, values, () => newestTrace(activeRuns, view)),
    ...moveCommands(panel, timelines),
    debugRecording: (target, start) => recordings.start(target, start),
  };
  context.subscriptions.push(
    activeRuns,
    autoRuns,
    recordings,
    view,
    runFindings,
    comparisons,
    problems,
    values,
    output,
    current,
    activeRuns.onChange(() => problems.updateHeadline()),
    panel.onDidSetTrace((trace) => current.set(trace)),
    protectTimelineGroups(),
    registerFileContexts(),
    registerDebugging(debugRuns, autoRuns, context.extensionPath),
    registerQuickFixes(problems, context.extensionUri),
    registerOutputLinks(timelines),
    registerImportEditor(context),
    registerAgentTools(context),
    registerTimingLenses(
      new LastTimings(activeRuns, current, traces, (error) => log().warn(`Could not read the timings: ${error}`)),
      timelines,
    ),
    // On one line, VS Code shows the lenses of the newest provider first.
    registerRunLenses(),
    registerStatusItem(activeRuns),
    registerTerminalRecording(context, autoRuns),
    vscode.window.registerCustomEditorProvider(timelineViewType, new TimelineEditor(traces, connectTab), {
      supportsMultipleEditorsPerDocument: true,
      webviewOptions,
    }),
    vscode.window.registerWebviewViewProvider(timelinePanelId, panel, { webviewOptions }),
    ...Object.entries(handlers).map(([id, handler]) =>
      registerCommand(id as CommandId, (...args) =>
        afterWalkthroughHasOpened(() => (handler as (...args: unknown[]) => Promise<unknown>)(...args)).catch((error) =>
          showError(error, log()),
        ),
      ),
    ),
  );
  void panel.restore();
  openWalkthroughOnce(context);
}

/** Shows an unexpected error, and writes it to the output channel with its stack. */
function showError(error: unknown, log: vscode.LogOutputChannel): void {
  log.error(error instanceof Error ? error : String(error));
  const message = cleanText(error instanceof Error ? error.message : String(error));
  const show = vscode.l10n.t('Show Output');
  void vscode.window.showErrorMessage(vscode.l10n.t('Trace Concurrency: {0}', message), show).then((answer) => {
    if (answer === show) log.show();
  });
}
