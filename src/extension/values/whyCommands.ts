// The commands that ask a timeline where a value came from: for the line at the cursor, and from a hover.

import * as vscode from 'vscode';
import { isWhyQuestion, type WhyQuestion } from '../../protocol/values.ts';
import type { CommandHandlers } from '../commandTable.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { showTarget } from '../editor/showTarget.ts';
import type { Timelines } from '../editor/timelines.ts';
import { withSources } from '../editor/traceSources.ts';
import type { SourceValues } from './sourceValues.ts';
import { readLink } from './valueTexts.ts';

export function whyCommands(
  timelines: Timelines,
  traces: OpenedTraces,
  values: SourceValues,
  newestTrace: () => vscode.Uri | null,
): CommandHandlers<'askWhy' | 'askAboutValue'> {
  const ask = async (trace: vscode.Uri, question: WhyQuestion): Promise<void> =>
    void (await showTarget(timelines, trace, { kind: 'why', question }, { step: 1, preserveFocus: false }));
  return {
    async askWhy() {
      const [editor, trace] = [vscode.window.activeTextEditor, timelines.newest ?? newestTrace()];
      if (editor?.document.uri.scheme !== 'file')
        return void vscode.window.showInformationMessage(vscode.l10n.t('Place the cursor on a line of source code, then try again.'));
      if (trace === null) return void vscode.window.showInformationMessage(vscode.l10n.t('No runs in this workspace yet.'));
      const line = editor.selection.active.line + 1;
      await withSources(traces.acquire(trace), (sources) => ask(trace, values.questionAt(trace, editor.document, line, sources)));
    },
    async askAboutValue(link) {
      const [trace, question] = typeof link === 'string' ? readLink(link) : [];
      if (typeof trace === 'string' && isWhyQuestion(question)) await ask(vscode.Uri.parse(trace, true), question);
    },
  };
}
