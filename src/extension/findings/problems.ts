// Shows the findings of each program's last run in the Problems panel, with links to their evidence on the timeline.

import { dirname } from 'node:path';
import * as vscode from 'vscode';
import type { Finding, Severity } from '../../analysis/finding.ts';
import type { SourceLocation } from '../../model/sourceLocation.ts';
import { translateText } from '../../text/translate.ts';
import { settingsSection } from '../settings.ts';
import { workspaceFile } from './workspaceFile.ts';

export const problemSource = 'Trace Concurrency';

/** A run whose findings are shown. */
export interface AnalyzedRun {
  /** Identifies the program. A new run replaces the findings of earlier runs of the same program. */
  readonly program: string;
  readonly trace: vscode.Uri;
}

interface ShownRun {
  readonly run: AnalyzedRun;
  readonly findings: readonly Finding[];
  /** Diagnostics by file URI. */
  readonly problems: ReadonlyMap<string, readonly vscode.Diagnostic[]>;
  readonly watcher: vscode.Disposable;
}

const severities: Readonly<Record<Severity, vscode.DiagnosticSeverity>> = {
  error: 0, // vscode.DiagnosticSeverity.Error
  warning: 1,
  information: 2,
};

/** Arguments of the `showFinding` command. */
type FindingLink = readonly [trace: string, id: string];

export class Problems implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection(settingsSection);
  readonly #runs = new Map<string, ShownRun>();
  readonly #renameListener = vscode.workspace.onDidRenameFiles(({ files }) => {
    for (const { oldUri, newUri } of files) this.#renamed(oldUri, newUri);
  });

  /** Replaces the findings of the run's program. */
  show(run: AnalyzedRun, findings: readonly Finding[]): void {
    const before = this.#runs.get(run.program);
    const problems = Map.groupBy(
      findings.flatMap((finding) => problemOf(run, finding)),
      ({ uri }) => uri.toString(),
    );
    if (problems.size === 0) this.#remove(run.program);
    else {
      // Reuses the file watcher of the same trace, because a new one takes a while to start.
      const isSame = before?.run.trace.toString() === run.trace.toString();
      if (!isSame) before?.watcher.dispose();
      this.#runs.set(run.program, {
        run,
        findings,
        problems: new Map(Array.from(problems, ([uri, list]) => [uri, list.map(({ problem }) => problem)])),
        watcher: isSame ? before.watcher : this.#watch(run),
      });
    }
    this.#publish();
  }

  /** Removes the findings of one program, or of all. */
  clear(program?: string): void {
    for (const each of program === undefined ? [...this.#runs.keys()] : [program]) this.#remove(each);
    this.#publish();
  }

  dispose(): void {
    this.clear();
    this.#collection.dispose();
    this.#renameListener.dispose();
  }

  #remove(program: string): void {
    this.#runs.get(program)?.watcher.dispose();
    this.#runs.delete(program);
  }

  #publish(): void {
    const byFile = new Map<string, vscode.Diagnostic[]>();
    for (const { problems } of this.#runs.values())
      for (const [uri, list] of problems) byFile.set(uri, [...(byFile.get(uri) ?? []), ...list]);
    const files = new Set(byFile.keys());
    for (const [uri] of this.#collection) files.add(uri.toString());
    // One update for all files, to avoid flicker. `undefined` removes the diagnostics of a file.
    this.#collection.set(Array.from(files, (uri) => [vscode.Uri.parse(uri, true), byFile.get(uri)]));
    void vscode.commands.executeCommand('setContext', `${settingsSection}.findings`, byFile.size > 0);
  }

  /** Removes the findings when the trace is deleted, because their links would no longer work. */
  #watch({ program, trace }: AnalyzedRun): vscode.Disposable {
    const watcher = vscode.workspace.createFileSystemWatcher(
      // Not the name of the trace, which may contain glob characters.
      new vscode.RelativePattern(vscode.Uri.file(dirname(trace.fsPath)), '*.ctrace'),
      true,
      true,
      false,
    );
    watcher.onDidDelete((deleted) => {
      if (deleted.fsPath === trace.fsPath) this.clear(program);
    });
    return watcher;
  }

  #renamed(from: vscode.Uri, to: vscode.Uri): void {
    for (const { run, findings } of [...this.#runs.values()])
      if (run.trace.toString() === from.toString()) this.show({ ...run, trace: to }, findings);
  }
}

function problemOf(run: AnalyzedRun, finding: Finding): readonly { readonly uri: vscode.Uri; readonly problem: vscode.Diagnostic }[] {
  const { location } = finding;
  // A finding without a location is listed under the trace, so that it blames no line of the source.
  const uri = location === null ? run.trace : workspaceFile(location.file);
  if (uri === null) return [];
  const range = location === null ? new vscode.Range(0, 0, 0, 0) : rangeOf(location);
  const problem = new vscode.Diagnostic(range, translateText(finding.message), severities[finding.severity]);
  problem.source = problemSource;
  problem.code = { value: vscode.l10n.t('Show in Timeline'), target: linkOf(run.trace, finding.id) };
  problem.relatedInformation = finding.related.flatMap(({ message, location: related }) => {
    const file = workspaceFile(related.file);
    return file === null
      ? []
      : [new vscode.DiagnosticRelatedInformation(new vscode.Location(file, rangeOf(related)), translateText(message))];
  });
  return [{ uri, problem }];
}

/** Returns an empty range, which VS Code expands to the word at this position. Invalid positions from a trace are clamped to 0. */
function rangeOf({ line, column }: SourceLocation): vscode.Range {
  const at = new vscode.Position(Math.max(0, line - 1), Math.max(0, column - 1));
  return new vscode.Range(at, at);
}

function linkOf(trace: vscode.Uri, id: string): vscode.Uri {
  const args: FindingLink = [trace.toString(), id];
  return vscode.Uri.from({ scheme: 'command', path: `${settingsSection}.showFinding`, query: encodeURIComponent(JSON.stringify(args)) });
}
