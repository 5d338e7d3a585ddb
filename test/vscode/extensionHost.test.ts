// Runs the tests of ./host in an extension host, of desktop VS Code if VSCODE_DESKTOP is set to a version, otherwise of code-server.

import { chmodSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTests } from '@vscode/test-electron';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isThorough } from '../support/thorough.ts';
import { root } from '../support/vscode/server.ts';
import { agentTests } from './host/agentTests.ts';
import { findingTests } from './host/findingTests.ts';
import type { HostReport } from './host/hostTest.ts';
import { hostTests } from './host/hostTests.ts';
import { limitTests } from './host/limitTests.ts';

const names = [...hostTests, ...findingTests, ...limitTests, ...agentTests]
  .filter(({ isVariant }) => isThorough || !isVariant)
  .map(({ name }) => name);

/** Writes a `code` executable that runs codeShim.ts. */
function writeExecutable(folder: string): string {
  const file = join(folder, 'code');
  writeFileSync(file, `#!/bin/sh\nexec '${process.execPath}' '${join(root, 'test/support/vscode/codeShim.ts')}' "$@"\n`);
  chmodSync(file, 0o755);
  return file;
}

async function buildTests(folder: string): Promise<string> {
  const outfile = join(folder, 'hostEntry.cjs');
  await build({
    entryPoints: [join(root, 'test/vscode/host/hostEntry.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    external: ['vscode'],
    logLevel: 'warning',
  });
  return outfile;
}

describe('extension', () => {
  // Spaces, quotes and non-ASCII letters, which break code that does not quote paths.
  const folder = mkdtempSync(join(tmpdir(), 'vscode-host-'));
  const workspace = join(folder, "o'brien & ação");
  let report: HostReport | null = null;

  beforeAll(async () => {
    cpSync(join(root, 'test/fixtures/workspace'), workspace, { recursive: true });
    const file = join(folder, 'report.json');
    const desktop = process.env.VSCODE_DESKTOP;
    await runTests({
      ...(desktop === undefined || desktop === '' ? { vscodeExecutablePath: writeExecutable(folder) } : { version: desktop }),
      extensionDevelopmentPath: root,
      extensionTestsPath: await buildTests(folder),
      extensionTestsEnv: { HOST_REPORT: file, HOST_TESTS: JSON.stringify(names) },
      launchArgs: [workspace],
    }).catch(() => 1);
    // Without a report, all tests fail.
    if (existsSync(file)) report = JSON.parse(readFileSync(file, 'utf8')) as HostReport;
  }, 660_000);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.for(names)('%s', (name) => {
    const result = report?.results.find((one) => one.name === name);
    expect(result, 'the test did not run').toBeDefined();
    expect(result?.error).toBeNull();
  });
});
