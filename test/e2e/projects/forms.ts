// The forms of TypeScript projects that `run` must execute like their own tool.

import { byEffort } from '../../support/thorough.ts';
import { type Files, hang, markedLine } from './project.ts';

export interface Form {
  /** `tsc` compiles to `dist`, and Node.js runs that. */
  readonly tool: 'tsx' | 'ts-node' | 'tsc' | 'node';
  /** Default: `app.ts`. */
  readonly entry?: string;
  /** What the tool prints, apart from the position that {@link hang} prints. */
  readonly output: string;
  /** What the trace lacks. */
  readonly missing?: RegExp;
  readonly files: Files;
}

const order = "process.nextTick(() => console.log('tick')); Promise.resolve().then(() => console.log('microtask'));";
const commonJsPackage = {
  'node_modules/old/package.json': { name: 'old' },
  'node_modules/old/index.js': 'const api = () => "called"; Object.assign(api, { hidden: 1 }); module.exports = api;',
  'node_modules/old/index.d.ts': 'declare function api(): string; declare namespace api { const hidden: number } export = api;',
  'node_modules/old/deep.js': 'exports.deep = 2;',
};
const modulePackage = {
  'node_modules/modern/package.json': { name: 'modern', type: 'module', exports: { import: './index.js' } },
  'node_modules/modern/index.js': 'export default "modern";',
};
const printMetadata = `(Reflect as any).metadata = (key: string, value: any) => () => console.log(key, [value].flat().map((type) => type?.name).join());`;
const decorated = (suffix: string): Files => ({
  'types.ts': `export class Db {}\nexport interface Options { a: 1 }\nexport enum Color { Red = 'red' }\nexport type Id = number;\nexport type Names = string[];`,
  'app.ts': `import { Color, Db, Id, Names, Options } from './types${suffix}';
${printMetadata}
const mark: any = () => {};
@mark
class Service {
  @mark color!: Color;
  constructor(@mark readonly db: Db, options: Options, id: Id, names: Names, when: Date) {}
}${hang}`,
});
const metadataOptions = { experimentalDecorators: true, emitDecoratorMetadata: true, target: 'es2021' };
const metadata = 'design:type String\ndesign:paramtypes Db,Object,Number,Array,Date';

