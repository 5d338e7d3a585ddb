// With all options that add probes, a program has the same output, errors, exports and texts of functions as without the tracer.

import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { type Compiler, compilers, generateProgram, probeOptions, runPlain, runWith } from '../../support/forms/generatedModules.ts';
import { nodes } from '../../support/nodes.ts';
import { seed } from '../../support/seed.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLinesOf, makeFolder } from '../support/runs.ts';

function writeFiles(files: Record<string, string>): string {
  const folder = realpathSync(makeFolder());
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

async function expectSameProgram(path: string, chosen: readonly Compiler[]): Promise<void> {
  const program = generateProgram(seed, 1, chosen);
  const alone = await runPlain(program, path);
  expect(alone).toMatchObject({ code: 0, stderr: '' });
  expect(await runWith(probeOptions['all options'], program, path)).toEqual(alone);
}

it.each(nodes)('a generated program is the same with all options, on Node $version', ({ path }) =>
  expectSameProgram(path, compilers.slice(0, 1)),
);

it.each(nodes)('a program from all compilers is the same with all options, on Node $version', ({ path }) =>
  expectSameProgram(path, compilers),
);

it('--node-state follows an exported variable of a namespace', async () => {
  const cwd = writeFiles({
    'app.mts': "namespace Poll { export let role = 'voter'; export const win = () => { role = 'winner'; }; }\nsetTimeout(Poll.win);",
  });
  const { trace, code } = await record(['--node-state', 'role', 'app.mts'], { cwd, node: process.execPath });
  expect(code).toBe(0);
  expect(JSON.stringify(exportLinesOf(trace, 'state'))).toMatch(/voter.*winner/);
});

it('a file runs without probes in a context that cannot hide them, and the trace says so', async () => {
  const cwd = writeFiles({
    'node_modules/jest-runtime/index.js': `const vm = require('node:vm');
const source = 'console.log(String(async () => { await 0; }))';
for (const [name, start] of [['open', ''], ['frozen', 'Object.freeze(Function.prototype)']]) {
  const parsingContext = vm.createContext({ console });
  vm.runInContext(start, parsingContext);
  const compile = (context) => vm.compileFunction(source, [], { filename: process.cwd() + '/' + name + '.js', parsingContext: context })();
  compile(parsingContext);
  const wrapped = '({"Object.<anonymous>":function(module){' + source + '\\n}});';
  new vm.Script(wrapped, { filename: process.cwd() + '/' + name + 'Script.js' }).runInContext(parsingContext)['Object.<anonymous>']();
}`,
    'app.cjs': "require('jest-runtime');",
  });
  const { trace, stdout } = await record(['--variables', 'app.cjs'], { cwd, node: process.execPath });
  expect(stdout).toBe('async () => { await 0; }\n'.repeat(4));
  expect(loadTrace(trace).trace.header.gaps).toEqual([
    expect.stringMatching(/frozen\.js, because its probes could not be hidden/),
    expect.stringMatching(/frozenScript\.js, because its probes could not be hidden/),
  ]);
});

it('--variables-in and why take names with brackets, hidden folders, links and file URLs', async () => {
  const chosen = ['[id]/route.mjs', 'src/.gen/a b.mjs', 'lib/c.mjs'];
  const files = [...chosen, 'other.mjs'];
  const cwd = writeFiles({
    ...Object.fromEntries(files.map((name) => [name, 'export const total = 1 + Number(2);'])),
    'main.mjs': files.map((name) => `import './${name}';`).join(''),
  });
  const link = join(makeFolder(), 'link');
  symlinkSync(cwd, link, 'junction');
  const options = [chosen[0], 'src', join(link, 'lib/*.mjs')].flatMap((glob) => ['--variables-in', glob]);
  const { trace } = await record([...options, 'main.mjs'], { cwd, node: process.execPath });
  expect(valueLogOf(loadTrace(trace).trace).files.map((file) => relative(cwd, file))).toEqual(chosen.map((name) => join(name)));
  for (const name of [join(link, chosen[2]), pathToFileURL(join(cwd, chosen[1])).href])
    expect(await runCliHere(cwd, 'why', trace, `${name}:1`)).toMatchObject({ code: 0, stdout: expect.stringContaining('total') });
});

it.each([
  [['--message-fields', 'app.mjs'], '--message-fields needs a name before the program, and took app.mjs for that name; to record'],
  [['--node-state', 'app.mjs', 'argument'], '--node-state needs a name before the program'],
  [['--variables', 'total', 'app.mjs'], '--variables takes no value, so total would be the program'],
])('run %j names the option that has displaced the program', async (args, message) => {
  const ending = await runCliHere(writeFiles({ 'app.mjs': '' }), 'run', ...args);
  expect(ending).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
