// Adds a breakpoint for an item of the timeline as an ordinary conditional breakpoint. The user picks its kind and its line.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import type { BreakpointKind, BreakpointOffer } from '../../protocol/debugMessages.ts';
import { t, translatable } from '../../text/translate.ts';
import { pathOf } from '../pathOf.ts';
import { findWorkspaceFile } from '../workspaceFile.ts';

const kinds: Readonly<Record<BreakpointKind, { readonly title: string; readonly endsWithRun: boolean }>> = {
  task: { title: translatable('Break only in this task'), endsWithRun: true },
  log: { title: translatable('Log this task'), endsWithRun: true },
  overlap: { title: translatable('Stop when this function is entered while another call of it waits inside'), endsWithRun: false },
  message: { title: translatable('Stop when this message is received'), endsWithRun: false },
};

/** The breakpoints of tasks, which are never restored. */
const temporary = new WeakSet<vscode.Breakpoint>();

/** Replaces the breakpoint on the chosen line. For a task, that is undone when the run has `ended`, because no other run has this task. */
export async function addBreakpoint(offers: readonly BreakpointOffer[], ended: Promise<unknown>): Promise<void> {
  const picked = await pickBreakpoint(offers);
  if (picked === undefined) return;
  const { offer, location } = picked;
  const replaced = vscode.debug.breakpoints.filter((existing) => isAt(existing, location));
  const breakpoint = new vscode.SourceBreakpoint(location, true, conditionOf(offer, location));
  vscode.debug.removeBreakpoints(replaced);
  vscode.debug.addBreakpoints([breakpoint]);
  if (!kinds[offer.kind].endsWithRun) return;
  temporary.add(breakpoint);
  await ended;
  vscode.debug.removeBreakpoints([breakpoint]);
  if (vscode.debug.breakpoints.some((existing) => isAt(existing, location) && !temporary.has(existing))) return;
  vscode.debug.addBreakpoints(replaced.filter((earlier) => !temporary.has(earlier)));
}

/** js-debug ignores the message of a logpoint that has a condition, so the condition itself logs, and is never true. */
function conditionOf({ kind, subject, condition }: BreakpointOffer, { uri, range }: vscode.Location): string {
  if (kind !== 'log') return condition;
  const message = t('{0} reached {1}', subject, `${basename(pathOf(uri))}:${range.start.line + 1}`);
  return `${condition} && void console.log(${JSON.stringify(message)})`;
}

function isAt(breakpoint: vscode.Breakpoint, { uri, range }: vscode.Location): boolean {
  if (!(breakpoint instanceof vscode.SourceBreakpoint)) return false;
  return breakpoint.location.uri.toString() === uri.toString() && breakpoint.location.range.start.line === range.start.line;
}

/** Both steps share one picker. If it closed in between, the timeline would take the focus back, which closes the next one. */
async function pickBreakpoint(
  offers: readonly BreakpointOffer[],
): Promise<{ offer: BreakpointOffer; location: vscode.Location } | undefined> {
  const picker = vscode.window.createQuickPick();
  try {
    const items = offers.map((offer) => ({ label: t(kinds[offer.kind].title), description: offer.subject, offer }));
    const offer = (await pick(picker, t('Select the breakpoint to add'), items, 0))?.offer;
    const suggestion = offer && (await suggestLine(offer));
    if (offer === undefined || suggestion === undefined) return undefined;
    const { document } = suggestion;
    const lines = Array.from({ length: document.lineCount }, (_, line) => document.lineAt(line))
      .filter(({ isEmptyOrWhitespace }) => !isEmptyOrWhitespace)
      .map(({ lineNumber, text, range }) => ({ label: `${lineNumber + 1}: ${text}`, start: range.start }));
    const active = lines.findIndex(({ start }) => start.line >= suggestion.line);
    const line = await pick(picker, t('Select the line in {0} for {1}', basename(document.fileName), offer.subject), lines, active);
    return line && { offer, location: new vscode.Location(document.uri, line.start) };
  } finally {
    picker.dispose();
  }
}

/** The line counts from 0. Without a location in the trace, it is that of the cursor. */
async function suggestLine({ after }: BreakpointOffer): Promise<{ document: vscode.TextDocument; line: number } | undefined> {
  const file = after && findWorkspaceFile(after.file);
  if (after !== null && file !== null) return { document: await vscode.workspace.openTextDocument(file), line: after.line };
  const editor = vscode.window.visibleTextEditors.find(({ document }) => document.uri.scheme === 'file');
  if (editor !== undefined) return { document: editor.document, line: editor.selection.active.line };
  return void vscode.window.showInformationMessage(t('Open the file for the breakpoint beside the timeline, and try again.'));
}

function pick<Item extends vscode.QuickPickItem>(
  picker: vscode.QuickPick<vscode.QuickPickItem>,
  placeholder: string,
  items: readonly Item[],
  active: number,
): Promise<Item | undefined> {
  Object.assign(picker, { placeholder, value: '', items, activeItems: items.slice(active, active + 1) });
  picker.show();
  return new Promise((resolve) => {
    picker.onDidAccept(() => resolve(items.find((item) => item === picker.selectedItems[0])));
    picker.onDidHide(() => resolve(undefined));
  });
}
