// Programs with a loader of their own. integration/packages/loaders.test.ts has the published loaders.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { record } from '../support/record.ts';
import { run } from '../support/runs.ts';
import { check, tsx, writeProject } from './project.ts';

const stuck = 'async function stuck() {\n  await new Promise(() => {}); // HERE\n}\nstuck();';

/** Like a test runner that tries to import a file, and falls back to its loader. */
const withFallback = {
  'db.ts': 'export const four: number = 4;',
  'app.ts': "import { four } from './db';\nconsole.log(four);",
  'own.cjs': `require.extensions['.ts'] = (module, file) => module._compile('console.log("4");' + ${JSON.stringify(stuck)}, file);`,
  'runner.cjs': "import('./app.ts').catch((error) => { console.log(error.code); require('./app.ts'); });",
};

it('the rules see through the imports and wrappers in the CommonJS of tsx', async () => {
  const source = `import { setTimeout as sleep } from 'node:timers/promises';
import { store } from './store';
const isAdmin = async () => false;
async function add() {
  const seen = store.n;
  await sleep(1);
  store.n = seen + 1;
}
async function main() {
  sleep(1);
  await Promise.all([add(), add()]);
}
if (isAdmin()) main();
import write from './orders.js';
(async () => { write(); console.log('a'); })();`;
  const cwd = writeProject({
    'package.json': { type: 'commonjs' },
    'store.ts': 'export const store = { n: 0 };',
    'orders.ts': 'export default async function save() { await new Promise((done) => setTimeout(done)); }',
    'app.ts': source,
  });
  const { findings, messages } = check((await record(['--', process.execPath, tsx, 'app.ts'], { node: process.execPath, cwd })).trace);
  expect(findings.toSorted()).toEqual([
    'not-awaited app.ts:10',
    'not-awaited app.ts:13',
    'not-awaited app.ts:15',
    'read-await-write app.ts:7',
  ]);
  expect(messages).toContainEqual(expect.stringContaining('An update of store.n was lost'));
  expect(messages).toContainEqual(expect.stringMatching(/^save\(\) is not awaited/));
});

describe.each(nodes)('under Node $version', ({ path: node }) => {
  it.each([
    ['that an asynchronous hook leaves to Node.js', ['--no-warnings', '--loader', 'data:text/javascript,', 'a.cjs']],
    ['that the program compiles itself', ['compiles.cjs']],
  ])('a CommonJS file %s is instrumented', async (_name, args) => {
    const compiles = "const file = require.resolve('./a.cjs'); module._compile(require('fs').readFileSync(file, 'utf8'), file);";
    const cwd = writeProject({ 'a.cjs': stuck, 'compiles.cjs': compiles });
    expect(check((await record(['--', node, ...args], { node, cwd })).trace).findings).toEqual(['never-settled a.cjs:2']);
  });

  it('an import that Node.js refuses still fails if the program has a loader to fall back to', async () => {
    const cwd = writeProject({ ...withFallback, 'package.json': {} });
    const args = ['--no-warnings', '-r', './own.cjs', 'runner.cjs'];
    const { stdout } = await record(['--', node, ...args], { node, cwd });
    expect(stdout).toMatch(/^ERR_MODULE_NOT_FOUND\n/);
    expect(stdout).toBe((await run(node, args, { cwd })).stdout);
  });
});
