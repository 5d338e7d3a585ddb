// Entry point of the host tests in an extension host. bundleHostTests.ts bundles it.

import type * as vscode from 'vscode';
import { hostTests } from './hostTests.ts';

export function runTest(api: typeof vscode, name: string): Promise<void> {
  return hostTests[name]({ vscode: api, workspace: api.workspace.workspaceFolders![0].uri.fsPath });
}

/** Desktop VS Code calls this. It ends at the first test that fails. */
export async function run(): Promise<void> {
  for (const name of Object.keys(hostTests)) {
    await runTest(require('vscode'), name);
    console.log(`passed: ${name}`);
  }
}
