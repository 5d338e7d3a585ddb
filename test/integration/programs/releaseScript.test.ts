// `npm run release` refuses an old version number and a failed soak test. It runs here in a project whose build and soak tests are stubs.

import { cpSync, globSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { makeFolder, root, run } from '../../e2e/support/runs.ts';

/** Each real soak test has a stub. Only that of `newest` fails, which a release runs last. */
async function release(changelog: string, released = '1.0.0') {
  const cwd = makeFolder();
  const soaks = globSync('test/soak/**/*.soak.ts', { cwd: root }).map((path) => [
    path,
    `export async function* soak() { yield { text: 'stub', hasPassed: ${!path.endsWith('newest.soak.ts')} }; }`,
  ]);
  const files = {
    'package.json': '{ "version": "1.1.0", "type": "module" }',
    'CHANGELOG.md': changelog,
    'docs/reference/compatibility.md': `| release | commit |\n| ${released} | \`abc1234\` |\n\n| corrected in | subject |\n| 1.1.0 | \`why\` |`,
    'scripts/build.mjs': '',
    // Node.js stands in for zig, so `zig version` runs this file.
    'version.js': '',
  };
  for (const [path, text] of [...Object.entries(files), ...soaks]) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  cpSync(join(root, 'test/soak/run.ts'), join(cwd, 'test/soak/run.ts'));
  const env = { ...process.env, ZIG: process.execPath };
  return { cwd, ...(await run(process.execPath, [join(root, 'scripts/release.mjs')], { cwd, env })) };
}

it.each(['## Unreleased\n## 1.1.0', '## 1.1.0\n## 1.1.0', '## 1.0.0'])('refuses version 1.1.0 with the changelog %j', async (changelog) => {
  expect(await release(changelog)).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('needs a new version') });
});

it('packs nothing if a soak test fails', async () => {
  const { cwd, code, stderr } = await release('## 1.1.0\n## 1.0.0');
  expect([code, stderr]).toEqual([1, expect.stringContaining('The soak test newest has failed')]);
  expect(readdirSync(join(cwd, 'build/release'))).toEqual([]);
});

it('refuses a version that is in the list of releases', async () => {
  expect(await release('## 1.1.0', '1.1.0')).toMatchObject({ code: 1, stderr: expect.stringContaining('lists 1.1.0 as released') });
});
