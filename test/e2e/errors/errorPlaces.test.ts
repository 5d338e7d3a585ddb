// The source location of a finding about an error: where the error was created, in the user's own source.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { type Case, expectPlace, helper, main } from '../support/errorPlace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const cases: readonly Case[] = [
  {
    name: 'after characters of two UTF-16 units',
    files: { 'main.ts': `async function load(): Promise<void> { /* 𝒳 */ await null; throw new Error('x'); }\nvoid load();` },
    program: 'main.ts',
    place: 'main.ts:1:67',
  },
  {
    name: 'in a callback',
    files: { 'main.cjs': `setTimeout(() => {\n  JSON.parse('{');\n}, 1);` },
    program: 'main.cjs',
    place: 'main.cjs:2:8',
  },
  {
    name: 'whose stack the program has read before',
    files: { 'main.mjs': `const error = new Error('in\\n    at f (/other.js:1:1)');\nerror.stack;\nawait null;\nthrow error;` },
    program: 'main.mjs',
    place: 'main.mjs:1:15',
  },
  {
    name: 'in a package, at the call in user code',
    files: {
      'node_modules/package/index.js': `module.exports = () => {\n  throw new Error('x');\n};`,
      'main.cjs': `const call = require('package');\nasync function f() {\n  await null;\n  call();\n}\nf();`,
    },
    program: 'main.cjs',
    place: 'main.cjs:4:3',
  },
  {
    name: 'in a worker thread',
    files: {
      'main.mjs': `import { isMainThread, Worker } from 'node:worker_threads';\nclass Failure extends Error {}\nif (isMainThread) new Worker(new URL(import.meta.url));\nelse throw new Failure('x');`,
    },
    program: 'main.mjs',
    place: 'main.mjs:4:12',
  },
  {
    name: 'in a compiled file with a separate source map that Node.js uses too',
    files: { 'main.ts': main, 'helper.ts': helper },
    sourcemap: 'linked',
    program: 'dist/main.js',
    options: '--enable-source-maps',
    place: 'helper.ts:5:36',
  },
];

describe.each(nodes)('the place of an error, under Node $version', ({ path }) => {
  it.each(cases)('is known for an error $name', (project) => expectPlace(project, path));
});

it('does not read from a pipe that the stack of an error or a source map names', { timeout: 60_000 }, async () => {
  const folder = makeFolder();
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const program = `process.on('unhandledRejection', (error) => console.log(error.message));
Promise.reject(Object.assign(new Error('remote'), { stack: 'Error: remote\\n    at f (${pipe}:1:1)' }));
Promise.reject(new Error('local'));
//# sourceMappingURL=pipe`;
  writeFileSync(join(folder, 'main.cjs'), program);
  const { stdout } = await record(['main.cjs'], { node: process.execPath, cwd: folder });
  expect(stdout).toBe('remote\nlocal\n');
});
