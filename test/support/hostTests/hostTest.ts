// The helpers of the tests that use only the API of VS Code. They run in the extension host, and against the stand-in.

import { join } from 'node:path';
import type * as Vscode from 'vscode';
import { waitFor } from '../vscode/waitFor.ts';
import { tracesIn } from '../vscode/workspaceFiles.ts';

export interface Host {
  readonly vscode: typeof Vscode;
  /** A copy of test/fixtures/workspace. */
  readonly workspace: string;
}

export async function startProgram({ vscode, workspace }: Host, name: string): Promise<void> {
  await vscode.commands.executeCommand('traceConcurrency.runCurrentFile', vscode.Uri.file(join(workspace, name)));
}

/** Waits for the trace whose name contains `name`, and returns its path. */
export async function traceOf({ workspace }: Host, name: string): Promise<string> {
  const found = await waitFor(() => tracesIn(workspace).find((each) => each.includes(name)), `the trace of ${name}`);
  return join(workspace, '.trace-concurrency', found);
}

/** Runs `work` with the given workspace settings. */
export async function withSettings({ vscode }: Host, values: object, work: () => Promise<void>): Promise<void> {
  const set = async (undo: boolean): Promise<void> => {
    for (const [name, value] of Object.entries(values))
      await vscode.workspace
        .getConfiguration('traceConcurrency')
        .update(name, undo ? undefined : value, vscode.ConfigurationTarget.Workspace);
  };
  await set(false);
  await work().finally(() => set(true));
}
