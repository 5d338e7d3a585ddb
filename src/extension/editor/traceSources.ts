// Connects the search for the source files of a trace to the workspace and the user.

import { basename, normalize } from 'node:path';
import * as vscode from 'vscode';
import type { RecordedFiles } from '../../protocol/steppingSource.ts';
import { pathOf } from '../pathOf.ts';
import { readRunAt } from '../readRun.ts';
import { type LocalSource, RecordedSources, type SourceAccess } from '../recordedSources.ts';
import { statusText } from '../statusText.ts';
import { findWorkspaceFile, workspacePathOf } from '../workspaceFile.ts';
import { foldersAbove, realPath } from '../workspacePath.ts';
import { connectSource } from './connectSource.ts';
import type { OpenedTrace } from './openedTrace.ts';

const ownTraces = new Set<string>();

/** The files of a run of this window are where its trace says, also outside the workspace. So no others of their names are searched. */
export function markAsOwnRun(trace: vscode.Uri): void {
  ownTraces.add(pathOf(trace));
}

/** Undefined if the trace can't be read, which its timeline explains. */
export async function readSources(trace: OpenedTrace): Promise<RecordedSources | undefined> {
  const { source, load, close } = connectSource(trace.acquire());
  try {
    await load();
    return new RecordedSources(await source.recordedFiles(), sourceAccessOf(trace.uri));
  } catch {
    return undefined;
  } finally {
    close();
  }
}

/** Releases the caller's reference to `trace` after `use`, so that a timeline that it opens need not read the trace again. */
export function withSources(trace: OpenedTrace, use: (sources: RecordedSources | undefined) => Promise<void>): Promise<void> {
  return readSources(trace)
    .then(use)
    .finally(() => trace.dispose());
}

/** For a caller that knows the files in question. Reads only the manifest. */
export function sourcesAmong(files: RecordedFiles['files'], trace: vscode.Uri): RecordedSources {
  return new RecordedSources({ files, cwd: readRunAt(pathOf(trace))?.manifest?.cwd ?? '' }, sourceAccessOf(trace));
}

export function sourceAccessOf(trace: vscode.Uri): SourceAccess {
  const pathOrNull = (uri: vscode.Uri | null): string | null => uri && pathOf(uri);
  const inWorkspace = (path: string): string | null => pathOrNull(findWorkspaceFile(path));
  const roots = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => pathOf(uri));
  const nearest = foldersAbove(pathOf(trace)).filter((folder) => roots.includes(folder) || inWorkspace(folder) !== null);
  return {
    folders: ownTraces.has(pathOf(trace)) ? [] : [...new Set([...nearest, ...roots])],
    inWorkspace,
    async confirm(file) {
      const path = workspacePathOf(file);
      return path && pathOrNull(await confirmOpen(normalize(path)));
    },
  };
}

/** Why the lines of the trace may not be those of the local file; null if there is no such reason. */
export function describeDifference(file: string, { path, isChanged, isPresumed }: LocalSource): string | null {
  if (isChanged) return vscode.l10n.t('{0} differs from the file that was recorded, so its lines may have moved.', basename(path));
  return isPresumed ? vscode.l10n.t('The trace refers to {0}. This local file may differ from the recorded one.', file) : null;
}

export function showDifference(file: string, local: LocalSource): void {
  const text = describeDifference(file, local);
  if (text === null) return;
  if (local.isChanged) void vscode.window.showWarningMessage(text);
  else vscode.window.setStatusBarMessage(statusText(text, 200), 8000);
}

/** Returns null if the user does not want to open the file. */
export async function confirmOpen(path: string): Promise<vscode.Uri | null> {
  const open = vscode.l10n.t('Open');
  const answer = await vscode.window.showWarningMessage(
    vscode.l10n.t('The trace refers to a file outside this workspace. Do you want to open it?'),
    { modal: true, detail: describeTarget(path) },
    open,
  );
  return answer === open ? vscode.Uri.file(path) : null;
}

/** Follows symbolic links, but not on a network share, because that would connect to another machine before the user agrees. */
function describeTarget(path: string): string {
  const target = path.startsWith('\\\\') ? path : realPath(path);
  return target === path ? path : `${path} → ${target}`;
}
