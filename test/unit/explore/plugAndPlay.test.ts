// The map of Yarn's Plug'n'Play in a copy of its project.

import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { relocatePackages } from '../../../src/host/explore/plugAndPlay.ts';
import { ScratchCopy } from '../../../src/host/explore/scratchCopy.ts';
import { makeTemporaryFolder } from '../../../src/ownFiles/ownFiles.ts';
import { makeFolder } from '../cli/commandLine.ts';

const mapOf = (path: string): string => `"packageLocation": "${path}",`;

it.each([
  ['./', './'],
  ['./packages/app/', './packages/app/'],
  ['../.yarn/cache/a.zip/node_modules/a/', '../../../home/.yarn/cache/a.zip/node_modules/a/'],
  ['./.yarn/unplugged/a/node_modules/a/', '../../../home/shop/.yarn/unplugged/a/node_modules/a/'],
  ['./.yarn/__virtual__/a-1/2/.yarn/cache/a.zip/', './.yarn/__virtual__/a-1/4/home/.yarn/cache/a.zip/'],
  ['./.yarn/__virtual__/app-1/1/packages/app/', './.yarn/__virtual__/app-1/1/packages/app/'],
])('finds the package at %s from the copy', (path, inCopy) => {
  expect(relocatePackages(mapOf(path), resolve('/home/shop'), resolve('/tmp/copy/shop'))).toBe(mapOf(inCopy));
});

it('copies the whole project for a workspace', () => {
  const project = realpathSync(makeFolder({ '.pnp.cjs': mapOf('../cache/') }));
  mkdirSync(join(project, 'app'));
  writeFileSync(join(project, 'app/main.js'), '');
  const copy = new ScratchCopy(join(project, 'app'), makeTemporaryFolder(realpathSync(makeFolder())));
  copy.reset();
  const [, path] = /: "(.*)"/.exec(readFileSync(join(copy.root, '../.pnp.cjs'), 'utf8'));
  expect(resolve(copy.root, '..', path)).toBe(resolve(project, '../cache'));
});
