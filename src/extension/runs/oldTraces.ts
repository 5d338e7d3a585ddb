// Deletes the oldest of the traces that the editor has recorded in this workspace.
//
// It keeps a list of their paths, because a name does not tell who has made a file. A renamed trace is at none of these paths.

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type * as vscode from 'vscode';
import { removeOwn } from '../../ownFiles/ownFiles.ts';

const storageKey = 'recordedTraces';

/** Adds a new trace to the list, and keeps the newest `keep` ones in its folder. 0 keeps all. @throws the Node.js system error */
export function addRecordedTrace(file: string, keep: number, state: vscode.Memento): void {
  const earlier = state.get<readonly string[]>(storageKey, []).filter((path) => path !== file && existsSync(path));
  const oldestFirst = [...earlier, file];
  void state.update(storageKey, oldestFirst);
  if (keep === 0) return;

  const inFolder = oldestFirst.filter((path) => dirname(path) === dirname(file));
  for (const path of inFolder.slice(0, -keep)) removeOwn(path);
}
