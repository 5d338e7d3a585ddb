// The transform: instrumented code, compiled TypeScript, and the quick check for files that need neither.

import { describe, expect, it } from 'vitest';
import { mayHaveDecorators, needsTransform } from '../../../src/model/source/needsTransform.ts';
import { findTransformProblem } from '../../support/transformProblem.ts';
import { instrument, transformed } from './instrument.ts';

const body = (code: string): string =>
  `try{${code}}catch(__tc$e){try{__tc$.E(1,1,__tc$e,__tc$c)}catch{}__tc$.c(__tc$c);throw __tc$e}finally{__tc$.x(__tc$c)}`;

describe('transform, for probes', () => {
  it.each([
    ['async function f(a = 1) { g(); }', `async function f(a = 1) {const __tc$c=__tc$.e(1);${body(' __tc$.j(2,g()); ')}}`],
    ['async () => ({})', `async () => {const __tc$c=__tc$.e(1);${body('return __tc$.t(__tc$c,({}))')}}`],
    ['async () => await x', `async () => {const __tc$c=__tc$.b(1);${body('return __tc$.q(__tc$c,await __tc$.s(__tc$c,2,x))')}}`],
    ["async () => { 'use strict' }", `async () => { 'use strict';const __tc$c=__tc$.b(1);${body(' ')}}`],
    ['await x;', '__tc$.r(__tc$.m,await __tc$.s(__tc$.m,1,x));'],
    [
      'l: for await (const v of s) continue l;',
      'try{l: for await (const v of (__tc$?.f)(__tc$.m,1,s)) {__tc$.r(__tc$.m);try{continue l;}finally{__tc$.f(__tc$.m,1)}}}finally{__tc$.r(__tc$.m)}',
    ],
    [
      'try { await x } catch {} finally {}',
      'try { __tc$.r(__tc$.m,await __tc$.s(__tc$.m,1,x)) } catch(__tc$e) {try{__tc$.E(2,3,__tc$e,__tc$.m)}catch{}__tc$.r(__tc$.m);} finally {__tc$.r(__tc$.m);}',
    ],
    ['setTimeout(f, 5)', 'setTimeout(f, __tc$.k(1,5))'],
    ['Promise.all(a).then(f)', '__tc$.a(Promise.all(__tc$.p(1,0,a))).then(__tc$.k(2,f))'],
    ['Promise.race([Promise.any(a)])', '__tc$.a(Promise.race(__tc$.p(1,3,[__tc$.a(Promise.any(__tc$.p(2,2,a)))])))'],
    ['Atomics.wait(a, 0, 1)', 'Atomics.wait(a, 0, __tc$.k(1,1))'],
  ])('instruments: %s', (source, expected) => {
    expect(instrument(source)).toBe(expected);
  });

  it('resumes no task in a catch block that no rejection can reach', () => {
    expect(instrument('async () => { try { g(async () => await 1) } catch { void h() } }')).toContain(',__tc$e,0)}catch{} void h() }');
  });

  it.each(['queue.push(1)', 'send(...queue)', 'const [to] = queue.shift()'])(
    'reads no name again within `with`, where it can be a getter: %s',
    (code) => {
      const options = { fileName: 'f.cjs', format: 'commonjs', typescript: false, instances: ['Peer'] };
      expect(instrument(`let queue; with (scope) { ${code}; }`, options).match(/queue/g)).toHaveLength(2);
    },
  );

  it.each([{ instances: ['A'] }, { recordsVariables: true }])(
    'assigns parameter properties after a `super()` without a semicolon, with %j',
    (options) => {
      const source = 'class A extends B { constructor(private id: number) { super()} }';
      expect(findTransformProblem({ source, fileName: 'a.ts', format: 'module', typescript: true, ...options })).toBeNull();
    },
  );

  it.each([
    'const make = async () => __name(async function handle() { await 0; }, "handle");',
    'const make = () => (__name(function handle() {}, "handle"));',
    'let count; const reset = () => exports.count = count = 0;',
  ])('can put the wrapper of a compiler into the block of an arrow function: %s', (source) => {
    for (const options of [{}, { instances: ['Node'] }, { recordsVariables: true }])
      expect(findTransformProblem({ source, fileName: 'a.cjs', format: 'commonjs', typescript: false, ...options })).toBeNull();
  });

  it('does not take two transitions of a state for setting and resetting a flag', () => {
    const probes = (body) =>
      instrument(`async function f(m) { if (this.role === 'down') return; ${body} }`, {
        fileName: 'f.cjs',
        format: 'commonjs',
        typescript: false,
      });
    expect(probes("this.role = 'down'; if (await m) this.role = 'up';")).toContain('try{var ');
    expect(probes("if (m.term) this.role = 'follower'; if (await m) this.role = 'leader';")).not.toContain('try{var ');
  });

  it.each(['async function f() { function a() {} var a; await a; }', 'async function f(a) { function a() {} await arguments[0]; }'])(
    'does not change a function body that declares a name twice, because a block cannot do that: %s',
    (source) => {
      expect(instrument(source, { fileName: 'f.cjs', format: 'commonjs', typescript: false })).toBe(source);
    },
  );
});

