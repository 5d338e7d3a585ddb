// Presents a finding as a diagnostic.

import * as vscode from 'vscode';
import type { Finding, Severity } from '../../analysis/findings/finding.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { translateText } from '../../text/translate.ts';
import { describeDifference } from '../editor/traceSources.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { asCommand } from '../runCommand.ts';
import { workspaceFile } from '../workspaceFile.ts';

export interface Problem {
  readonly finding: Finding;
  readonly uri: vscode.Uri;
  readonly diagnostic: vscode.Diagnostic;
  /** Selects the evidence on the timeline. */
  readonly show: vscode.Command;
}

const severities: Readonly<Record<Severity, vscode.DiagnosticSeverity>> = {
  error: 0, // vscode.DiagnosticSeverity.Error
  warning: 1,
  information: 2,
};

/** Null if the finding is outside the workspace. */
export function problemOf(trace: vscode.Uri, runName: string, finding: Finding, sources?: RecordedSources): Problem | null {
  const { location } = finding;
  const fileOf = ({ file }: SourceLocation): vscode.Uri | null => workspaceFile(sources?.find(file)?.path ?? file);
  // A finding without a location is listed under the trace, so that it blames no line of the source.
  const uri = location === null ? trace : fileOf(location);
  if (uri === null) return null;
  const show = asCommand(vscode.l10n.t('Show in Timeline'), 'showFinding', trace.toString(), finding.id);
  const range = location === null ? new vscode.Range(0, 0, 0, 0) : rangeOf(location);
  const diagnostic = new vscode.Diagnostic(range, translateText(finding.message), severities[finding.severity]);
  diagnostic.source = `Trace Concurrency · ${runName}`;
  diagnostic.code = { value: show.title, target: linkOf(show) };
  diagnostic.relatedInformation = finding.related.flatMap(({ message, location: related }) => {
    const file = fileOf(related);
    return file === null
      ? []
      : [new vscode.DiagnosticRelatedInformation(new vscode.Location(file, rangeOf(related)), translateText(message))];
  });
  const local = location && sources?.find(location.file);
  const difference = local && describeDifference(location.file, local);
  if (difference) diagnostic.relatedInformation.push(new vscode.DiagnosticRelatedInformation(new vscode.Location(uri, range), difference));
  return { finding, uri, diagnostic, show };
}

/** Returns an empty range, which VS Code expands to the word at this position. Invalid positions from a trace are clamped to 0. */
function rangeOf({ line, column }: SourceLocation): vscode.Range {
  const at = new vscode.Position(Math.max(0, line - 1), Math.max(0, column - 1));
  return new vscode.Range(at, at);
}

function linkOf(show: vscode.Command): vscode.Uri {
  return vscode.Uri.from({ scheme: 'command', path: show.command, query: encodeURIComponent(JSON.stringify(show.arguments)) });
}
