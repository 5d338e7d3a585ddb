// Promises that import() evaluates a module once, after its dependencies and their top-level awaits, while other work goes on.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { check, inOrder, temporaryFolder } from './parts/checks.mjs';

const folder = temporaryFolder();
const load = (name) => import(pathToFileURL(join(folder, name)));
const sources = {
  'first.mjs': `step('first');`,
  'slow.mjs': `step('slow starts'); await new Promise((resolve) => setTimeout(resolve, 5)); step('slow ends');`,
  'sibling.cjs': `step('sibling');`,
  'main.mjs': `import './first.mjs'; import './slow.mjs'; import './sibling.cjs'; step('main');`,
  'reads.mjs': `import { readFile } from 'node:fs/promises'; export const text = await readFile(import.meta.filename, 'utf8');`,
  'throws.mjs': `throw new Error('thrown');`,
};
for (const [name, source] of Object.entries(sources)) writeFileSync(join(folder, name), source);
globalThis.step = inOrder('evaluation of modules', ['called', 'first', 'slow starts', 'sibling', 'slow ends', 'main', 'imported']);

check('overlapping imports share one module', async () => {
  const imports = [load('main.mjs'), load('main.mjs')];
  step('called');
  const [one, other] = await Promise.all(imports);
  step('imported');
  assert.equal(one, other);
});

check('a module can wait for a file', async () => assert.equal((await load('reads.mjs')).text, sources['reads.mjs']));

check('failures reject', async () => {
  await assert.rejects(load('missing.mjs'), { code: 'ERR_MODULE_NOT_FOUND' });
  await assert.rejects(load('throws.mjs'), { message: 'thrown' });
  await assert.rejects(load('throws.mjs'), { message: 'thrown' });
});

assert.equal(typeof (await import('node:zlib')).gzip, 'function');
