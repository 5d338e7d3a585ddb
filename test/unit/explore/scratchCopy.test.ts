// The copy of a project in which a schedule runs.

import { mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { ScratchCopy } from '../../../src/host/explore/scratchCopy.ts';
import { makeTemporaryFolder } from '../../../src/ownFiles/ownFiles.ts';
import { makeFolder } from '../cli/commandLine.ts';

function makeRepository(): { readonly repository: string; readonly copy: ScratchCopy } {
  const repository = makeFolder();
  for (const path of [
    'package.json',
    'node_modules/shared/index.js',
    'packages/app/data/a.txt',
    'packages/app/b.txt',
    'packages/other/c.txt',
  ]) {
    mkdirSync(dirname(join(repository, path)), { recursive: true });
    writeFileSync(join(repository, path), path);
  }
  const copy = new ScratchCopy(join(repository, 'packages/app'), makeTemporaryFolder(makeFolder()));
  copy.reset();
  return { repository, copy };
}

it('undoes what a run has changed, added and deleted', () => {
  const { copy } = makeRepository();
  writeFileSync(join(copy.root, 'b.txt'), 'packages/app/B.txt');
  for (const folder of [copy.root, copy.temporary]) writeFileSync(join(folder, 'new.txt'), '');
  rmSync(join(copy.root, 'data'), { recursive: true });
  copy.reset();
  expect(readdirSync(copy.root, { recursive: true }).sort()).toEqual(['b.txt', 'data', join('data', 'a.txt')]);
  expect([readFileSync(join(copy.root, 'b.txt'), 'utf8'), readdirSync(copy.temporary)]).toEqual(['packages/app/b.txt', []]);
});

it('keeps the other packages of a repository within reach', () => {
  const { copy } = makeRepository();
  expect(['../other/c.txt', '../../node_modules/shared/index.js'].map((path) => readFileSync(join(copy.root, path), 'utf8'))).toEqual([
    'packages/other/c.txt',
    'node_modules/shared/index.js',
  ]);
});

it('does not delete through a link that a run has put in place of a folder', () => {
  const { repository, copy } = makeRepository();
  for (const folder of [join(copy.root, 'data'), copy.temporary]) {
    rmSync(folder, { recursive: true });
    symlinkSync(join(repository, 'packages/other'), folder);
  }
  copy.reset();
  expect(readdirSync(join(repository, 'packages/other'))).toEqual(['c.txt']);
});

it('leads links to the project, also those of workspaces, to the copy, and has no Git repository', () => {
  const project = realpathSync(makeFolder());
  for (const folder of ['.git', 'lib', 'node_modules/@shop', 'node_modules/installed'])
    mkdirSync(join(project, folder), { recursive: true });
  symlinkSync('../../lib', join(project, 'node_modules/@shop/lib'));
  symlinkSync(join(project, 'lib'), join(project, 'absolute'));
  const copy = new ScratchCopy(project, makeTemporaryFolder(realpathSync(makeFolder())));
  copy.reset();
  expect(['node_modules/@shop/lib', 'absolute', 'node_modules/installed'].map((path) => realpathSync(join(copy.root, path)))).toEqual([
    join(copy.root, 'lib'),
    join(copy.root, 'lib'),
    join(project, 'node_modules/installed'),
  ]);
  expect(readdirSync(copy.root)).not.toContain('.git');
});
