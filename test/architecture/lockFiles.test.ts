// `npm ci` works on each platform, and installs only what the lock files pin.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nodeBuild } from '../../src/host/nodes/nodeBuilds.ts';

const root = join(import.meta.dirname, '../..');
const readJson = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'));
const { packages } = readJson('package-lock.json');

it('no package runs an install script, which could fetch what the lock file does not pin', () => {
  expect(Object.values(readJson('package.json').allowScripts)).not.toContain(true);
  expect(Object.keys(packages)).not.toContain('node_modules/node');
});

it.each(['darwin-arm64', 'darwin-x64', 'win32-x64', 'linux-arm64'])(
  'each native tool for Linux on x64 is also locked for %s',
  (platform) => {
    const isFor = (wanted: string) => (name: string) => {
      const { os = [], cpu = [] } = packages[`node_modules/${name}`] ?? {};
      return os.includes(wanted.split('-')[0]) && cpu.includes(wanted.split('-')[1]);
    };
    const buildsOf = (path: string) => Object.keys(packages[path].optionalDependencies ?? {});
    const native = Object.keys(packages).filter((path) => buildsOf(path).some(isFor('linux-x64')));
    expect(native).toContain('node_modules/esbuild');
    expect(native.filter((path) => !buildsOf(path).some(isFor(platform)))).toEqual([]);
  },
);

it('each copy of Node.js from npm has a checksum', () => {
  const locks = globSync('test/packages/nodes/*/package-lock.json', { cwd: root });
  const copies = locks.flatMap((path) => Object.entries(readJson(path).packages).filter(([name]) => name !== ''));
  expect(copies.length).toBeGreaterThan(10);
  for (const [name, copy] of copies) expect(copy.integrity, name).toMatch(/^sha512-/);
});

it('the scripts fall back to the same copy of Node.js as the product', () => {
  const locked = readJson('test/packages/nodes/26/package-lock.json').packages[`node_modules/on-${process.platform}-${process.arch}`];
  expect(locked).toMatchObject(nodeBuild!);
});
