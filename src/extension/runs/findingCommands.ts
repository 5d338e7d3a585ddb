// Commands that connect source code, findings and the timeline.

import { once } from 'node:events';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as vscode from 'vscode';
import type { Overview, SourceRange } from '../../protocol/timelineSource.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import type { CommandHandlers } from '../commandTable.ts';
import { showTarget } from '../editor/showTarget.ts';
import { activeTrace, openTimeline } from '../editor/timelineEditor.ts';
import type { Timelines } from '../editor/timelines.ts';
import { showDifference, sourceAccessOf, withSources } from '../editor/traceSources.ts';
import { readRepeatedly } from '../findings/followFindings.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf } from '../program.ts';
import type { RunNode } from '../readRun.ts';
import { readRunAt } from '../readRun.ts';
import { RecordedSources } from '../recordedSources.ts';
import { runCommand } from '../runCommand.ts';
import { nameOfRun } from '../runName.ts';
import { namesOf } from '../workspaceFile.ts';
import { newestTrace } from './runCommands.ts';
import type { RunsView } from './runsView.ts';
import type { RunDependencies } from './startRun.ts';

/** @param showNoRuns - shows a message that there are no runs yet */
export function findingCommands(
  dependencies: RunDependencies,
  timelines: Timelines,
  view: RunsView,
  showNoRuns: () => Promise<void>,
): CommandHandlers<'showFinding' | 'showInTimeline' | 'showInTimelinePrevious' | 'showFindings' | 'clearFindings'> {
  const { activeRuns, problems, traces } = dependencies;

  async function showLine(step: 1 | -1): Promise<void> {
    const editor = vscode.window.activeTextEditor;
    if (editor === undefined || editor.document.uri.scheme !== 'file') {
      void vscode.window.showInformationMessage(vscode.l10n.t('Place the cursor on a line of source code, then try again.'));
      return;
    }
    const trace = timelines.newest ?? newestTrace(activeRuns, view);
    if (trace === null) return showNoRuns();
    await withSources(traces.acquire(trace), (sources) => showCursorLine(timelines, trace, editor, step, sources));
  }

  /** Shows the findings of the selected, active or newest trace in the Problems panel. */
  async function showFindings(node?: RunNode): Promise<void> {
    const trace = node?.kind === 'run' ? vscode.Uri.file(node.run.file) : (activeTrace() ?? newestTrace(activeRuns, view));
    if (trace === null) return showNoRuns();
    await showProblems(dependencies, trace);
  }

  return {
    showFinding: (trace, id) => showFinding(timelines, trace, id),
    showInTimeline: () => showLine(1),
    showInTimelinePrevious: () => showLine(-1),
    showFindings,
    clearFindings: async () => problems.clear(),
  };
}

/** Selects the evidence of a finding. The arguments come from the link in the Problems panel. */
async function showFinding(timelines: Timelines, trace: unknown, id: unknown): Promise<void> {
  if (typeof trace !== 'string' || typeof id !== 'string') return;
  const uri = vscode.Uri.parse(trace, true);
  const shown = await showTarget(timelines, uri, { kind: 'finding', id }, { step: 1, preserveFocus: false });
  if (shown?.total === 0) void vscode.window.showInformationMessage(vscode.l10n.t('This finding is no longer in {0}.', nameOfTrace(uri)));
}

async function showCursorLine(
  timelines: Timelines,
  trace: vscode.Uri,
  editor: vscode.TextEditor,
  step: 1 | -1,
  sources?: RecordedSources,
): Promise<void> {
  const line = editor.selection.active.line;
  const range = await sourceRangeAt(editor.document, line, sources);
  for (const file of range.files) {
    const local = sources?.find(file);
    if (local?.isChanged) showDifference(file, local);
  }
  // Keeps the focus in the source, so that repeating the shortcut selects the next item.
  const shown = await showTarget(timelines, trace, { kind: 'source', range }, { step, preserveFocus: true });
  if (shown === null) return;
  const run = nameOfTrace(trace);
  const location = `${basename(editor.document.uri.path)}:${line + 1}`;
  if (shown.total === 0) void vscode.window.showInformationMessage(vscode.l10n.t('No task ran at {0} in {1}.', location, run));
  else vscode.window.setStatusBarMessage(vscode.l10n.t('{0}: match {1} of {2} on the timeline', location, shown.at, shown.total), 8000);
}