export const forms: Readonly<Record<string, Form>> = {
  'CommonJS by "type"': {
    tool: 'tsx',
    output: '5 1 function file:',
    files: {
      'package.json': { type: 'commonjs' },
      'b.ts': 'export default 5; export const b = 1;',
      'app.ts': `import five, { b } from './b';\nimport fs = require('fs');\nconsole.log(five, b, typeof fs.readFile, import.meta.url.slice(0, 5));${hang}`,
    },
  },
  'CommonJS by tsconfig.json': {
    tool: 'tsc',
    output: 'called 1 3 from ts\ntick\nmicrotask',
    files: {
      ...commonJsPackage,
      'package.json': {},
      'tsconfig.json': '{ /* comment */ "extends": "./base.json", }',
      'base.json': { compilerOptions: { module: 'CommonJS', target: 'ES2020', resolveJsonModule: true } },
      'legacy.ts': 'export = 3;',
      'config.json': '"from json"',
      'config.ts': 'export const config = "from ts";',
      'app.ts': `import * as old from 'old';\nimport legacy = require('./legacy');\nimport { config } from './config';\nconsole.log(old(), old.hidden, legacy, config);\n${order}${hang}`,
    },
  },
  'no "type", with the variables of CommonJS in an imported file': {
    tool: 'tsx',
    output: 'project false 7',
    files: {
      'package.json': {},
      'where.ts': "import path from 'node:path';\nexport default path.basename(__dirname);\nexport const isMain = require.main === module;",
      'late.ts': 'export default 7;',
      'app.ts': `import where, { isMain } from './where.ts';\nimport late from './late.ts';\nconsole.log(where, isMain, late);${hang}`,
    },
  },
  'no "type", with a package whose names Node.js does not see, a cycle and import()': {
    tool: 'tsx',
    output: '1 a\n7 modern',
    files: {
      ...commonJsPackage,
      ...modulePackage,
      'package.json': {},
      'a.ts': "import { b } from './b';\nexport const name = 'a';\nexport const a = () => b();",
      'b.ts': "import { name } from './a';\nexport const b = () => name;",
      'late.ts': 'export default 7;',
      'app.ts': `import { hidden } from 'old';\nimport { a } from './a';\nconsole.log(hidden, a());
(async () => { console.log((await import('./late')).default, (await import('modern')).default);${hang}})();`,
    },
  },
  'no "type", with enums and parameter properties': {
    tool: 'tsx',
    output: 'S { n: 1 } 0 2',
    files: {
      'package.json': {},
      'b.ts': 'export const b = 1;\nexport namespace N { export const n = 2; }',
      'app.ts': `import { b, N } from './b.ts';\nenum Color { Red }\nclass S { constructor(readonly n: number) {} }\nconsole.log(new S(b), Color.Red, N.n);${hang}`,
    },
  },
  'no "type", written for Node.js': {
    tool: 'node',
    output: '1\nmicrotask\ntick',
    files: { 'package.json': {}, 'b.ts': 'export const b = 1;', 'app.ts': `import { b } from './b.ts';\nconsole.log(b);\n${order}${hang}` },
  },
  'no "type", with a top-level await in an imported file': {
    tool: 'node',
    output: '1 modern',
    files: {
      ...modulePackage,
      'package.json': {},
      'tsconfig.json': { compilerOptions: { module: 'nodenext' } },
      'b.ts': 'export default await 1;',
      'app.ts': `import b from './b.ts';\nimport modern from 'modern';\nconsole.log(b, modern);${hang}`,
    },
  },
  'ES modules with JSON, subpath imports, aliases and imports of types': {
    tool: 'tsx',
    entry: 'src/app.ts',
    output: 'module module 1 2 2 4',
    files: {
      ...commonJsPackage,
      'package.json': { type: 'module', imports: { '#lib/*': './src/lib/*.js' } },
      'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./src/*'] } } },
      'node_modules/raw/package.json': { name: 'raw', type: 'module', exports: './index.ts' },
      'node_modules/raw/index.ts': 'export const raw: number = 4;',
      'src/lib/b.ts': 'interface B {}\nconst b = 1;\nexport { B, b };',
      'src/c/index.ts': 'export const c = 2;',
      'src/effect.ts': 'console.log("must not run"); export interface Unused {}',
      'src/app.ts': `import manifest, { type } from '../package.json';\nimport { b } from '#lib/b';\nimport { c } from '@/c';
import { Unused } from './effect';\nimport { Handler } from 'only-types';\nimport { deep } from 'old/deep';\nimport { raw } from 'raw';
let handler: Handler | Unused;\nconsole.log(type, manifest.type, b, c, deep, raw);${hang}`,
    },
  },
  'CommonJS with subpath imports': {
    tool: 'tsx',
    output: '1 2',
    files: {
      'package.json': { type: 'commonjs', imports: { '#lib/*': './lib/*.js' } },
      'lib/b.ts': 'export const b = 1;',
      'lib/c.ts': 'export const c = 2;',
      'app.ts': `import { b } from '#lib/b';\nconsole.log(b, require('#lib/c').c);${hang}`,
    },
  },
  'an ES module that imports CommonJS': {
    tool: 'tsc',
    entry: 'app.mts',
    output: '1 0',
    files: {
      'package.json': {},
      'tsconfig.json': { compilerOptions: { module: 'nodenext' } },
      'b.cts': 'export const b = 1;\nexport enum E { A }',
      'app.mts': `import { b, E } from './b.cjs';\nconsole.log(b, E.A);${hang}`,
    },
  },
  'ES modules that export the types of other files, with imports of the output folder': {
    tool: 'tsc',
    entry: 'src/app.ts',
    output: "[ 'Mode', 'value' ] 1",
    files: {
      'package.json': { type: 'module', imports: { '#all': './dist/all.js' } },
      'tsconfig.json': { compilerOptions: { module: 'nodenext', outDir: 'dist', rootDir: 'src' } },
      'src/b.ts': 'export interface Shape {}\nexport type Id = 1;\nexport const value = 1;\nexport enum Mode { A, B }',
      'src/all.ts': "import { Id } from './b.js';\nexport { Shape, value, Mode } from './b.js';\nexport { Id };",
      'src/app.ts': `import * as all from '#all';\nconsole.log(Object.keys(all), all.Mode.B);${hang}`,
    },
  },
  'class fields of an old target, in a referenced project': {
    tool: 'tsc',
    entry: 'src/app.ts',
    output: "B { name: 'set', n: 2, twice: 4 }",
    files: {
      'package.json': { type: 'module' },
      'tsconfig.json': { files: [], references: [{ path: './tsconfig.app.json' }] },
      'tsconfig.app.json': { include: ['src'], compilerOptions: { module: 'esnext', target: 'es2020', rootDir: 'src' } },
      'src/app.ts': `class A { constructor() { Object.assign(this, { name: 'set' }); } }
class B extends A { name!: string; twice = this.n * 2; constructor(readonly n: number) { super(); } }\nconsole.log(new B(2));${hang}`,
    },
  },
  'decorators with metadata in CommonJS': {
    // Both have the same output, but the type check of ts-node takes two seconds.
    tool: byEffort('tsc', 'ts-node'),
    output: metadata,
    files: { 'package.json': {}, 'tsconfig.json': { compilerOptions: { ...metadataOptions, module: 'commonjs' } }, ...decorated('') },
  },
  'decorators with metadata in ES modules': {
    tool: 'tsc',
    output: metadata,
    files: {
      'package.json': { type: 'module' },
      'tsconfig.json': { compilerOptions: { ...metadataOptions, module: 'nodenext' } },
      ...decorated('.js'),
    },
  },
  'standard decorators, using and JSX': {
    tool: 'tsx',
    entry: 'app.tsx',
    output: "method\n[ 'b', { n: 1 } ]\ndisposed",
    files: {
      'package.json': { type: 'commonjs' },
      'tsconfig.json': { compilerOptions: { jsx: 'react', jsxFactory: 'h', target: 'es2022' } },
      'h.ts': 'export const h = (...all: unknown[]) => all;',
      'app.tsx': `import { h } from './h';\nconst log = (_: unknown, { kind }: DecoratorContext) => console.log(kind);\nclass A { @log run() {} }
{ using held = { [Symbol.dispose]: () => console.log('disposed') }; console.log(<b n={1} />); }${hang}`,
    },
  },
  'outdated output beside its source, JavaScript with exports, hoisted imports and the aliases of the entry point': {
    tool: 'tsx',
    output: 'first\nsecond\nnew new string 5 function',
    files: {
      'package.json': { devDependencies: { tsx: '*' } },
      'tsconfig.json': { compilerOptions: { allowJs: true, paths: { '@x/*': ['./libs/*'] } } },
      'b.ts': 'export const b = "new";',
      'b.js': 'exports.b = "old";',
      'c.ts': 'export const c = "new";',
      'c.js': 'exports.c = "old";',
      'plain.js': 'export const kind = typeof __dirname;',
      'first.ts': 'console.log("first");',
      'libs/one/tsconfig.json': {},
      'libs/one/index.ts': "export { five } from '@x/two';",
      'libs/two.ts': 'export const five = 5;',
      'app.ts': `console.log('second');\nimport './first';\nimport { b } from './b';\nimport { c } from './c.js';\nimport { kind } from './plain';
import { five } from '@x/one';\nconsole.log(b, c, kind, five, typeof require.extensions['.ts']);${hang}`,
    },
  },
  'constant enums of declaration files, in a strict script': {
    tool: 'tsc',
    output: '7 8\nundefined',
    files: {
      'package.json': {},
      'tsconfig.json': { compilerOptions: { module: 'commonjs', target: 'es2022', strict: true } },
      'node_modules/typed/index.js': '',
      'node_modules/typed/index.d.ts': 'export declare const enum Code { Seven = 7 }',
      'node_modules/typed/package.json': {},
      'types/global.d.ts': 'declare const enum Ambient { eight = 8 }',
      'b.ts': "import * as typed from 'typed';\nconsole.log(typed.Code.Seven, Ambient.eight);",
      'app.ts': `require('./b');\nconsole.log((function (this: unknown) { return typeof this; })());${hang}`,
    },
  },
  'classes for the target ES5, in a sloppy script': {
    tool: 'tsc',
    output: "[ 'run' ] object",
    missing: /compiled to ES5/,
    files: {
      'package.json': {},
      'tsconfig.json': { compilerOptions: { target: 'ES5' } },
      'app.ts': `class A { run() {} }\nA.call({});\nconsole.log(Object.keys(A.prototype), (function (this: unknown) { return typeof this; })());${hang}`,
    },
  },
  'the target ES5 of a project that tsc only checks': {
    tool: 'tsx',
    output: '1\n2',
    files: {
      'package.json': {},
      'tsconfig.json': { compilerOptions: { target: 'es5', noEmit: true } },
      'app.ts': `for (const n of new Set([1, 2])) console.log(n);${hang}`,
    },
  },
  'a child process': {
    tool: 'tsx',
    output: 'child true',
    files: {
      'package.json': {},
      'tsconfig.json': { compilerOptions: { module: 'commonjs' } },
      'child.ts': `import { basename } from 'path';\nconsole.log(basename(__filename, '.ts'), require.main === module);${hang}`,
      'app.ts': "import { fork } from 'child_process';\nfork(__dirname + '/child.ts');",
    },
  },
};

/** `npm test` keeps a form for each way to choose the kind of module, and for each kind of decorators. */
export const furtherForms = [
  'a child process',
  'CommonJS by tsconfig.json',
  'decorators with metadata in ES modules',
  'CommonJS with subpath imports',
  'the target ES5 of a project that tsc only checks',
  'class fields of an old target, in a referenced project',
  'no "type", written for Node.js',
  'ES modules that export the types of other files, with imports of the output folder',
  'no "type", with enums and parameter properties',
  'no "type", with a top-level await in an imported file',
  'no "type", with a package whose names Node.js does not see, a cycle and import()',
  'outdated output beside its source, JavaScript with exports, hoisted imports and the aliases of the entry point',
  'constant enums of declaration files, in a strict script',
  'classes for the target ES5, in a sloppy script',
];

/** What the program prints, with its own tool and with `run`. */
export function stdoutOf({ output, files }: Form): string {
  // The call that prints its position is on the line before the mark.
  return `${output}\n${markedLine(files).replace(/\d+$/, (line) => String(Number(line) - 1))}\n`;
}
