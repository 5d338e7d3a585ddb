// `npm run test:desktop` runs the host tests in desktop VS Code.
//
// It downloads the version in VSCODE_VERSION, or the latest one, to build/desktop. VSCODE_PATH names an installed executable instead.

import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTests } from '@vscode/test-electron';
import { bundleHostTests, settingsOfHost } from './bundleHostTests.ts';

const root = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(realpathSync(tmpdir()), 'desktop-'));
const [workspace, data] = [join(folder, 'workspace'), join(folder, 'data')];
try {
  cpSync(join(root, 'test/fixtures/workspace'), workspace, { recursive: true });
  mkdirSync(join(data, 'User'), { recursive: true });
  writeFileSync(join(data, 'User/settings.json'), JSON.stringify({ ...settingsOfHost, 'traceConcurrency.node': process.execPath }));
  await runTests({
    version: process.env.VSCODE_VERSION,
    vscodeExecutablePath: process.env.VSCODE_PATH,
    cachePath: join(root, 'build/desktop'),
    extensionDevelopmentPath: root,
    extensionTestsPath: bundleHostTests(folder),
    launchArgs: [workspace, '--disable-extensions', `--user-data-dir=${data}`, `--extensions-dir=${join(folder, 'extensions')}`],
  });
} finally {
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