async function showProblems({ traces, problems, runFindings }: RunDependencies, trace: vscode.Uri): Promise<void> {
  const manifest = readRunAt(pathOf(trace))?.manifest ?? null;
  const command = manifest?.command ?? [];
  const name = nameOfTrace(trace);
  const run = { program: identityOf({ args: command, cwd: manifest?.cwd ?? trace.toString() }), name, trace };
  let show: ReturnType<typeof problems.follow> | undefined;
  let count = 0;
  let none = '';
  let hasValues = false;
  const { done, stop } = readRepeatedly(traces.acquire(trace), async (source) => {
    const findings = await source.findings();
    // Only then is it known whether a rule has reached a limit.
    const overview = await source.overview();
    const sources = new RecordedSources(await source.recordedFiles(), sourceAccessOf(trace));
    count = findings.length;
    none = describeNoFindings(overview, name);
    hasValues = overview.values === 'recorded';
    // The findings of another run stay if this trace is unreadable, or the user cancels.
    show ??= problems.follow(run, () => false);
    show(findings, sources);
    runFindings.set(pathOf(trace), findings, overview);
  });
  if ((await showProgress(done, stop)) === 'cancelled') return;
  if (count === 0) void showNoFindings(none, trace, hasValues);
  else await vscode.commands.executeCommand('workbench.panel.markers.view.focus');
}

function describeNoFindings({ whyUnchecked, gaps, excerpt }: Overview, name: string): string {
  if (whyUnchecked !== undefined) return `${whyUnchecked}.`;
  const isWhole = gaps.length === 0 && excerpt === null;
  return isWhole ? vscode.l10n.t('No findings in {0}.', name) : vscode.l10n.t('No findings in the checked part of {0}.', name);
}

async function showNoFindings(message: string, trace: vscode.Uri, hasValues: boolean): Promise<void> {
  const [advice, action] = hasValues
    ? [vscode.l10n.t('Click a line of output, or a value of a selected call, to see where it came from.'), vscode.l10n.t('Open Timeline')]
    : [
        vscode.l10n.t('Run the program again with its variables recorded, then click the wrong value to see where it came from.'),
        vscode.l10n.t('Record More…'),
      ];
  if ((await vscode.window.showInformationMessage(`${message} ${vscode.l10n.t('Wrong result?')} ${advice}`, action)) !== action) return;
  await (hasValues ? openTimeline(trace) : runCommand('runAgainWith', trace, 'variables'));
}

/** Shorter operations show no progress. */
const progressDelayMs = 1000;

/** Waits for `analysis`. If it takes long, shows progress and lets the user cancel it. */
async function showProgress(analysis: Promise<void>, stop: () => void): Promise<'done' | 'cancelled'> {
  const done = analysis.then((): 'done' => 'done');
  const first = await Promise.race([done, sleep(progressDelayMs, 'late' as const)]);
  if (first === 'done') return first;
  return withCancelableProgress(vscode.l10n.t('Analyzing the trace'), (signal) => {
    signal.addEventListener('abort', stop);
    return Promise.race([done, once(signal, 'abort').then(() => 'cancelled' as const)]);
  });
}

/** The display name of the run. */
function nameOfTrace(trace: vscode.Uri): string {
  const run = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  return run === null ? basename(trace.path, '.ctrace') : nameOfRun(run);
}

/** Time limit for document symbols, because the language server may still be starting. */
const timeoutMs = 2000;

/** Symbol kinds that can be functions. `const load = async () => …` is a variable. */
const functionKinds: ReadonlySet<vscode.SymbolKind> = new Set([
  vscode.SymbolKind.Function,
  vscode.SymbolKind.Method,
  vscode.SymbolKind.Constructor,
  vscode.SymbolKind.Variable,
  vscode.SymbolKind.Constant,
  vscode.SymbolKind.Property,
  vscode.SymbolKind.Field,
]);

/** Converts a line in an editor to a source range for queries on a trace. @param line - from 0 */
async function sourceRangeAt(document: vscode.TextDocument, line: number, sources?: RecordedSources): Promise<SourceRange> {
  const body = await functionAround(document, line);
  return {
    files: namesOf(document.uri, sources),
    line: line + 1,
    body: body === null ? null : { firstLine: body.start.line + 1, lastLine: body.end.line + 1 },
  };
}

async function functionAround(document: vscode.TextDocument, line: number): Promise<vscode.Range | null> {
  const request = vscode.commands.executeCommand<(vscode.DocumentSymbol | vscode.SymbolInformation)[] | undefined>(
    'vscode.executeDocumentSymbolProvider',
    document.uri,
  );
  const symbols = await Promise.race([request, sleep(timeoutMs, undefined)]);
  let found: vscode.Range | null = null;
  const visit = (symbol: vscode.DocumentSymbol | vscode.SymbolInformation): void => {
    const range = 'range' in symbol ? symbol.range : symbol.location.range;
    if (range.start.line > line || range.end.line < line) return;
    if (functionKinds.has(symbol.kind) && (found === null || found.contains(range))) found = range;
    if ('children' in symbol) symbol.children.forEach(visit);
  };
  symbols?.forEach(visit);
  return found;
}
