// Shows the findings of running programs, and of the last run, in the Problems panel, with links to their evidence on the timeline.

import { dirname } from 'node:path';
import * as vscode from 'vscode';
import type { Finding, Severity } from '../../analysis/findings/finding.ts';
import { createIgnoreCheck, findIgnoreComments } from '../../model/source/ignoreComments.ts';
import type { CurrentRun } from '../currentRun.ts';
import { pathOf } from '../pathOf.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { readSettings, settingsSection } from '../settings.ts';
import { statusText } from '../statusText.ts';
import { type Problem, problemOf } from './problem.ts';

/** A run whose findings are shown. */
export interface AnalyzedRun {
  /** Identifies the program. */
  readonly program: string;
  /** Shown beside each finding. */
  readonly name: string;
  readonly trace: vscode.Uri;
}

interface ShownRun {
  readonly program: string;
  readonly name: string;
  trace: vscode.Uri;
  readonly isRunning: () => boolean;
  /** The most important first. */
  problems: readonly Problem[];
  /** The ids of the findings that the user has cleared. */
  readonly cleared: Set<string>;
  /** Undefined for a run that this window follows, whose files are in their places. */
  sources?: RecordedSources | undefined;
  watcher?: vscode.Disposable;
}

export class Problems implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection(settingsSection);
  readonly #headline = vscode.window.createStatusBarItem('headline', vscode.StatusBarAlignment.Left, -1);
  /** The newest last. */
  readonly #runs = new Set<ShownRun>();
  /** The program whose finding is in the status bar, also while an earlier one still runs and has new findings. */
  #currentProgram = '';
  #byFile: ReadonlyMap<string, readonly Problem[]> = new Map();
  readonly #listeners = vscode.Disposable.from(
    vscode.workspace.onDidRenameFiles(({ files }) => {
      for (const { oldUri, newUri } of files) this.#renamed(oldUri, newUri);
    }),
    vscode.workspace.onDidChangeTextDocument((event) => this.#edited(event)),
    vscode.workspace.onDidChangeConfiguration((event) => event.affectsConfiguration(`${settingsSection}.ignoredRules`) && this.#publish()),
  );
  readonly #current: CurrentRun;

  constructor(current: CurrentRun) {
    this.#current = current;
    current.onChange(() => this.#publish());
  }

  /**
   * Lists a run instead of those that have ended.
   * @returns a function for the findings of each analysis. It does nothing once the run has been replaced.
   */
  follow(
    { program, name, trace }: AnalyzedRun,
    isRunning: () => boolean,
  ): (findings: readonly Finding[], sources?: RecordedSources) => void {
    const listed = [...this.#runs].find((other) => other.isRunning() && other.trace.toString() === trace.toString());
    const run: ShownRun = listed ?? { program, name, trace, isRunning, problems: [], cleared: new Set() };
    this.#runs.delete(run);
    for (const other of this.#runs) if (!other.isRunning()) this.#remove(other);
    run.cleared.clear();
    this.#runs.add(run);
    this.#currentProgram = run.program;
    this.#current.set(trace);
    this.#publish();
    return (findings, sources) => {
      run.sources = sources;
      this.#show(run, findings);
    };
  }

  shownIn(uri: vscode.Uri): readonly Problem[] {
    return this.#byFile.get(uri.toString()) ?? [];
  }

  /** Removes all findings. A run that is still being analyzed adds only new ones. */
  clear(): void {
    for (const run of this.#runs) {
      for (const { finding } of run.problems) run.cleared.add(finding.id);
      run.problems = [];
    }
    this.#publish();
  }

  dispose(): void {
    for (const run of this.#runs) this.#remove(run);
    this.#collection.dispose();
    this.#headline.dispose();
    this.#listeners.dispose();
  }

  #show(run: ShownRun, findings: readonly Finding[]): void {
    if (!this.#runs.has(run)) return;
    run.problems = findings
      .filter(({ id }) => !run.cleared.has(id))
      .flatMap((finding) => problemOf(run.trace, run.name, finding, run.sources) ?? []);
    if (run.problems.length > 0) run.watcher ??= this.#watch(run);
    this.#publish();
  }

  #remove(run: ShownRun): void {
    run.watcher?.dispose();
    this.#runs.delete(run);
  }

  #edited({ document, contentChanges }: vscode.TextDocumentChangeEvent): void {
    const affected = [...this.#runs].flatMap(({ problems }) => problems).filter(({ uri }) => uri.toString() === document.uri.toString());
    for (const { diagnostic } of affected) followEdits(diagnostic, contentChanges);
    if (affected.length > 0) this.#publish();
  }

  #publish(): void {
    const runs = [...this.#runs];
    // The findings of ended runs would be taken for those of an earlier or a simulated run in the panel.
    const showsOtherRun = runs.every(({ trace }) => this.#current.excludes(trace));
    const listed = showsOtherRun ? runs.filter(({ isRunning }) => isRunning()) : runs;
    const byProgram = Map.groupBy(listed, ({ program }) => program);
    const byFile = Map.groupBy([...byProgram.values()].flatMap(problemsToShow), ({ uri }) => uri.toString());
    this.#byFile = byFile;
    const files = new Set(byFile.keys());
    for (const [uri] of this.#collection) files.add(uri.toString());
    // One update for all files, to avoid flicker. `undefined` removes the diagnostics of a file.
    this.#collection.set(Array.from(files, (uri) => [vscode.Uri.parse(uri, true), byFile.get(uri)?.map(({ diagnostic }) => diagnostic)]));
    this.updateHeadline();
    void vscode.commands.executeCommand('setContext', `${settingsSection}.findings`, byFile.size > 0);
  }

  updateHeadline(): void {
    // While a program runs, the status bar names it beside its finding.
    const isCurrent = ({ trace, isRunning }: ShownRun): boolean => isRunning() || !this.#current.excludes(trace);
    const runs = [...this.#runs].filter((run) => run.program === this.#currentProgram && isCurrent(run));
    showHeadline(this.#headline, problemsToShow(runs).at(0));
  }

  /** Removes the findings when the trace is deleted, because their links would no longer work. */
  #watch(run: ShownRun): vscode.Disposable {
    const watcher = vscode.workspace.createFileSystemWatcher(
      // Not the name of the trace, which may contain glob characters.
      new vscode.RelativePattern(vscode.Uri.file(dirname(pathOf(run.trace))), '*.ctrace'),
      true,
      true,
      false,
    );
    watcher.onDidDelete((deleted) => {
      if (pathOf(deleted) !== pathOf(run.trace)) return;
      this.#remove(run);
      this.#publish();
    });
    return watcher;
  }

  #renamed(from: vscode.Uri, to: vscode.Uri): void {
    for (const run of this.#runs) {
      if (run.trace.toString() !== from.toString()) continue;
      const findings = run.problems.map(({ finding }) => finding);
      run.trace = to;
      this.#current.rename(from, to);
      run.watcher?.dispose();
      run.watcher = this.#watch(run);
      this.#show(run, findings);
    }
  }
}

/** A finding that several runs of one program have is listed for the newest one. */
function problemsToShow(runs: readonly ShownRun[]): readonly Problem[] {
  const all = runs.toReversed().flatMap(({ problems }) => problems);
  return Array.from(Map.groupBy(all, ({ finding }) => finding.id).values(), ([newest]) => newest!).filter(isShown);
}

/** A comment that was added after the run applies at once. */
function isShown({ uri, finding: { rule }, diagnostic }: Problem): boolean {
  if (readSettings(uri).ignoredRules.includes(rule)) return false;
  const text = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString())?.getText() ?? '';
  return !createIgnoreCheck(findIgnoreComments(text))(rule, diagnostic.range.start.line + 1);
}

/** Keeps a diagnostic on its line while the file is edited. */
function followEdits(diagnostic: vscode.Diagnostic, changes: readonly vscode.TextDocumentContentChangeEvent[]): void {
  for (const { range, text } of changes) {
    if (range.end.isAfter(diagnostic.range.start)) continue;
    const moved = diagnostic.range.start.translate(text.split('\n').length - 1 - (range.end.line - range.start.line));
    diagnostic.range = diagnostic.range.with(moved, moved);
  }
}

const icons: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'lightbulb' };
const maxLength = 70;

/** Shows the most important finding of the current run in the status bar. */
function showHeadline(item: vscode.StatusBarItem, problem: Problem | undefined): void {
  if (problem === undefined) {
    item.hide();
    return;
  }
  const { message } = problem.diagnostic;
  item.name = vscode.l10n.t('Most Important Finding');
  item.text = `$(${icons[problem.finding.severity]}) ${statusText(message, maxLength)}`;
  item.tooltip = message;
  item.command = problem.show;
  item.show();
}
