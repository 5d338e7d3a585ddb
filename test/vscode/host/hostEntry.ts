// Entry point in the extension host: runs the tests and writes a report.

import { writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import * as vscode from 'vscode';
import { agentTests } from './agentTests.ts';
import { findingTests } from './findingTests.ts';
import type { HostReport, HostResult, HostTest } from './hostTest.ts';
import { hostTests } from './hostTests.ts';
import { limitTests } from './limitTests.ts';

/** A command can wait for ever for the user's choice. */
const timeoutMs = 180_000;

/** Returns the error of a test, or null if it passed. */
function runTest(test: HostTest, workspace: string): Promise<string | null> {
  const timeout = setTimeout(timeoutMs, null, { ref: false }).then(() => Promise.reject(new Error(`no result after ${timeoutMs} ms`)));
  return Promise.race([test.run({ vscode, workspace }), timeout]).then(
    () => null,
    (thrown: unknown) => (thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown)),
  );
}

export async function run(): Promise<void> {
  const file = process.env.HOST_REPORT;
  if (file === undefined) throw new Error('expected HOST_REPORT, the file to write to');
  const workspace = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? '';
  // A timeline takes more CPU time than the run that it shows.
  await vscode.workspace.getConfiguration('traceConcurrency').update('openTimeline', 'never', vscode.ConfigurationTarget.Global);
  const results: HostResult[] = [];
  const names = JSON.parse(process.env.HOST_TESTS!) as readonly string[];
  for (const test of [...hostTests, ...findingTests, ...limitTests, ...agentTests].filter(({ name }) => names.includes(name))) {
    const startedAt = Date.now();
    const error = await runTest(test, workspace);
    results.push({ name: test.name, error, ms: Date.now() - startedAt });
    // Write the report after each test, in case the extension host crashes.
    writeFileSync(file, JSON.stringify({ vscode: vscode.version, node: process.version, results } satisfies HostReport));
  }
  const failed = results.filter(({ error }) => error !== null);
  if (failed.length > 0) throw new Error(`${failed.length} of ${results.length} failed`);
}
