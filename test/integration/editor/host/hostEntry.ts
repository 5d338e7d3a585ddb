// Entry point of the tests in the extension host.

import type * as Vscode from 'vscode';
import { agentTests } from './agentTests.ts';
import { findingTests } from './findingTests.ts';
import { hostTests } from './hostTests.ts';
import { limitTests } from './limitTests.ts';

const tests = [...hostTests, ...findingTests, ...limitTests, ...agentTests];

export function runTest(vscode: typeof Vscode, name: string): Promise<void> {
  return tests.find((test) => test.name === name)!.run({ vscode, workspace: vscode.workspace.workspaceFolders![0].uri.fsPath });
}

/** The desktop version of VS Code calls this. It ends at the first test that fails. */
export async function run(): Promise<void> {
  const vscode: typeof Vscode = require('vscode');
  await vscode.workspace.getConfiguration('traceConcurrency').update('openTimeline', 'never', vscode.ConfigurationTarget.Workspace);
  for (const { name } of tests) await runTest(vscode, name);
}
