// The tracer sees each read and write of a whole file, for which newer versions of Node.js have native jobs.

import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { recordSource } from '../support/record.ts';

const source = `import fs, { promises, readFile } from 'node:fs';
  import { promisify } from 'node:util';
  await promisify(fs.writeFile)('callback', 'x');
  await promisify(fs.appendFile)(new URL('url', import.meta.url), 'x');
  await promisify(readFile)('callback');
  await promises.writeFile('promise', 'x');
  await promises.appendFile('appended', 'x');
  await promises.writeFile('new', 'x', { flag: 'wx' });
  await promises.readFile('promise');`;

it.each(nodes)('a trace has the path and the mode of each access of a whole file, in Node.js $version', async ({ path: node }) => {
  const { trace } = await recordSource('app.mjs', source, ['--level', 'full'], { node });
  const accesses = observationsOf(loadTrace(trace).trace, 'fileOpened').map(({ path, mode }) => `${mode} ${basename(path)}`);
  expect(accesses).toEqual([
    'replace callback',
    'append url',
    'read callback',
    'replace promise',
    'append appended',
    'update new',
    'read promise',
  ]);
});