describe('transform', () => {
  it.each(['const a = 1;', 'interface A { b: string }', 'import type { A } from "a";'])(
    'returns null for source without async code: %s',
    (source) => {
      expect(transformed(source)).toBeNull();
    },
  );

  it.each(['async function (', 'const a = 1; const a = await 2;', 'enum { A }'])('throws a SyntaxError for: %s', (source) => {
    expect(() => transformed(source)).toThrow(SyntaxError);
  });

  it('preserves TypeScript for another compiler, and instruments it', () => {
    const code = instrument('enum E { A } namespace N { export const f = async () => <any>1; }', { typescript: false });
    expect(code).toMatch(/^enum E \{ A \} namespace N \{ export const f = async \(\) => \{const __tc\$c/);
  });

  it('compiles import = in a .cts file', () => {
    expect(instrument("import a = require('a'); a;", { fileName: 'a.cts', format: 'commonjs' })).toBe("const a=require('a'); a;");
  });

  it('compiles import = in an ES module', () => {
    const code = instrument("import path = require('node:path'); export const s = path.sep;");
    expect(code).toBe(
      `const path=process.getBuiltinModule("module").createRequire(import.meta.url)('node:path'); export const s = path.sep;`,
    );
  });

  it.each([
    ["import { A, b, C } from './x'; b;", "import {  b,  } from './x'; b;"],
    ["import A from './x';", "import {} from './x';"],
    ["import A, { b } from './x'; b;", "import  { b } from './x'; b;"],
    ["import { A, type B } from './x'; let a: A;", "import {  type B } from './x'; let a: A;"],
    ["import { a } from './x'; export { a };", "import { a } from './x'; export { a };"],
    ["import { a } from './x'; b = { a: 1 }.a;", "import {  } from './x'; b = { a: 1 }.a;"],
  ])('removes imported names that are used only as types: %s', (source, expected) => {
    expect(instrument(source)).toBe(expected);
  });

  it.each([
    'a: for (;;) { break a; continue a; }',
    'class C { #a = 1; a = 2; a() { return #a in this && this.#a; } }',
    'function f() { return new.target; }',
    '({ a: 1, a() {} }).a;',
    '((a) => a)(1);',
    '<div a="1"><b.a /></div>;',
  ])('does not mistake other names for an exported variable: %s', (statement) => {
    const code = instrument(`namespace N { export const a = 0, target = 1, div = 2; ${statement} }`, { fileName: 'a.tsx' });
    expect(code).toContain('__tc$n1.a = 0, __tc$n1.target = 1');
    expect(code).toContain(statement);
  });

  it('assigns parameter properties before the initializers that read them', () => {
    const code = instrument('class A { f = this.x; constructor(private x = 1) {} }');
    expect(code).toBe('class A {x; f ;#__tc$0(){return{["f"]: this.x}["f"]}; constructor(x = 1) {this.x=x;this.f=this.#__tc$0();} }');
  });
});

describe('needsTransform', () => {
  it.each(['/'.repeat(1000), '/* */'.repeat(1000), '\n'.repeat(1000), `constructor ${'import '.repeat(1000)}`])(
    'takes linear time for long input %#',
    (source) => {
      expect([needsTransform(`=${source} a`, true), mayHaveDecorators(`=${source} a`)]).toEqual([false, false]);
    },
  );

  it.each([
    'const f = async () => 1',
    'p\n // why\n .then(f)',
    'new  /* a */ Promise(f)',
    'process.nextTick(f)',
    'tslib_1.__awaiter(this, void 0, void 0, function* () {})',
  ])('is true for any language: %s', (source) => {
    expect(needsTransform(source, false)).toBe(true);
  });

  it.each([
    '@dec class A {}',
    'class A {\n  @dec() a = 1;\n}',
    'class A { @dec a = 1; m(@dec b) {} }',
    'export @dec class A {}',
    'class A { accessor a = 1 }',
  ])('finds what may be a decorator: %s', (source) => {
    expect(mayHaveDecorators(source)).toBe(true);
  });

  it.each([
    'enum A {}',
    'namespace A { export const a = 1 }',
    'class A { constructor(a = f(), private b: string) {} }',
    "import /* the */ a = require('a')",
    'export /**/ = a',
    'return <T>x',
    'f(<any>x)',
    '[...<any>x]',
    '<any>x',
    'if (a) <any>b',
    '() => <any>b',
    'class A extends <any>B {}',
    "import { A } from 'a'",
  ])('is true only for TypeScript: %s', (source) => {
    expect([needsTransform(source, true), needsTransform(source, false)]).toEqual([true, false]);
  });

  it.each(['const a: Map<string, number> = new Map<string, number>();', 'a < b', 'f(x) < b', 'a[0] < b', 'type A = B;', "import 'a';"])(
    'is false for: %s',
    (source) => {
      expect(needsTransform(source, true)).toBe(false);
    },
  );
});
