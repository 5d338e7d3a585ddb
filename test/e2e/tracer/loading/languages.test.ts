// Programs that Node cannot run by itself, such as JSX and decorators, and the source locations that are recorded for them.

import { mkdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../../support/nodes.ts';
import { onlyThorough } from '../../../support/thorough.ts';
import { lazily, splitOutput } from '../../support/inTurn.ts';
import { joinPrograms, run, sharedBundles, writeProgram } from './programs.ts';

const repository = join(import.meta.dirname, '../../../..');

/** Returns a function that defines a test of a program. All its programs run in one process. */
function testsInTurn(node: string) {
  const programs = [];
  const runAll = lazily(async () => {
    const { files, args } = joinPrograms(programs);
    const folder = realpathSync(writeProgram(files));
    const { report, ...outcome } = await run({ node, folder, args, bundles: sharedBundles() });
    rmSync(folder, { recursive: true });
    return splitOutput(outcome, programs.length).map(({ stdout, stderr }, at) => {
      const relative = (text: string): string => text.replaceAll(join(folder, `${at}`), '<folder>').replaceAll('\\', '/');
      const sources = report.sources
        .map(({ path, sites }) => ({ path: relative(path), sites }))
        .filter(({ path }) => path.startsWith('<folder>/'));
      return { stdout: relative(stdout), stderr: relative(stderr), report: { ...report, sources } };
    });
  });
  return (title: string, program, check) => {
    const at = programs.push(program) - 1;
    it(title, async () => check((await runAll())[at]));
  };
}

const react = `export const createElement = (type, props, ...children) => [type, props, ...children];\nexport const Fragment = 'fragment';\n`;
const runtime = `export const jsx = (type, props) => [type, props];\nexport const jsxs = jsx;\nexport const Fragment = 'fragment';\n`;
const decorated = `const seen: string[] = [];
function log(_target: unknown, context: ClassMethodDecoratorContext): void { seen.push(String(context.name)); }
class Service {
  @log
  async fetch(n: number): Promise<number> { await null; if (n > 1) throw new Error('high'); return n; }
}
const service = new Service();
console.log(seen, await service.fetch(1));
await service.fetch(2).catch((error: Error) => console.log(error.stack?.split('\\n')[1]));
export {};
`;
const legacy = `function log(target: object, key: string): void { console.log(typeof target, key); }
class Service {
  @log
  async fetch(n: number): Promise<number> { await null; return n; }
}
new Service().fetch(1).then(console.log);
`;

describe.each(nodes)('the module loader, under Node $version', ({ path: node }) => {
  const itInTurn = testsInTurn(node);

  itInTurn(
    'runs .tsx and .jsx files',
    {
      files: {
        'package.json': '{"type":"module"}',
        'react.mjs': react,
        'a.tsx': `import * as React from './react.mjs';\nimport { B } from './b.jsx';\nenum Size { Big = 2 }\nasync function A(x: number) { await null; return <><B n={x}>text</B><i/></>; }\nconsole.log(JSON.stringify(await A(Size.Big)));\n`,
        'b.jsx': `import * as React from './react.mjs';\nexport async function B() { await null; return <b/>; }\nB.toJSON = () => 'B';\n`,
      },
      args: ['a.tsx'],
    },
    ({ stdout, stderr }) => {
      expect(stderr).toBe('');
      expect(stdout).toBe('["fragment",null,["B",{"n":2},"text"],["i",null]]\n');
    },
  );

  itInTurn(
    'uses the JSX runtime from tsconfig.json',
    {
      files: {
        'package.json': '{"type":"commonjs"}',
        'tsconfig.json': '{"extends":"./base.json"}',
        'base.json': '{"compilerOptions":{"jsx":"react-jsx","jsxImportSource":"own"}}',
        'node_modules/own/package.json': '{"name":"own","exports":{"./jsx-runtime":"./runtime.mjs"}}',
        'node_modules/own/runtime.mjs': runtime,
        'a.cjs': `require('./b.tsx').B(1).then((x) => console.log(JSON.stringify(x)));\n`,
        'b.tsx': `exports.B = async (n: number) => { await null; return <b n={n}/>; };\n`,
      },
      args: ['a.cjs'],
    },
    ({ stdout, stderr }) => {
      expect(stderr.replace(/.*ExperimentalWarning.*\n.*\n/, '')).toBe('');
      expect(stdout).toBe('["b",{"n":1}]\n');
    },
  );

  itInTurn(
    'keeps the source location of an error in a .tsx file',
    {
      files: {
        'a.tsx': `const React = { createElement: (...all: unknown[]) => all };\nasync function A(x: number) { const e = <p>{x}</p>; await null; throw new Error(String(e.length)); }\nA(1).catch((error) => console.log(error.stack.split('\\n')[1]));\nexport {};\n`,
      },
      args: ['a.tsx'],
    },
    ({ stdout }) => {
      expect(stdout).toBe('    at A (<folder>/a.tsx:2:71)\n');
    },
  );

  itInTurn('compiles standard decorators', { files: { 'a.mts': decorated }, args: ['a.mts'] }, ({ stdout, stderr }) => {
    expect(stderr).toBe('');
    expect(stdout).toBe("[ 'fetch' ] 1\n    at Service.fetch (<folder>/a.mts:5:74)\n");
  });

  itInTurn(
    'supports experimentalDecorators',
    {
      files: { 'a.cts': legacy, 'tsconfig.json': '{"compilerOptions":{"experimentalDecorators":true}}' },
      args: ['a.cts'],
    },
    ({ stdout, stderr, report }) => {
      expect({ stderr, notes: report.notes }).toEqual({ stderr: '', notes: [] });
      expect(stdout).toBe('object fetch\n1\n');
    },
  );

  for (const file of ['a.mjs', ...onlyThorough('a.mts')])
    itInTurn(
      `compiles ${file}, whose only special syntax is a decorator`,
      {
        files: {
          [file]: `const name = (value, context) => console.log(context.kind, typeof value);\n@name\nclass Empty {}\nexport { Empty };\n`,
        },
        args: [file],
      },
      ({ stdout, stderr }) => {
        expect(stderr).toBe('');
        expect(stdout).toBe('class function\n');
      },
    );

  it.each(['a.ts', ...onlyThorough('a.mts')])('works together with tsx: %s', async (entry) => {
    const program = `import { b } from './b.ts';\nenum E { X = 1 }\nasync function f(x: number): Promise<number> { await b(x); throw new Error('boom' + E.X); }\nf(1).catch((e: Error) => { console.log(e.stack, f.toString()); return f(2); });\n`;
    const files = { [entry]: program, 'b.ts': 'export async function b(x: number): Promise<number> { await null; return x; }\n' };
    const folder = writeProgram(files);
    for (const name of ['tsx', 'esbuild', '@esbuild', 'get-tsconfig']) {
      mkdirSync(join(folder, 'node_modules'), { recursive: true });
      symlinkSync(join(repository, 'node_modules', name), join(folder, 'node_modules', name), 'junction');
    }
    const args = ['--require', './node_modules/tsx/dist/preflight.cjs', '--import', './node_modules/tsx/dist/loader.mjs', entry];
    const plain = await run({ node, folder, args });
    const { report, ...instrumented } = await run({ node, folder, args, bundles: sharedBundles() });
    rmSync(folder, { recursive: true });
    expect(instrumented).toEqual({ stdout: plain.stdout, stderr: plain.stderr, status: 1 });
    expect(report.sources[0].sites.map(({ name, line, column }) => [name, line, column])).toEqual([
      ['', 4, 13],
      ['f', 3, 1],
      ['f', 3, 48],
      ['catch', 4, 6],
    ]);
  });

  itInTurn(
    'resolves imports as TypeScript does when Node cannot',
    {
      files: {
        'package.json': '{"type":"module"}',
        'tsconfig.json': '{"compilerOptions":{"paths":{"@app/*":["./src/*"],"#one":["./src/b.ts"]}}}',
        'a.ts': `import { b } from './src/b';\nimport { c } from './src/c.js';\nimport { d } from '@app/d.mjs';\nimport { e } from './src';\nimport { b as one } from '#one';\nconst name: string = 'b';\nconst late = await import(\`./src/\${name}\`);\nconsole.log(b, c, d, e, one, late.b);\n`,
        'src/b.ts': 'export const b: number = 1;\n',
        'src/c.ts': 'export const c: number = 2;\n',
        'src/d.mts': 'export const d: number = 3;\n',
        'src/index.ts': `import f from '@app/f.cjs';\nexport const e: number = f.f;\n`,
        'src/f.cts': `const { g } = require('./g/index.cjs');\nconst { h } = require('@app/h.cjs');\nmodule.exports = { f: g + h };\n`,
        'src/g/index.cts': 'exports.g = 40 as number;\n',
        'src/h.cts': 'exports.h = 4 as number;\n',
      },
      args: ['a.ts'],
    },
    ({ stdout, stderr }) => {
      expect(stderr.replace(/.*ExperimentalWarning.*\n.*\n/, '')).toBe('');
      expect(stdout).toBe('1 2 3 44 1 1\n');
    },
  );

  itInTurn(
    'records the sites of a compiled file at the locations in its source map',
    {
      files: {
        'dist/a.js': `async function f() { return 1 }\nasync function g() { return 2 }\n//# sourceMappingURL=a.js.map\n`,
        'dist/a.js.map': JSON.stringify({ version: 3, sources: ['../src/one.ts', '../src/two.ts'], names: [], mappings: 'AAGA;ACOA' }),
      },
      args: ['dist/a.js'],
    },
    ({ report, stdout }) => {
      expect(stdout).toBe('');
      expect(report.sources.map(({ path, sites }) => [path, sites.map(({ name, line, column }) => `${name} ${line}:${column}`)])).toEqual([
        ['<folder>/src/one.ts', ['f 4:1']],
        ['<folder>/src/two.ts', ['g 11:1']],
      ]);
    },
  );

  it('instruments a linked package of the workspace, but no package in node_modules', async () => {
    const folder = writeProgram({
      'app/a.mjs': `import { p } from 'linked';\nimport { q } from 'installed';\nconsole.log(await p(), await q());\n`,
      'app/node_modules/installed/index.mjs': 'export async function q() { return 2; }\n',
      'app/node_modules/installed/package.json': '{"exports":"./index.mjs"}',
      'linked/index.mjs': 'export async function p() { return 1; }\n',
      'linked/package.json': '{"exports":"./index.mjs"}',
    });
    symlinkSync(join(folder, 'linked'), join(folder, 'app/node_modules/linked'), 'junction');
    const { stdout, report } = await run({ node, folder, args: ['app/a.mjs'], bundles: sharedBundles() });
    rmSync(folder, { recursive: true });
    expect(stdout).toBe('1 2\n');
    expect(report.sources.map(({ path }) => path.slice(folder.length).replaceAll('\\', '/')).sort()).toEqual([
      '/app/a.mjs',
      '/linked/index.mjs',
    ]);
  });
});
