// User code that runs without probes, or without its own tool: every report says which code and why.

import { describe, expect, it } from 'vitest';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { root, run } from '../support/runs.ts';
import { check, type Files, tracesIn, writeProject } from './project.ts';

const node = process.execPath;
const stuck = 'async function stuck() { await new Promise(() => {}); } stuck();';

/** The files, the arguments of `run`, and what is missing. */
const cases: Readonly<Record<string, readonly [Files, readonly string[], ...RegExp[]]>> = {
  'an entry point among the packages': [
    { 'node_modules/a/app.ts': stuck },
    ['node_modules/a/app.ts'],
    /^None of your files/,
    /app\.ts, because it is in node_modules/,
  ],
  'the code of --eval': [{ 'app.js': '' }, ['--', node, '-e', stuck], /^Not instrumented: the code of --eval, because/],
  'syntax that only V8 knows': [
    { 'app.js': `%IsSmi(1); ${stuck}` },
    ['--', node, '--allow-natives-syntax', 'app.js'],
    /^None of your files/,
    /^Not instrumented: .*app\.js, because it could not be parsed: /,
  ],
  'a plugin of the compiler': [
    {
      'package.json': { scripts: { dev: 'ts-node -C ts-patch/compiler ./app' } },
      'tsconfig.json': { compilerOptions: { plugins: [{ transform: 'typia/lib/transform' }, { name: 'editor-only' }] } },
      'app.ts': 'console.log(1);',
    },
    ['app.ts'],
    /^The program ran without typia\/lib\/transform of .*tsconfig\.json\. .*trace-concurrency run -- npm run dev$/,
  ],
  'a file that needs a bundler': [
    { 'package.json': { type: 'module', devDependencies: { 'vite-node': '*' } }, 'a.css': 'a {}', 'app.ts': "import './a.css';" },
    ['app.ts'],
    /^The program may need a compiler or loader to start\. .*trace-concurrency run -- npx vite-node app\.ts$/,
  ],
  'a package that is not installed': [
    { 'package.json': { type: 'module', dependencies: { absent: '*' }, scripts: { start: 'node app.ts' } }, 'app.ts': "import 'absent';" },
    ['app.ts'],
    /^The package absent is not installed\. Run npm install\.$/,
  ],
  'a tsconfig.json that extends a missing file': [
    { 'tsconfig.json': { extends: '@tsconfig/missing' }, 'app.ts': 'console.log(1);' },
    ['app.ts'],
    /ran without their tsconfig\.json, which could not be read: .*@tsconfig\/missing/,
  ],
};

describe('the trace says what is missing', () => {
  it.each(Object.entries(cases))('for %s', async (_name, [files, args, ...texts]) => {
    const { trace } = await record(args, { node, cwd: writeProject(files) });
    expect(check(trace).missing).toEqual(texts.map((text) => expect.stringMatching(text)));
  });

  it.each([
    ['app.js', 'const = 1;', false],
    ['app.mjs', 'export const a = (;', false],
    ['app.ts', 'const a: number = (;', false],
    ['app.js', 'async function f() { await (; }', false],
    ['app.js', 'const a: number = 1;', true],
    ['app.js', 'console.log(<b>bold</b>);', true],
  ])('for %s with `%s`, a compiler only if one would help: %s', async (name, source, isAdvised) => {
    const cwd = writeProject({ 'package.json': { scripts: { start: `tool ${name}` } }, [name]: source });
    const { trace } = await record([name], { node, cwd });
    expect(check(trace).missing.join().includes('may need a compiler')).toBe(isAdvised);
  });

  it('for a file that was loaded before register', async () => {
    const cwd = writeProject({ 'setup.js': stuck, 'app.js': 'process.exitCode = 1;' });
    const env = { ...process.env, TRACE_CONCURRENCY_OPTIONS: '--level full --traces traces' };
    await run(node, ['-r', './setup.js', '-r', `${root}/dist/register.cjs`, 'app.js'], { cwd, env });
    await expect.poll(() => tracesIn(`${cwd}/traces`)).toHaveLength(1);
    expect(check(tracesIn(`${cwd}/traces`)[0]).missing).toEqual([
      expect.stringMatching(/setup\.js, because it was loaded before the tracer/),
    ]);
  });
});

it('the summary and check give no all-clear for a run with a doubled inner function, a script of node:vm and a data: URL', async () => {
  const cwd = writeProject({
    'app.js': `require('node:vm').runInThisContext('${stuck}', { filename: __dirname + '/plugin.js' });
      async function twice() { function a() {} function a() {} await 1; } twice();
      import(${JSON.stringify(`data:text/javascript,${encodeURIComponent(stuck)}`)});`,
  });
  const { stderr } = await runCliHere(cwd, 'run', '--no-heap-snapshot', '--out', 'run.ctrace', 'app.js');
  expect(check(`${cwd}/run.ctrace`).missing).toEqual([
    expect.stringMatching(/^Not instrumented: twice at .*app\.js:2, because it declares/),
    expect.stringMatching(/^Not instrumented: .*plugin\.js, because it runs through node:vm\.$/),
    expect.stringMatching(/a module in a data: URL, because/),
  ]);
  expect(stderr).toMatch(/missing: Not instrumented:\s.*plugin\.js/s);
  expect((await runCliHere(cwd, 'check', 'run.ctrace')).stdout).toMatch(/^Incomplete.*Not instrumented:\s.*plugin\.js/s);
});
