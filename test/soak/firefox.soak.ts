// An exported page opens from a file in Debian's Firefox, which runs without a network. Its picture is build/screenshots/firefox.png.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findOrInstall } from '../../scripts/installing/systemPrograms.mjs';
import { withoutNetwork } from '../support/withoutNetwork.ts';
import { attempt, commandLine, type SoakResult, workloads } from './soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const firefox = findOrInstall(['firefox-esr', 'firefox'], 'firefox-esr');
  const folder = mkdtempSync(join(tmpdir(), 'firefox-'));
  const page = join(folder, 'sample.html');
  yield await attempt('the page of the sample', async () => {
    assert.ok(firefox, 'Install Firefox.');
    execFileSync(process.execPath, [commandLine, 'export', 'test/fixtures/sample.ctrace', '--format=html', '-o', page]);
    const command = withoutNetwork(process.execPath, join(workloads, 'openInFirefox.mjs'), firefox, page, folder);
    const { text, colors, errors, screenshot } = JSON.parse(execFileSync(...command, { encoding: 'utf8', maxBuffer: 2 ** 26 }));
    mkdirSync('build/screenshots', { recursive: true });
    writeFileSync('build/screenshots/firefox.png', screenshot, 'base64');
    assert.deepEqual(errors, []);
    assert.match(text, /crawler\.ts:\d+/);
    assert.ok(colors > 20, `The timeline has only ${colors} colors.`);
  });
  rmSync(folder, { recursive: true });
}
