// Loads the tracer's own bundles without module hooks, diagnostics channels or caches, so that the program can't observe or change them.

import { compileFunction } from 'node:vm';
import { readFileSync, statSync } from '../originalFs.ts';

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

/** A bundle that is loaded at its first use. */
export class LazyBundle<Exports> {
  readonly path: string;
  #exports: Exports | undefined;
  #version: string | undefined;

  constructor(path: string) {
    this.path = path;
  }

  get exports(): Exports {
    this.#exports ??= loadTracerBundle(this.path) as Exports;
    return this.#exports;
  }

  /** Identifies the build, without loading it. */
  get version(): string {
    this.#version ??= versionOf(this.path);
    return this.#version;
  }
}

/** Changes when the file does; empty if it can't be read. */
export function versionOf(file: string): string {
  try {
    const { size, mtimeMs } = statSync(file);
    return `${size}-${mtimeMs}`;
  } catch {
    return '';
  }
}
