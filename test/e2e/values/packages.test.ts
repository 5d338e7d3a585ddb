// A call or an object leads to the installed package that it has come from.

import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packageOf } from '../../../src/analysis/values/packages.ts';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { askWhy } from '../../support/valueFlows.ts';
import { record, recordSource } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const library = 'module.exports = class Store { get() { return 1; } static async open() { return new Store(); } static list = () => [1]; }';
const start = `import Store from '@acme/store/index.js'; import Own from 'workspace'; import { basename } from 'path';
const require = (await import('node:module')).createRequire(import.meta.url);
const cache = new Store(), opened = await Store.open(), list = Store.list(), app = { cache }, { open } = require('@acme/store');
const { default: Late } = await import('@acme/store');`;
const packages = {
  'Store.list()': '@acme/store',
  'cache.get(1)': '@acme/store',
  'app.cache': '@acme/store',
  'opened.get(1)': '@acme/store',
  'open()': '@acme/store',
  'new Late()': '@acme/store',
  'list.at(0)': '',
  'new Own()': '',
  "basename('a')": '',
  app: '',
};

it('follows imports and objects, and names no built-in module, workspace package or shadowing variable', async () => {
  const cwd = makeFolder();
  for (const folder of ['node_modules/@acme/store', 'node_modules/path', 'own']) {
    mkdirSync(join(cwd, folder), { recursive: true });
    writeFileSync(join(cwd, folder, 'index.js'), library);
  }
  symlinkSync(join(cwd, 'own'), join(cwd, 'node_modules/workspace'), 'junction');
  const lines = Object.keys(packages).map((source) => `{ const asked = ${source}; }`);
  writeFileSync(join(cwd, 'main.mjs'), [start, ...lines, '{ const Store = Map, asked = new Store(); }'].join('\n'));
  const { trace } = await record(['--variables', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  const rows = Array.from(log.rows.preview, (_, row) => row).filter((row) => log.spotOf(row).name === 'asked');
  expect(rows.map((row) => packageOf(log, log.rows.previous[row]))).toEqual([...Object.values(packages), '']);
});

it('proves a race in a package with the option that why has named, also if the package is installed further up', async () => {
  const top = makeFolder();
  const cwd = join(top, 'app');
  cpSync('test/programs/values/settings.cjs', join(top, 'node_modules/settings/index.js'));
  cpSync('test/programs/values/races.mjs', join(cwd, 'races.mjs'));
  const ask = async (...options) => {
    const { trace } = await record(['--variables', ...options, 'races.mjs'], { cwd, node: process.execPath });
    return askWhy(trace, '--output', 'greeting ');
  };
  const { origins, limit } = await ask(...(await ask()).limit.option.split(' '));
  expect(origins[0].message).toMatch(/^Overwritten by another call: chosen was 'es'/);
  expect(limit).toBeUndefined();
});

it('sees no foreign value in a copy that one call has made for the next', async () => {
  const source = `const clone = (options) => copy(options);
const copy = (options) => { const made = {}; made.id = JSON.stringify(Object(options)); return made; };
const findAll = async (options) => clone(options).id;
const findOne = async (options) => await findAll(clone(options));
console.log('found', await findOne({ id: 7 }));`;
  const { trace } = await recordSource('main.mjs', source, ['--variables']);
  expect(JSON.stringify(await askWhy(trace, '--output', 'found'))).not.toContain('Overwritten by another call');
});
