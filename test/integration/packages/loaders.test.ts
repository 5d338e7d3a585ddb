// Programs with a loader of their own, in each way to start a recording, compared with the same command alone.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type AutoRecording, autoVariable } from '../../../src/host/auto/autoRecording.ts';
import { listAnnouncements, readAnnouncement } from '../../../src/host/auto/inbox.ts';
import { adoptRun } from '../../../src/host/launch/adoptRun.ts';
import { noLimits } from '../../../src/model/contract/launch.ts';
import { withPreload } from '../../../src/model/contract/nodeOptions.ts';
import { check, type Files, hang, markedLine, tracesIn, tsx, writeProject } from '../../e2e/projects/project.ts';
import { record } from '../../e2e/support/record.ts';
import { type Ending, makeFolder, root, run } from '../../e2e/support/runs.ts';
import { without } from '../../e2e/support/variants.ts';
import { withCompileCache } from '../../support/compileCache.ts';
import { tools, tsNode } from '../../support/loaders.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';

const ts = createRequire(tools)('typescript') as { transpile(source: string, options: object, name: string): string };
const dist = join(root, 'dist');

function filesOf(type: string): Files {
  const suffix = type === 'module' ? '.js' : '';
  const compilerOptions = {
    module: type === 'module' ? 'nodenext' : 'commonjs',
    target: 'es2022',
    strict: true,
    types: [],
    skipLibCheck: true,
  };
  const sources = {
    'db.ts': 'const four = async () => 4;\nexport class Db {\n  async open(): Promise<number> { return await four(); }\n}',
    'app.ts': `import { Db } from './db${suffix}';\nnew Db().open().then((n) => console.log(n));${hang}`,
  };
  const compiled = Object.fromEntries(
    Object.entries(sources).map(([name, source]) => [source, ts.transpile(source, { module: 1, target: 9, inlineSourceMap: true }, name)]),
  );
  return {
    ...sources,
    'package.json': { type },
    'tsconfig.json': { compilerOptions: { ...compilerOptions, experimentalDecorators: true, emitDecoratorMetadata: true } },
    'babel.cjs': `require('@babel/register')({ extensions: ['.ts'], cache: false, presets: ['@babel/preset-env', '@babel/preset-typescript'] });`,
    // It has the output already, because loading the compiler in each process would take most of the time of a test.
    'own.cjs': `const outputs = ${JSON.stringify(compiled)};
require.extensions['.ts'] = (module, file) => module._compile(outputs[require('fs').readFileSync(file, 'utf8')], file);`,
    'fail.cjs': 'process.exitCode = 7;',
    'nest.ts': `import { Db } from './db${suffix}';
(Reflect as any).metadata = (key: string, types: any) => () => console.log(key, [types].flat().map((type) => type.name));
function Injectable(_: unknown) {}
@Injectable
class Service { constructor(readonly db: Db) {} }
import './app${suffix}';`,
  };
}

/** The type of the package, the arguments of Node.js, a part of the output, and what the trace lacks. */
const loaders: Readonly<Record<string, readonly [string, readonly string[], string, RegExp?]>> = {
  'ts-node with type checks': ['commonjs', [tsNode, 'nest.ts'], "[ 'Db' ]"],
  'ts-node without type checks': ['commonjs', ['--require', 'ts-node/register/transpile-only', 'nest.ts'], "[ 'Db' ]"],
  'ts-node as a loader of ES modules': ['module', ['--no-warnings', '--loader', 'ts-node/esm/transpile-only', 'nest.ts'], "[ 'Db' ]"],
  '@swc-node/register': ['commonjs', ['--require', '@swc-node/register', 'nest.ts'], "[ 'Db' ]", /makes no source maps/],
  '@swc-node/register for ES modules': [
    'module',
    ['--no-warnings', '--import', '@swc-node/register/esm-register', 'nest.ts'],
    "[ 'Db' ]",
    /makes no source maps/,
  ],
  '@babel/register': ['commonjs', ['--require', './babel.cjs', 'app.ts'], '4', /compiled to ES5/],
  'tsx for CommonJS': ['commonjs', [tsx, 'app.ts'], '4'],
  'tsx for ES modules': ['module', [tsx, 'app.ts'], '4'],
  jiti: ['commonjs', ['--no-warnings', join(tools, 'jiti/lib/jiti-cli.mjs'), 'app.ts'], '4'],
  'a handler of the program': ['commonjs', ['--require', './own.cjs', 'app.ts'], '4'],
};

