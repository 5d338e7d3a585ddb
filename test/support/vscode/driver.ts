// Calls the API of VS Code from a test, through the extension in test/fixtures/driver. That costs far less than keys and clicks.

import { once } from 'node:events';
import { request } from 'node:http';
import { connect } from 'node:net';
import { basename, join } from 'node:path';
import { json } from 'node:stream/consumers';
import type * as Vscode from 'vscode';
import type { Server } from './server.ts';
import { waitFor } from './waitFor.ts';

export interface Driver {
  /** Runs `work` in the extension host. It can't use the variables around it, and its values and result travel as JSON. */
  evaluate<Values extends unknown[], Result>(
    work: (vscode: typeof Vscode, ...values: Values) => Result,
    ...values: Values
  ): Promise<Awaited<Result>>;
  /** Runs commands by their ids, and waits for the end of each. */
  execute(...ids: readonly string[]): Promise<void>;
  /** Starts a command that does not end before the user has answered. */
  begin(id: string): Promise<void>;
  /** Opens the file of this name, which is at most one folder deep in the workspace. */
  open(name: string): Promise<void>;
}

export function driverSocketOf(server: Server, workspace: string | null): string {
  return join(server.home, `${basename(workspace ?? 'empty').slice(0, 12)}.sock`);
}

export function createDriver(socketPath: string): Driver {
  const evaluate: Driver['evaluate'] = async (work, ...values): Promise<never> => {
    const socket = await waitFor(() => {
      const connecting = connect(socketPath);
      return once(connecting, 'connect').then(() => connecting);
    }, 'the extension host');
    const sent = request({ method: 'POST', createConnection: () => socket }).end(JSON.stringify({ source: `(${work})`, values }));
    const [response] = await once(sent, 'response');
    const { result, error } = (await json(response)) as { result: never; error?: string };
    if (error !== undefined) throw new Error(error);
    return result;
  };
  return {
    evaluate,
    execute: (...ids) => evaluate(executeAll, ids),
    begin: (id) => evaluate(({ commands }, command) => void commands.executeCommand(command), id),
    open: (name) => evaluate(openFile, name),
  };
}

async function executeAll({ commands }: typeof Vscode, ids: readonly string[]): Promise<void> {
  for (const id of ids) await commands.executeCommand(id);
}

async function openFile({ commands, workspace, Uri }: typeof Vscode, name: string): Promise<void> {
  const { existsSync, readdirSync } = process.getBuiltinModule('node:fs');
  const file = workspace.workspaceFolders
    ?.flatMap(({ uri }) => ['.', ...readdirSync(uri.fsPath)].map((folder) => Uri.joinPath(uri, folder, name)))
    .find(({ fsPath }) => existsSync(fsPath));
  if (file === undefined) throw new Error(`The workspace has no file ${name}.`);
  await commands.executeCommand('vscode.open', file, { preview: false });
}
