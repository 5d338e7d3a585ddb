// With `--deep`, loading a package has its own budget, and a first run tells how far it has come.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { parsePreparation } from '../../../src/model/contract/preparing.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** Each load uses up the credit of `define`. */
const files = {
  'node_modules/schema/index.js': `exports.define = (field) => field;
    for (let at = 0; at < 3000; at++) exports.define('built in');
    exports.serve = (load, text) => { try { require(load); } catch {} for (let at = 0; at < 400; at++) exports.define(text); };`,
  'node_modules/schema/optional.js': `for (let at = 0; at < 3000; at++) require('./index.js').define('optional'); throw new Error();`,
  'main.cjs': `const { serve } = require('schema');
    serve('./index.js', 'after a load');
    serve('./optional.js', 'after a failed load');
    require('node:fs').copyFileSync('run.ctrace-run/preparing', 'progress.txt');`,
};

let cwd: string;
let trace: string;
beforeAll(async () => {
  cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/schema'), { recursive: true });
  // The comment keeps the files out of the cache of earlier runs.
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), `${text} // ${cwd}`);
  ({ trace } = await record(['--deep', 'main.cjs'], { cwd, out: join(cwd, 'run.ctrace'), node: process.execPath }));
});

it('records calls during the loading of a package, and as many later ones as without them', () => {
  const log = valueLogOf(loadTrace(trace).trace);
  const rows = log.rowsOfSpot(log.recorded.spots.findIndex(({ role, name }) => role === 'parameter' && name === 'field'));
  const count = (text) => rows.filter((row) => log.previewOf(row) === `'${text}'`).length;
  expect(count('built in')).toBeGreaterThanOrEqual(1000);
  expect([count('after a load'), count('after a failed load')]).toEqual([400, 400]);
});

it('tells the launcher about each file of a package that is not in the cache', () => {
  expect(parsePreparation(readFileSync(join(cwd, 'progress.txt'), 'utf8'))).toEqual({ files: 2, packageName: 'schema', isInFile: false });
});
