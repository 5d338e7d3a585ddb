// Imports the file of another tool and opens its timeline: for Open With, Open Trace, and files that are dropped on the Runs view.

import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import * as vscode from 'vscode';
import { createFolders } from '../../host/files/createFolders.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { runCommandLine } from '../runCommandLine.ts';
import { mayNeedParser } from './mayNeedParser.ts';

/** As in the selector of the editor in package.json. */
export const importedExtensions: string[] = ['log', 'txt', 'out', 'json', 'jsonl', 'ndjson', 'pb', 'binpb', 'gz'];

/** Imports the file unless it is a trace. The result is in the extension's storage, where the next import of the file replaces it. */
export async function openAnyTrace(file: vscode.Uri, context: vscode.ExtensionContext, parser?: string): Promise<void> {
  if (file.path.endsWith('.ctrace')) return void (await vscode.commands.executeCommand('vscode.open', file));
  const path = pathOf(file);
  const folder = join(pathOf(context.globalStorageUri), 'imported', createHash('sha256').update(path).digest('hex').slice(0, 16));
  createFolders(folder, 0o700);
  const out = vscode.Uri.file(join(folder, `${basename(path)}.ctrace`));
  const args = ['import', path, '-o', pathOf(out), ...(parser === undefined ? [] : [`--parser=${parser}`])];
  let guess: string | undefined;
  const error = await withCancelableProgress(vscode.l10n.t('Importing {0}', basename(path)), (signal) =>
    runCommandLine(join(context.extensionPath, 'dist'), args, signal, (line) => {
      guess ??= /^The parser was guessed.*?: (.*)/.exec(line)?.[1];
    }),
  );
  if (error === null) {
    // An open timeline would keep showing the earlier import.
    const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
    await vscode.window.tabGroups.close(tabs.filter(({ input }) => input instanceof vscode.TabInputCustom && input.uri.path === out.path));
    await vscode.commands.executeCommand('vscode.open', out, { preview: false });
  }
  if (error !== 'cancelled' && (error ?? guess) !== undefined) void offerParser(file, context, error, parser ?? guess);
}

async function offerParser(file: vscode.Uri, context: vscode.ExtensionContext, error: string | null, value = ''): Promise<void> {
  const change = vscode.l10n.t('Change Parser…');
  const actions = value !== '' || mayNeedParser(file.path, error ?? '') ? [change] : [];
  const answer = await (error === null
    ? vscode.window.showInformationMessage(vscode.l10n.t('The layout of the lines in this log was guessed.'), change)
    : // An error quotes the file, and a notification would turn its Markdown into links to commands.
      vscode.window.showErrorMessage(
        error.replace(/^trace-concurrency: import: | \(see "[^"]*"\)$/g, '').replaceAll('](', '] ('),
        ...actions,
      ));
  if (answer !== change) return;
  const prompt = vscode.l10n.t('A regular expression with the groups host, clock and event');
  const parser = await vscode.window.showInputBox({ prompt, value, ignoreFocusOut: true });
  if (parser) await openAnyTrace(file, context, parser);
}

/** Open With lists only editors, so this one hands over to the timeline, and closes. */
export function registerImportEditor(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.window.registerCustomEditorProvider('traceConcurrency.import', {
    openCustomDocument: (uri) => ({ uri, dispose: () => {} }),
    resolveCustomEditor: ({ uri }, panel) => void openReporting(uri, context).finally(() => panel.dispose()),
  });
}

export function importOnDrop<Item>(context: vscode.ExtensionContext): vscode.TreeDragAndDropController<Item> {
  return {
    dragMimeTypes: [],
    dropMimeTypes: ['text/uri-list'],
    handleDrop: async (_target, transfer) => {
      const lines = ((await transfer.get('text/uri-list')?.asString()) ?? '').split(/\r?\n/);
      for (const line of lines.filter((each) => /^(?:file|vscode-remote):/.test(each)))
        await openReporting(vscode.Uri.parse(line), context);
    },
  };
}

function openReporting(file: vscode.Uri, context: vscode.ExtensionContext): Promise<void> {
  return openAnyTrace(file, context).catch((error: Error) => void vscode.window.showErrorMessage(error.message));
}