type Way = (node: string, args: readonly string[], cwd: string) => Promise<Ending & { readonly trace: string }>;

/** As in a recorded terminal or a debug session. */
function withOwnRun(isDebugged: boolean): Way {
  return async (node, args, cwd) => {
    const folders = { dist, traces: join(cwd, 'runs'), inbox: makeFolder() };
    const recording: AutoRecording = {
      ...folders,
      tag: '',
      isDebugged,
      level: 'full',
      limits: noLimits,
      recordsOutput: true,
      startPaused: false,
    };
    const variables = { NODE_OPTIONS: withPreload(undefined, join(dist, 'enter.cjs')), [autoVariable]: JSON.stringify(recording) };
    const ending = await run(node, args, { cwd, env: { ...process.env, ...variables } });
    const [announcement] = listAnnouncements(folders.inbox).map(readAnnouncement);
    return { ...ending, trace: (await adoptRun(announcement, announcement.program, noLimits)).trace! };
  };
}

const ways: Readonly<Record<string, Way>> = {
  run: (node, args, cwd) => record(['--', node, ...args], { node, cwd }),
  'a terminal': withOwnRun(false),
  'the probes of the debugger': withOwnRun(true),
  async register(node, args, cwd) {
    // A trace is saved only if the program fails.
    const options = `--require ${JSON.stringify(join(dist, 'register.cjs'))} --require ./fail.cjs`;
    const env = { ...process.env, NODE_OPTIONS: options, TRACE_CONCURRENCY_OPTIONS: '--level full --traces traces' };
    const { stdout, signal, code } = await run(node, args, { cwd, env });
    await expect.poll(() => tracesIn(join(cwd, 'traces'))).toHaveLength(1);
    return { stdout, stderr: '', signal, code: code === 7 ? 0 : -1, trace: tracesIn(join(cwd, 'traces'))[0] };
  },
};

/** Further modes of loaders that have another case. */
const soakOnly = byEffort(['@babel/register', 'ts-node with type checks', '@swc-node/register for ES modules', 'tsx for CommonJS'], []);

describe.each(nodes)('under Node $version', ({ path: node }) => {
  const stuck = 'async function stuck() {\n  await new Promise(() => {}); // HERE\n}\nstuck();';

  it('a CommonJS file that Node.js strips although ts-node is its loader is instrumented', async () => {
    const cwd = writeProject({ ...filesOf('module'), 'a.cts': stuck }, tools);
    const { trace } = await record(['--', node, tsNode, '--esm', '--transpileOnly', 'a.cts'], { node, cwd });
    expect(check(trace).findings).toEqual(['never-settled a.cts:2']);
  });

  it.each([
    ['module', ['--esm'], 'ERR_MODULE_NOT_FOUND'],
    ['commonjs', [], 'MODULE_NOT_FOUND'],
  ] as const)('an import that ts-node does not resolve still fails, in the format %s', async (type, options, code) => {
    const cwd = writeProject({ ...filesOf(type), 'a.ts': "import './b.cjs';", 'b.cts': '' }, tools);
    const { stderr } = await record(['--', node, tsNode, ...options, '--transpileOnly', 'a.ts'], { node, cwd });
    expect(stderr).toContain(`code: '${code}'`);
  });

  const cases = Object.entries(loaders).map(([name, loader], index) => {
    const all = Object.keys(ways);
    return { name, loader, ways: isThorough ? all : [all[index % all.length]] };
  });

  it.each(without(cases, soakOnly, ({ name }) => name))(
    '$name gets the original source, and its output is instrumented: $ways',
    async ({ loader, ways: names }) => {
      const [type, args, output, lack] = loader;
      const files = filesOf(type);
      const cwd = writeProject(files, tools);
      const alone = await run(node, args, { cwd, env: withCompileCache });
      expect(alone).toEqual({ stdout: expect.stringContaining(output), stderr: '', code: 0, signal: null });
      for (const name of names) {
        const { trace, ...traced } = await ways[name](node, args, cwd);
        expect(traced, name).toEqual(alone);
        const result = check(trace);
        expect(result, name).toMatchObject({ findings: [`never-settled ${markedLine(files)}`] });
        expect([result.missing.length > 0, result.missing.filter((text) => !lack?.test(text))], name).toEqual([lack !== undefined, []]);
        expect(result.names, name).toEqual(expect.arrayContaining(['stuck', 'four', expect.stringMatching(/^(?:Db\.)?open$/)]));
      }
    },
  );
});
