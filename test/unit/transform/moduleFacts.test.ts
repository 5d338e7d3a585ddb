// The syntax that decides the format of a TypeScript file, and whether it is compiled.

import { expect, it } from 'vitest';
import { findModuleFacts } from '../../../src/transform/moduleFacts.ts';

it.each([
  ['usesCommonJs', 'console.log({ __dirname })', 'const __dirname = ""; f(__dirname, a.require, { module: 1 })'],
  ['usesCommonJs', 'require.main === module', 'if (typeof require === "function") require("x")'],
  ['usesCommonJs', 'export = 1', 'import A = B.C; declare const exports: 1'],
  ['hasTopLevelAwait', 'for await (const a of b);', 'async function f() { await 1 }'],
  ['hasModuleSyntax', 'import type { A } from "a"', 'import a = require("a"); import("b")'],
  ['usesImportMeta', 'import.meta.url', 'function F() { new.target }'],
  ['hasDecorators', 'class A { constructor(@dec private a: number) {} }', '/** @dec */ class A {}'],
  ['hasDecorators', 'class A { accessor a = 1 }', 'class A { accessor = 1 }'],
  ['hasClassFields', 'class A { a!: 1 }', 'abstract class A { declare a: 1; abstract b: 1 }'],
  ['mayReadDeclaredEnum', 'f(Level.High)', 'enum Level { High } import { A } from "./a"; f(Level.High, Math.PI, A.B, Pkg.Make())'],
  ['mayReadDeclaredEnum', 'f(Level.debug)', 'f(level.debug, Buffer.poolSize, process.env.PATH)'],
  ['mayReadDeclaredEnum', 'import * as p from "p"; f(p.Kind.a)', 'import * as p from "./p"; f(p.Kind.a, this.Kind.a)'],
  ['exportsOwnType', 'interface I {} const v = 1; export { I, v }', 'interface I {} const I = 1; type T = 1; export { I, type T }'],
  ['exportsOwnType', 'namespace N { type A = 1 } export default N', 'namespace N { export const a = 1 } export default N'],
  ['hasUsing', '{ using a = b }', 'const using = 1'],
  ['exportsImportedName', 'export { A } from "a"', 'export { type A } from "a"; export * from "b"; const c = 1; export { c }'],
  ['exportsImportedName', 'import A from "a"; export default A', 'import type A from "a"; export { A }'],
] as const)('%s holds for `%s`, and not for `%s`', (fact, holds, fails) => {
  expect([findModuleFacts(holds, 'a.ts')[fact], findModuleFacts(fails, 'a.ts')[fact]]).toEqual([true, false]);
});

it('lists the static imports that may exist at run time', () => {
  const source = 'import "a"; import type B from "b"; export * from "c"; export type { D } from "d"; import("e");';
  expect(findModuleFacts(source, 'a.ts').imports).toEqual(['a', 'c']);
});
