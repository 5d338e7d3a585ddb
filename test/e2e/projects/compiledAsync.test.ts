// Async functions that a compiler has turned into generators or state machines, compared with the same program without that.

import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { run } from '../support/runs.ts';
import { without } from '../support/variants.ts';
import { check, markedLine, tools, writeProject } from './project.ts';

const load = createRequire(join(tools, 'index.js'));
const node = process.execPath;

const source = `const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
class Store {
  async read(key: string, delay = 1): Promise<string> {
    await sleep(delay);
    return await new Promise<string>((resolve) => { if (key !== 'b') resolve(key); }); // HERE
  }
}
export let balance = 10;
const withdraw = async (amount: number) => {
  const seen = balance;
  await sleep(1);
  balance = seen - amount; // RACE
};
async function refuse(): Promise<never> {
  await null;
  throw new Error('refused');
}
async function main() {
  await Promise.all([withdraw(1), withdraw(2)]);
  try {
    await refuse();
  } catch (error) {
    console.log((error as Error).message, balance);
  } finally {
    console.log(await new Store().read('a'));
  }
  await new Store().read('b');
}
main();`;

const withTypeScript = (options: object) => (text: string) =>
  load('typescript').transpileModule(text, {
    fileName: 'app.ts',
    compilerOptions: { module: 'commonjs', inlineSourceMap: true, ...options },
  }).outputText;
const withEsbuild = (options: object) => (text: string) =>
  transformSync(text, { loader: 'ts', target: 'es2016', format: 'cjs', sourcemap: 'inline', sourcefile: 'app.ts', ...options }).code;
const withSwc = (options: object) => (text: string) =>
  load('@swc/core').transformSync(text, {
    filename: 'app.ts',
    sourceMaps: 'inline',
    module: { type: 'commonjs' },
    jsc: { parser: { syntax: 'typescript' }, ...options },
  }).code;
const withBabel = (targets: object) => (text: string) =>
  load('@babel/core').transformSync(text, {
    cwd: tools,
    filename: 'app.ts',
    sourceMaps: 'inline',
    presets: [['@babel/preset-env', { targets }], '@babel/preset-typescript'],
  }).code;

const names = ['Store.read', 'withdraw', 'refuse', 'main'];
/** In these, the methods are not members of a class any more. */
const withoutClass = names.with(0, 'read');

/** The compiler, the names of the functions, and whether their statements are still those in which races can be found. */
const compilers: Readonly<Record<string, readonly [(text: string) => string, readonly string[], boolean]>> = {
  'TypeScript for ES2022': [withTypeScript({ target: 'es2022' }), names, true],
  'TypeScript for ES2016': [withTypeScript({ target: 'es2016' }), names, true],
  'TypeScript with tslib': [withTypeScript({ target: 'es2015', importHelpers: true }), names, true],
  'TypeScript for ES5': [withTypeScript({ target: 'es5' }), names, false],
  esbuild: [withEsbuild({}), names, true],
  'esbuild, minified': [withEsbuild({ minify: true }), [], false],
  swc: [withSwc({ target: 'es2016' }), names, true],
  'swc with @swc/helpers': [withSwc({ target: 'es2016', externalHelpers: true }), names, true],
  'swc for ES5': [withSwc({ target: 'es5' }), withoutClass, false],
  Babel: [withBabel({ node: '6' }), names, true],
  'Babel for ES5': [withBabel({ ie: '11' }), withoutClass, false],
};

/** Further settings of compilers that have another case. */
const soakOnly = byEffort(
  ['TypeScript for ES2022', 'esbuild, minified', 'swc with @swc/helpers', 'swc for ES5', 'Babel for ES5', 'TypeScript with tslib', 'Babel'],
  [],
);

it.each(without(Object.entries(compilers), soakOnly))(
  'the async functions from %s are tasks with their names and lines',
  async (name, [compile, lanes, hasRaces]) => {
    const files = { 'app.ts': source, 'app.js': compile(source) };
    const cwd = writeProject(files);
    const { trace, ...traced } = await record(['app.js'], { node, cwd });
    expect(traced).toEqual(await run(node, ['app.js'], { cwd }));
    expect(traced.stdout).toBe('refused 8\na\n');
    const result = check(trace);
    const race = hasRaces ? [`read-await-write ${markedLine(files, '// RACE')}`] : [];
    expect(result).toMatchObject({
      findings: [`never-settled ${markedLine(files)}`, ...race],
      missing: name.includes('ES5') ? [expect.stringMatching(/shared state.*compiled to ES5/)] : [],
    });
    expect(result.names).toEqual(expect.arrayContaining([...lanes]));
    expect(result.names.filter((lane) => lane.includes('.then('))).toEqual([]);
  },
);

it.each([withTypeScript({ target: 'es2016' }), ...onlyThorough(withEsbuild({}), withSwc({ target: 'es2016' }), withBabel({ node: '6' }))])(
  'a compiled async generator is named as not instrumented (%#)',
  async (compile) => {
    const text = '\nasync function* count() { yield await 1; }\n(async () => { for await (const n of count()) console.log(n); })();';
    const { trace, stdout } = await record(['app.js'], { node, cwd: writeProject({ 'app.js': compile(text) }) });
    expect(stdout).toBe('1\n');
    expect(check(trace)).toMatchObject({
      findings: [],
      missing: [expect.stringMatching(/^Not instrumented: _?count at .*app\.ts:2, because it is an async generator/)],
    });
  },
);

it.each(['es2016', ...onlyThorough('es2022', 'es5')])(
  'the callers of an error are only lines of the source, for the target %s',
  async (target) => {
    const text = `async function send() {\n  throw new Error('no'); // 2\n}\nasync function main() {\n  await send(); // 5\n}\nmain(); // 7\n`;
    const cwd = writeProject({ 'app.js': withTypeScript({ target })(text) });
    const [{ location, related }] = collectFindings(loadTrace((await record(['app.js'], { node, cwd })).trace).trace);
    const places = [location!, ...related.map((each) => each.location)].map(({ file, line }) => `${basename(file)}:${line}`);
    expect(places[0]).toBe('app.ts:2');
    expect(places.filter((place) => !/^app\.ts:[12457]$/.test(place))).toEqual([]);
  },
);
