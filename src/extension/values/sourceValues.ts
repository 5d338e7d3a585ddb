// Shows the values of the call that is selected in a timeline beside its source lines.

import { readFileSync, statSync } from 'node:fs';
import * as vscode from 'vscode';
import { attempt } from '../../model/attempt.ts';
import { contentKey } from '../../model/contentKey.ts';
import type { CallValues, LineValues, WhyQuestion } from '../../protocol/values.ts';
import type { Timeline } from '../editor/timelines.ts';
import { pathOf } from '../pathOf.ts';
import { hasKey, type RecordedSources } from '../recordedSources.ts';
import { namesOf } from '../workspaceFile.ts';
import { askCommand, hoverMarkdown, inlineText } from './valueTexts.ts';

interface Shown {
  readonly timeline: Timeline;
  readonly values: CallValues;
  readonly sources: RecordedSources | undefined;
  readonly decoration: vscode.TextEditorDecorationType;
}

export class SourceValues implements vscode.Disposable {
  #shown: Shown | null = null;
  #resources: vscode.Disposable | undefined;

  /** Null removes the values, unless another timeline has replaced them. */
  show(timeline: Timeline, values: CallValues | null, sources?: RecordedSources): void {
    if (values === null && this.#shown?.timeline !== timeline) return;
    this.dispose();
    if (values === null) return;
    const [color, backgroundColor] = ['Foreground', 'Background'].map((part) => new vscode.ThemeColor(`editor.inlineValues${part}`));
    const after = { color: color!, backgroundColor: backgroundColor!, margin: '0 1em' };
    const shown = { timeline, values, sources, decoration: vscode.window.createTextEditorDecorationType({ after }) };
    const paint = (changed?: vscode.TextDocument): void => {
      for (const editor of vscode.window.visibleTextEditors)
        if (changed === undefined || changed === editor.document)
          editor.setDecorations(shown.decoration, decorationsOf(editor.document, shown));
    };
    this.#shown = shown;
    this.#resources = vscode.Disposable.from(
      shown.decoration,
      vscode.window.onDidChangeVisibleTextEditors(() => paint()),
      vscode.debug.onDidChangeActiveDebugSession(() => paint()),
      vscode.workspace.onDidChangeTextDocument(({ document }) => paint(document)),
    );
    paint();
  }

  /** About the run of the line whose values are shown, if there is one. @param line - from 1 */
  questionAt(trace: vscode.Uri, document: vscode.TextDocument, line: number, sources: RecordedSources | undefined): WhyQuestion {
    const shown = this.#shown?.timeline.uri.toString() === trace.toString() ? this.#shown : null;
    const found = shown && !hasChanged(document, shown) && linesIn(document, shown).get(line);
    return found
      ? { kind: 'row', row: found.statement, numbering: shown.values.numbering }
      : { kind: 'line', files: namesOf(document.uri, sources), line, key: contentKey(textOf(document)) };
  }

  dispose(): void {
    this.#resources?.dispose();
    this.#shown = null;
  }
}

/** Of a function that was called several times, the first call counts. */
function linesIn(
  { uri }: vscode.TextDocument,
  { values: { calls }, sources }: Shown,
): ReadonlyMap<number, LineValues & { readonly call: string }> {
  const names = uri.scheme === 'file' ? namesOf(uri, sources) : [];
  const found = new Map<number, LineValues & { readonly call: string }>();
  for (const { title, lines } of calls) {
    const own = lines.filter(({ file, line }) => line > 0 && names.includes(file));
    if (!own.some(({ line }) => found.has(line))) for (const each of own) found.set(each.line, { ...each, call: title });
  }
  return found;
}

function decorationsOf(document: vscode.TextDocument, shown: Shown): vscode.DecorationOptions[] {
  const { values, timeline } = shown;
  // Debug This Recording shows the values of its own moment, which these would contradict.
  if (vscode.debug.activeDebugSession?.type === 'trace-concurrency-recording') return [];
  const lines = [...linesIn(document, shown).values()].filter(({ line }) => line <= document.lineCount);
  const after = (line: number, contentText: string): vscode.DecorationOptions => ({
    range: document.lineAt(line - 1).range,
    renderOptions: { after: { contentText } },
  });
  if (lines[0] !== undefined && hasChanged(document, shown))
    return [after(lines[0].line, vscode.l10n.t('Values are hidden because this file has changed since the run'))];
  return lines.map((each) => {
    const hoverMessage = new vscode.MarkdownString(hoverMarkdown(each.call, each, timeline.uri.toString(), values.numbering));
    hoverMessage.isTrusted = { enabledCommands: [askCommand] };
    return { ...after(each.line, inlineText(each)), hoverMessage };
  });
}

/** From the disk, because the editor's text has no byte order mark, and only one kind of line break. */
function textOf(document: vscode.TextDocument): string {
  return document.isDirty ? document.getText() : (attempt(() => readFileSync(pathOf(document.uri), 'utf8')) ?? '');
}

function hasChanged(document: vscode.TextDocument, { values: { files, startedAt }, sources }: Shown): boolean {
  const names = namesOf(document.uri, sources);
  const key = files.find(({ file }) => names.includes(file))?.key ?? null;
  if (key !== null) return !hasKey(textOf(document), key);
  return document.isDirty || (attempt(() => statSync(pathOf(document.uri)).mtimeMs) ?? Infinity) > Date.parse(startedAt);
}
