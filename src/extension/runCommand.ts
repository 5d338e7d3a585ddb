// Runs, links and registers the commands of commandTable.ts, with their ids and arguments checked by the compiler.

import * as vscode from 'vscode';
import type { ArgumentsOf, CommandId } from './commandTable.ts';

export function runCommand<Id extends CommandId>(id: Id, ...args: ArgumentsOf<Id>): Thenable<void> {
  return vscode.commands.executeCommand(`traceConcurrency.${id}`, ...args);
}

/** The command of a lens, a row, a quick fix or an item of the status bar. */
export function asCommand<Id extends CommandId>(
  title: string,
  id: Id,
  ...args: ArgumentsOf<Id>
): Required<Omit<vscode.Command, 'tooltip'>> {
  return { title, command: `traceConcurrency.${id}`, arguments: args };
}

export function registerCommand<Id extends CommandId>(id: Id, handler: (...args: ArgumentsOf<Id>) => unknown): vscode.Disposable {
  return vscode.commands.registerCommand(`traceConcurrency.${id}`, handler);
}
