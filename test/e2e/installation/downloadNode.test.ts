// The download of a Node.js into the cache folder, from an npm that copies a small archive.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { downloadNode } from '../../../src/host/nodes/downloadNode.ts';
import { findInstalledNode } from '../../../src/host/nodes/installedNodes.ts';
import { makeMachine } from '../support/oldNode.ts';

const copyArchive = 'cp build.tgz "$npm_config_pack_destination/node-test-24.1.0.tgz"';

function prepare(npm: string, executable = 'echo v24.1.0') {
  const { cwd, env, write } = makeMachine();
  write('package/bin/node', `#!/bin/sh\n${executable}\n`);
  write('bin/npm', `#!/bin/sh\n${npm}\n`);
  execFileSync('tar', ['-czf', 'build.tgz', 'package'], { cwd });
  const archive = readFileSync(join(cwd, 'build.tgz'));
  const build = { name: 'node-test', version: '24.1.0', integrity: `sha512-${createHash('sha512').update(archive).digest('base64')}` };
  return {
    downloads: join(cwd, 'cache/trace-concurrency/node'),
    download: () => downloadNode(build, { cwd, environment: env, signal: new AbortController().signal }),
    find: () => findInstalledNode(cwd, env),
  };
}

describe('downloadNode', () => {
  it('gives several callers at once the same executable, which is found from then on', async () => {
    const { downloads, download, find } = prepare(copyArchive);
    expect(await find()).toBeNull();
    const node = { path: join(downloads, '24.1.0-node-test/node'), version: '24.1.0' };
    expect(await Promise.all([download(), download(), download()])).toEqual([node, node, node]);
    expect([await find(), readdirSync(downloads)]).toEqual([node, ['24.1.0-node-test']]);
  });

  it.each([
    ['npm fails', `${copyArchive}; echo "npm error no such version" >&2; exit 1`, undefined, 'no such version'],
    ['the archive is another one', `echo x >> build.tgz; ${copyArchive}`, undefined, 'does not have the expected checksum'],
    ['the executable does not start', copyArchive, 'exit 127', 'does not start on this system'],
  ])('keeps nothing and says why if %s', async (_, npm, executable, reason) => {
    const { downloads, download } = prepare(npm, executable);
    await expect(download()).rejects.toMatchObject({ code: 'NODE_MISSING', message: expect.stringContaining(reason) });
    expect(readdirSync(downloads)).toEqual([]);
  });

  it('replaces a damaged executable, and deletes only the old ones of the partial downloads', async () => {
    const { downloads, download, find } = prepare(copyArchive);
    const node = await download();
    writeFileSync(node.path, '');
    for (const name of ['ctrace-tmp-killed', 'ctrace-tmp-running']) mkdirSync(join(downloads, name));
    utimesSync(join(downloads, 'ctrace-tmp-killed'), 0, 0);
    expect(await find()).toBeNull();
    await download();
    expect([await find(), readdirSync(downloads).sort()]).toEqual([node, ['24.1.0-node-test', 'ctrace-tmp-running']]);
  });
});
