// Shows the times of the last run in the source code: a code lens above each async function, an inlay hint after each await, and a highlight on the slowest ones.

import { statSync } from 'node:fs';
import * as vscode from 'vscode';
import type { SiteTiming } from '../../protocol/siteTiming.ts';
import { showTarget } from '../editor/showTarget.ts';
import type { Timelines } from '../editor/timelines.ts';
import { pathOf } from '../pathOf.ts';
import { asCommand, registerCommand } from '../runCommand.ts';
import { settingsSection } from '../settings.ts';
import type { FileTimings } from './lastTimings.ts';
import { type LastTimings, timingsSetting } from './lastTimings.ts';
import { timingText } from './timingText.ts';

export function registerTimingLenses(last: LastTimings, timelines: Timelines): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const selector = { scheme: 'file' };
  let highlight: vscode.TextEditorDecorationType | undefined;
  const markSlowLines = (): void => {
    for (const editor of vscode.window.visibleTextEditors) {
      const lines = slowLinesOf(editor.document, last.of(editor.document.uri));
      if (lines.length > 0) highlight ??= createHighlight();
      if (highlight !== undefined) editor.setDecorations(highlight, lines);
    }
  };
  return vscode.Disposable.from(
    { dispose: () => highlight?.dispose() },
    changed.event(markSlowLines),
    vscode.window.onDidChangeVisibleTextEditors(markSlowLines),
    vscode.workspace.onDidChangeTextDocument(({ document }) => last.of(document.uri) !== undefined && markSlowLines()),
    last,
    changed,
    last.onChange(() => changed.fire()),
    vscode.workspace.onDidChangeConfiguration(
      (change) => change.affectsConfiguration(`${settingsSection}.${timingsSetting}`) && changed.fire(),
    ),
    vscode.languages.registerCodeLensProvider(selector, {
      onDidChangeCodeLenses: changed.event,
      provideCodeLenses: (document) => lensesOf(document, last.of(document.uri)),
    }),
    vscode.languages.registerInlayHintsProvider(selector, {
      onDidChangeInlayHints: changed.event,
      provideInlayHints: (document, range) => hintsOf(document, last.of(document.uri)).filter(({ position }) => range.contains(position)),
    }),
    registerCommand('showTiming', (trace, { file, line }) =>
      showTarget(timelines, trace, { kind: 'source', range: { files: [file], line, body: null } }, { step: 1, preserveFocus: true }),
    ),
  );
}

function lensesOf(document: vscode.TextDocument, timings: FileTimings | undefined): vscode.CodeLens[] {
  if (timings === undefined) return [];
  const lensAt = (line: number, command: vscode.Command): vscode.CodeLens =>
    new vscode.CodeLens(new vscode.Range(line - 1, 0, line - 1, 0), command);
  if (isOutdated(document, timings))
    return [
      lensAt(1, { command: '', title: vscode.l10n.t('Timings are hidden because this file has changed since the last run started') }),
    ];
  const byLine = Map.groupBy(sitesIn(document, timings, 'function'), ({ location }) => location.line);
  return [...byLine].flatMap(([line, sites]) =>
    sites.map((site) => lensAt(line, commandFor(timings, site, sites.length > 1 ? `${site.name}: ` : ''))),
  );
}

function hintsOf(document: vscode.TextDocument, timings: FileTimings | undefined): vscode.InlayHint[] {
  if (timings === undefined || isOutdated(document, timings)) return [];
  return sitesIn(document, timings, 'await').map((site) => {
    const command = commandFor(timings, site, '');
    const label = Object.assign(new vscode.InlayHintLabelPart(command.title), { command, tooltip: command.tooltip });
    return Object.assign(new vscode.InlayHint(document.lineAt(site.location.line - 1).range.end, [label]), { paddingLeft: true });
  });
}

function createHighlight(): vscode.TextEditorDecorationType {
  return vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('editor.findMatchHighlightBackground'),
    overviewRulerColor: new vscode.ThemeColor('editorOverviewRuler.findMatchForeground'),
  });
}

function slowLinesOf(document: vscode.TextDocument, timings: FileTimings | undefined): vscode.Range[] {
  if (timings === undefined || isOutdated(document, timings)) return [];
  const slowest = sitesIn(document, timings, 'await').filter(({ isSlowest }) => isSlowest);
  return slowest.map(({ location: { line } }) => new vscode.Range(line - 1, 0, line - 1, 0));
}

/** From left to right. */
function sitesIn({ lineCount }: vscode.TextDocument, { sites }: FileTimings, wanted: SiteTiming['kind']): readonly SiteTiming[] {
  return sites
    .filter(({ kind, location: { line } }) => kind === wanted && line >= 1 && line <= lineCount)
    .sort((a, b) => a.location.column - b.location.column);
}

function commandFor({ trace, isExcerpt }: FileTimings, site: SiteTiming, prefix: string): Required<vscode.Command> {
  const title = prefix + timingText(site);
  return {
    ...asCommand(isExcerpt ? vscode.l10n.t('{0} (in the last part of the run)', title) : title, 'showTiming', trace, site.location),
    tooltip:
      site.kind === 'await'
        ? vscode.l10n.t('Times in the last run. The lines that waited longest are highlighted. Opens the timeline.')
        : vscode.l10n.t('Median times in the last run. Opens the timeline.'),
  };
}

/** The lines of the run may no longer be those of the document. */
function isOutdated({ isDirty, uri }: vscode.TextDocument, { startedAtMs }: FileTimings): boolean {
  return isDirty || (statSync(pathOf(uri), { throwIfNoEntry: false })?.mtimeMs ?? Infinity) > startedAtMs;
}
