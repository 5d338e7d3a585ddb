// Where a supported Node.js is looked for, and in which order.

import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listNodes } from '../../../src/host/nodes/installedNodes.ts';
import { nodeFileName } from '../../../src/host/system/commands.ts';

/** Creates these executables in a home folder. `list` returns paths relative to it. */
function makeHome(paths: readonly string[]): { home: string; list(variables?: Record<string, string>): readonly string[] } {
  const home = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  for (const path of paths) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path.replace(/node$/, nodeFileName)), '', { mode: 0o755 });
  }
  const list = (variables = {}): readonly string[] =>
    listNodes(join(home, 'project/app'), { HOME: home, USERPROFILE: home, XDG_CACHE_HOME: home, LOCALAPPDATA: home, ...variables })
      .map((path) =>
        relative(home, path)
          .replaceAll(sep, '/')
          .replace(/\.exe$/, ''),
      )
      // The Node.js of Homebrew.
      .filter((path) => !path.startsWith('..'));
  return { home, list };
}

describe('listNodes', () => {
  it('prefers the project, then the PATH, then the newest version of any version manager, then a download', () => {
    const expected = [
      'project/node_modules/.bin/node',
      'bin/node',
      '.volta/tools/image/node/26.0.0/bin/node',
      '.nvm/versions/node/v24.10.0/bin/node',
      '.local/share/fnm/node-versions/v24.9.0/installation/bin/node',
      '.local/share/mise/installs/node/24.0.0/bin/node',
      '.asdf/installs/nodejs/22.18.0/bin/node',
      'trace-concurrency/node/24.21.0-node-linux-x64/node',
    ];
    const { home, list } = makeHome([...expected, '.nvm/versions/node/v23.11.0/bin/node', '.nvm/versions/node/v22.17.0/bin/node']);
    chmodSync(join(home, 'trace-concurrency'), 0o700);
    expect(list({ PATH: join(home, 'bin') })).toEqual(expected);
  });

  it.each([
    ['NVM_DIR', 'versions/node/v24.1.0/bin/node'],
    ['FNM_DIR', 'node-versions/v24.1.0/installation/bin/node'],
    ['VOLTA_HOME', 'tools/image/node/24.1.0/bin/node'],
    ['ASDF_DATA_DIR', 'installs/nodejs/24.1.0/bin/node'],
  ])('looks into the folder that %s names', (variable, path) => {
    const { home, list } = makeHome([`other/${path}`]);
    expect(list({ [variable]: join(home, 'other') })).toEqual([`other/${path}`]);
  });

  it.each([
    ['.nvmrc', 'v22\n'],
    ['.nvmrc', '# for CI\r\nlts/Jod # until 2027\r\n'],
    ['.nvmrc', Buffer.from('\ufeffv22.20.0\r\n', 'utf16le')],
    ['.node-version', '\ufeff22.20.0'],
    ['package.json', '{ "volta": { "node": "22.20.0" } }'],
    ['.tool-versions', 'ruby 3.3.0\nnodejs 22.20.0\n'],
  ])('prefers the version that %s names', (file, content) => {
    const { home, list } = makeHome(['project/app/x', '.nvm/versions/node/v24.1.0/bin/node', '.nvm/versions/node/v22.20.0/bin/node']);
    writeFileSync(join(home, 'project', file), content);
    expect(list()[0]).toContain('v22.20.0');
  });

  it('skips a folder that all users share, and relative entries of the PATH', () => {
    const { home, list } = makeHome(['project/node_modules/.bin/node', 'bin/node']);
    chmodSync(join(home, 'project'), 0o1777);
    expect(list({ PATH: relative(process.cwd(), join(home, 'bin')) })).toEqual([]);
  });
});
