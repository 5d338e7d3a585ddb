// The functions of the resolver, the transformer and the compiler that TypeScript files need, with their results cached.

import { dirname, extname } from 'node:path';
import { contentKey } from '../../../model/contentKey.ts';
import type { Compiled, CompileRequest, ImportTarget, ModuleFacts, ModuleFormat, Project } from '../../../model/source/typeScript.ts';
import { join } from '../../base/joinPath.ts';
import { type LazyBundle, versionOf } from '../lazyBundle.ts';
import type { ResultCache } from '../resultCache.ts';

/** As in src/resolve, which is a separate bundle. */
export interface Resolver {
  resolveAsTypeScript(specifier: string, folder: string, condition: 'import' | 'require'): string | null;
  preferSource(path: string): string;
  describeImport(specifier: string, folder: string): ImportTarget;
  packageTypeOf(folder: string): ModuleFormat | null;
  projectOf(folder: string): Project;
  dependsOn(name: string, folder: string): boolean;
  findOwnCommand(file: string, cwd: string): string | null;
}

export interface FactFinder {
  findModuleFacts(source: string, fileName: string): ModuleFacts;
}

export interface Compiler {
  compile(request: CompileRequest): Compiled;
}

/** Returns a function that throws a SyntaxError if the source does not parse. */
export function cacheFacts(transformer: LazyBundle<FactFinder>, cache: ResultCache): FactFinder['findModuleFacts'] {
  return (source, path) =>
    cache.get(['facts', transformer.version, extname(path), source], () => transformer.exports.findModuleFacts(source, path));
}

/** `needsTypes`: whether the output depends on the types of other files. Returns JavaScript with an inline source map. */
export type Compile = (request: Omit<CompileRequest, 'library'>, needsTypes: boolean) => string;

/** The files that are compiled together have the same inputs, so an entry has only the key of their list. */
interface CompiledEntry {
  readonly code: string;
  readonly inputs: string | null;
}
type Versions = readonly (readonly [path: string, version: string])[];

export function cacheCompiler(compiler: LazyBundle<Compiler>, cache: ResultCache): Compile {
  const unchanged = new Map<string, boolean>();
  const isCurrent = ({ inputs: key }: CompiledEntry): boolean => {
    if (key === null) return true;
    if (!unchanged.has(key))
      unchanged.set(key, cache.find<Versions>(['inputs', key])?.every(([path, version]) => versionOf(path) === version) === true);
    return unchanged.get(key) === true;
  };
  const storeInputs = (paths: readonly string[]): string => {
    const versions: Versions = paths.map((path) => [path, versionOf(path)]);
    const key = contentKey(versions.join());
    cache.get(['inputs', key], () => versions);
    return key;
  };
  return (request, needsTypes) => {
    const { source, path, format, project } = request;
    const library = needsTypes ? join(dirname(compiler.path), 'lib.es5.d.ts') : null;
    const compile = (): CompiledEntry => {
      const { code, inputs } = compiler.call((exports) => exports.compile({ ...request, library }));
      return { code, inputs: inputs.length === 0 ? null : storeInputs(inputs) };
    };
    return cache.get(['compiled', compiler.version, path, format, needsTypes, JSON.stringify(project), source], compile, isCurrent).code;
  };
}
