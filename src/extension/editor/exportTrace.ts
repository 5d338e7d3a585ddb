// Exports a trace with the bundled command line, showing progress.

import { appendFileSync, existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { createFolders } from '../../host/files/createFolders.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { exportFormats } from '../../interchange/exportFormats.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import type { PrivateData } from '../../model/stored/withoutValues.ts';
import { viewElement } from '../../protocol/pageElements.ts';
import { leftOutTexts } from '../../report/valueTexts.ts';
import { t } from '../../text/translate.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { runCommandLine } from '../runCommandLine.ts';
import { tracesFolderOf } from '../settings.ts';

interface ExportRequest {
  readonly trace: vscode.Uri;
  readonly format: string;
  readonly out: vscode.Uri;
  readonly dist: string;
  readonly view?: string;
  readonly includesValues?: boolean;
}

interface WrittenExport {
  readonly leftOut: PrivateData | undefined;
}

interface Omission {
  readonly leftOut: PrivateData;
  /** Exports again, with what was left out. */
  include(): Promise<void>;
}

/** Asks for a format and a file, then exports the trace. */
export async function exportTrace(trace: vscode.Uri, dist: string): Promise<void> {
  const formats = exportFormats.map(({ description, ...format }) => ({ ...format, detail: t(description) }));
  const chosen = await vscode.window.showQuickPick<(typeof formats)[number] | vscode.QuickPickItem>([...formats, ...contentNotice()], {
    placeHolder: vscode.l10n.t('Select the export format for {0}', basename(pathOf(trace))),
  });
  if (chosen === undefined || !('extension' in chosen)) return;
  const { name, label, extension } = chosen;
  const out = await askForFile(trace, label, extension);
  if (out !== undefined) await exportAndShow({ trace, format: name, out, dist });
}

/** Asks for a file, then exports a page that opens with `view`, which is JSON. */
export async function shareView(trace: vscode.Uri, view: string, dist: string): Promise<void> {
  const out = await askForFile(trace, 'HTML', 'html');
  if (out !== undefined) await exportAndShow({ trace, format: 'html', out, dist, view });
}

/** Values are only written after the user has chosen them. */
async function exportAndShow(request: ExportRequest): Promise<void> {
  const { out, view } = request;
  const written = await writeExport(request);
  if (written === null) return;
  if (view !== undefined) appendFileSync(pathOf(out), viewElement(view));
  const { leftOut } = written;
  await showExported(out, leftOut && { leftOut, include: () => exportAndShow({ ...request, includesValues: true }) });
}

/** Asks for a file, then writes a picture that a view has made. Never rejects. */
export async function savePicture(trace: vscode.Uri, extension: 'svg' | 'png', bytes: Uint8Array): Promise<void> {
  const out = await askForFile(trace, extension.toUpperCase(), extension);
  if (out === undefined) return;
  await vscode.workspace.fs.writeFile(out, bytes).then(
    () => showExported(out),
    (error: Error) => vscode.window.showErrorMessage(error.message),
  );
}

/** An export is meant to be kept, so it is offered beside a traces folder, which Git ignores. */
function askForFile(trace: vscode.Uri, label: string, extension: string): Thenable<vscode.Uri | undefined> {
  const workspace = vscode.workspace.getWorkspaceFolder(trace);
  const own = vscode.Uri.joinPath(trace, '..');
  const isConfigured = workspace !== undefined && resolve(tracesFolderOf(workspace)) === pathOf(own);
  const folder = basename(own.path) === tracesFolderName ? vscode.Uri.joinPath(own, '..') : isConfigured ? workspace.uri : own;
  const defaultUri = vscode.Uri.joinPath(folder, `${basename(trace.path, '.ctrace')}.${extension}`);
  return vscode.window.showSaveDialog({ defaultUri, filters: { [label]: [extension] } });
}

/** Opens the timeline in the default browser. The page replaces the previous one in the folder `storage`. */
export async function openInBrowser(trace: vscode.Uri, dist: string, storage: string): Promise<void> {
  const folder = join(storage, 'browser');
  // As private as the trace.
  createFolders(folder, 0o700);
  const page = vscode.Uri.file(join(folder, 'timeline.html'));
  if (await writeExport({ trace, format: 'html', out: page, dist, includesValues: true })) await vscode.env.openExternal(page);
}

/** Returns null if the user cancels, or after showing an error. */
async function writeExport({ trace, format, out, dist, includesValues }: ExportRequest): Promise<WrittenExport | null> {
  const input = existsSync(pathOf(trace)) ? pathOf(trace) : runFolderOf(pathOf(trace));
  const args = ['export', input, '--format', format, '--overwrite', '-o', pathOf(out), ...(includesValues ? ['--variables'] : [])];
  const notices: string[] = [];
  const error = await withCancelableProgress(vscode.l10n.t('Exporting {0}', basename(pathOf(trace))), (signal) =>
    runCommandLine(dist, args, signal, (line) => notices.push(line)),
  );
  if (error !== null && error !== 'cancelled') void vscode.window.showErrorMessage(error);
  const leftOut = (['values', 'arguments'] as const).find((data) => notices.some((line) => line.includes(leftOutTexts[data])));
  return error === null ? { leftOut } : null;
}

/** Describes what the exported file reveals. A quick pick has no other place for two sentences, and cuts off long ones. */
function contentNotice(): readonly vscode.QuickPickItem[] {
  return [
    { label: '', kind: vscode.QuickPickItemKind.Separator },
    {
      label: vscode.l10n.t('The file contains commands, paths, console output and errors.'),
      detail: vscode.l10n.t('Passwords and tokens in common formats are masked. Check the file before you share it.'),
    },
  ];
}

async function showExported(out: vscode.Uri, omission?: Omission): Promise<void> {
  const reveal = vscode.l10n.t('Show in Folder');
  const include = vscode.l10n.t('Include Values');
  const path = vscode.workspace.asRelativePath(out);
  const answer = await (omission === undefined
    ? vscode.window.showInformationMessage(vscode.l10n.t('Exported to {0}.', path), reveal)
    : vscode.window.showInformationMessage(describeOmission(path, omission), reveal, include));
  if (answer === include) await omission?.include();
  // The file manager can't show files of a remote machine.
  if (answer === reveal) await vscode.commands.executeCommand(vscode.env.remoteName ? 'revealInExplorer' : 'revealFileInOS', out);
}

function describeOmission(path: string, { leftOut }: Omission): string {
  return leftOut === 'values'
    ? vscode.l10n.t('Exported to {0}, without the values of variables.', path)
    : vscode.l10n.t('Exported to {0}, without the arguments of calls.', path);
}
