// The command line for the test at the cursor.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { testCommand } from '../../../src/extension/tests/testCommand.ts';
import { findTest } from '../../../src/transform/findTest.ts';
import { makeFolder } from '../../e2e/support/runs.ts';

const source = `import { describe, it } from 'node:test';
describe('cart (new)', () => {
  it.only('adds', async (t) => {
    await t.test('a part', () => {});
  });
  it.each([1, 2])('holds %i items', () => {});
  it(title, () => {});
});`;

function createFiles(files: Readonly<Record<string, object>>): string {
  const folder = makeFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), JSON.stringify(content));
  }
  return folder;
}

describe('the command for the test at the cursor', () => {
  const names = ['cart (new) adds', 'cart (new) adds twice', 'cart (new) > holds 2 items', 'other adds'];

  it.each([
    ['the whole file outside of tests', 1, names],
    ['all tests of a suite', 2, names.slice(0, 3)],
    ['only the enclosing test', 4, [names[0]]],
    ['all cases of a table', 6, [names[2]]],
    ['any title if it is computed', 7, names.slice(0, 3)],
  ])('selects %s', (_what, line, expected) => {
    const { args } = testCommand('/app/cart.test.ts', source, findTest(source, 'cart.test.ts', line))!;
    const pattern = new RegExp(args.find((argument) => argument.includes('='))?.split('=')[1] ?? '');
    expect(names.filter((name) => pattern.test(name))).toEqual(expected);
  });

  it('uses the runner of the test script, installed in a parent folder', () => {
    const script = 'node_modules/jest/bin/jest.js';
    const manifest = { scripts: { test: 'NODE_OPTIONS=--experimental-vm-modules jest' }, devDependencies: { vitest: '5' } };
    const folder = createFiles({ 'cart/package.json': manifest, [script]: {} });
    expect(testCommand(join(folder, 'cart/test/a.js'), '', null)).toEqual({
      cwd: join(folder, 'cart'),
      args: ['node', '--experimental-vm-modules', join(folder, script), '--runTestsByPath', './test/a.js'],
    });
  });

  it('does not exist if the runner is not installed', () => {
    const folder = createFiles({ 'package.json': { devDependencies: { mocha: '12' } } });
    expect(testCommand(join(folder, 'a.js'), '', null)).toBeNull();
  });
});
