// Loads the tracer's own bundles without module hooks, diagnostics channels or caches, so that the program can't observe or change them.

import { compileFunction } from 'node:vm';
import { readFileSync } from '../base/originalFs.ts';

export type BundleBody = (exports: object, require: NodeJS.Require, module: { exports: unknown }) => void;

const compile = compileFunction;
const builtin = process.getBuiltinModule.bind(process);

/**
 * @param path - the absolute path of a CommonJS file that requires only builtin modules
 * @returns the file's exports
 */
export function loadTracerBundle(path: string): unknown {
  return runBundle(compile(readFileSync(path, 'utf8'), ['exports', 'require', 'module'], { filename: path }) as BundleBody);
}

/** @returns the bundle's exports */
export function runBundle(body: BundleBody): unknown {
  const module = { exports: {} };
  body(module.exports, builtin as NodeJS.Require, module);
  return module.exports;
}
