// Transforms TypeScript like Node does under `--experimental-transform-types`, so that probes can be inserted into the result.
//
// If the probes were inserted first, Node would rewrite them too, and the tracer could no longer correct stacks and function texts.

import { stripTypeScriptTypes } from 'node:module';
import { Module } from '../patching/nodeModules.ts';
import { guarded } from '../patching/patchMethod.ts';
import { withoutWarnings } from './withoutWarnings.ts';

interface CompilingModule {
  _compile(content: string, fileName: string, format: string): unknown;
}

// Captured at startup, because the program may replace it.
const { _compile: compileModule } = Module.prototype as unknown as CompilingModule;
let isWarned = false;

/** @returns JavaScript with an inline source map; undefined if the source does not parse */
export function transformTypes(source: string, url: string): string | undefined {
  try {
    const transformed = withoutWarnings(() => stripTypeScriptTypes(source, { mode: 'transform', sourceMap: true, sourceUrl: url }));
    if (!isWarned) guarded(emitNodeWarning);
    isWarned = true;
    return transformed;
  } catch {
    return undefined;
  }
}

/**
 * Makes Node print its warning that the feature is experimental, unless it already has. Node prints it once, when it first
 * transforms a file itself. The source passed here is invalid, so compiling it has no other effect.
 * @throws Error always
 */
function emitNodeWarning(): void {
  Reflect.apply(compileModule, new Module(''), ['<', '', 'commonjs-typescript']);
}
