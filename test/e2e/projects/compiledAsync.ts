// Checks the trace of async functions that a compiler has turned into generators or state machines.

import { transformSync } from 'esbuild';
import { expect } from 'vitest';
import { record } from '../support/record.ts';
import { check, markedLine, writeProject } from './project.ts';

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

export const names = ['Store.read', 'withdraw', 'refuse', 'main'];

export const withTypeScript = (load: () => unknown, options: object) => (text: string) =>
  load().transpileModule(text, {
    fileName: 'app.ts',
    compilerOptions: { module: 'commonjs', inlineSourceMap: true, ...options },
  }).outputText;
export const withEsbuild = (options: object) => (text: string) =>
  transformSync(text, { loader: 'ts', target: 'es2016', format: 'cjs', sourcemap: 'inline', sourcefile: 'app.ts', ...options }).code;

/** `hasRaces`: whether the statements are still those in which races can be found. `tools`: the packages that the output needs. */
export async function expectTasks(name: string, [compile, lanes, hasRaces], tools?: string): Promise<void> {
  const files = { 'app.ts': source, 'app.js': compile(source) };
  const cwd = writeProject(files, tools);
  const { trace, ...traced } = await record(['app.js'], { node, cwd });
  expect(traced).toEqual({ stdout: 'refused 8\na\n', stderr: '', code: 0, signal: null });
  const result = check(trace);
  const race = hasRaces ? [`read-await-write ${markedLine(files, '// RACE')}`] : [];
  expect(result).toMatchObject({
    findings: [...race, `never-settled ${markedLine(files)}`],
    missing: name.includes('ES5') ? [expect.stringMatching(/shared state.*compiled to ES5/)] : [],
  });
  expect(result.names).toEqual(expect.arrayContaining([...lanes]));
  expect(result.names.filter((lane) => lane.includes('.then('))).toEqual([]);
}

export async function expectGeneratorLeftOut(compile): Promise<void> {
  const text = '\nasync function* count() { yield await 1; }\n(async () => { for await (const n of count()) console.log(n); })();';
  const { trace, stdout } = await record(['app.js'], { node, cwd: writeProject({ 'app.js': compile(text) }) });
  expect(stdout).toBe('1\n');
  expect(check(trace)).toMatchObject({
    findings: [],
    missing: [expect.stringMatching(/^Not instrumented: _?count at .*app\.ts:2, because it is an async generator/)],
  });
}
