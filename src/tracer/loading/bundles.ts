// The output of bundlers in dev servers: which parts are not user code, and where modules are passed to `eval`.

import { runtimeGlobal } from '../../model/contract/launch.ts';
import type { Edit } from '../../model/source/edits.ts';
import { isInPackage } from '../../model/userCode.ts';

const generatedPath = /[\\/](?:\.next[\\/]dev|\.nuxt|\.svelte-kit[\\/]generated)[\\/]|^webpack-internal:|^turbopack:\/+\[(?!project)/;
const libraryChunk = /[\\/]\.next[\\/](?:.*[\\/])?(?:vendor-chunks[\\/]|node_modules_|webpack-runtime)/;

const webpackBanner = '/*\n * ATTENTION: An "eval-source-map" devtool has been used.';
/** The first group is the argument of `eval`. */
const webpackEval = /^eval\((".*")\);$/dgm;
const turbopackEval = /\(0, eval\)\((.*?)\)(?:\(require\))?;$/dgm;

/** Whether a source of a bundle is a package, or code that a framework has generated. */
export function isLibrarySource(path: string): boolean {
  return isInPackage(path) || generatedPath.test(path);
}

/**
 * Returns the edits for a file whose own functions are not user code; undefined for other files. Such a file can have megabytes, so it
 * is not parsed. webpack evaluates every module from a string, and Turbopack those that have changed. `eval(code)` becomes `eval(v(code))`,
 * which keeps its access to local variables.
 */
export function editBundlerFile(source: string, path: string): readonly Edit[] | undefined {
  if (libraryChunk.test(path)) return [];
  if (source.startsWith(webpackBanner)) return wrapArguments(source, webpackEval);
  return path.endsWith('[turbopack]_runtime.js') ? wrapArguments(source, turbopackEval) : undefined;
}

function wrapArguments(source: string, call: RegExp): readonly Edit[] {
  return [...source.matchAll(call)].flatMap(({ indices }) => {
    const [start, end] = indices![1]!;
    return [
      { at: start, remove: 0, text: `${runtimeGlobal}.v(` },
      { at: end, remove: 0, text: ')' },
    ];
  });
}

/** The script name of a module that a bundler evaluates; undefined if it has none, or belongs to a package. */
export function findUserScriptName(code: string): string | undefined {
  const name = [...code.matchAll(/^\/\/# sourceURL=(.+)/gm)].at(-1)?.[1];
  return name === undefined || isInPackage(name) ? undefined : name;
}
