// Shows a debugger the scripts of a copy under the names of the user's own files, in which the breakpoints are.

import { isAbsolute, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { intercept, interceptNew, type Method } from '../tracer/base/patch.ts';
import type { Internals } from './internals.ts';

/** Takes the source of a script and its path or URL, and returns the source to compile. */
type Rename = (source: unknown, name: unknown) => unknown;

const inlineMap = /(?<=^\/\/# sourceMappingURL=data:application\/json;(?:charset=utf-?8;)?base64,)[\w+/=]+/gm;

/**
 * Appends a `sourceURL` comment to each script of the copy when it is compiled. That names it in the inspector and in the text of a stack,
 * while `__dirname` and `import.meta` still lead to the copy. Returns the real name for each new one; it grows as scripts are compiled.
 */
export function showOriginalNames(internals: Internals, copy: string, original: string | undefined): ReadonlyMap<string, string> {
  const realNames = new Map<string, string>();
  if (original === undefined || original === copy) return realNames;
  const rename: Rename = (source, name) => {
    if (typeof name !== 'string' || source === null || source === undefined) return source;
    const path = name.startsWith('file:///') ? fileURLToPath(name) : name;
    if (!isAbsolute(path) || !join(path).startsWith(copy + sep)) return source;
    // V8 ignores a name with a quote.
    const url = pathToFileURL(join(original, path.slice(copy.length))).href.replaceAll("'", '%27');
    realNames.set(url, name);
    const text = typeof source === 'string' ? source : new TextDecoder().decode(source as Uint8Array);
    return `${text.replaceAll(inlineMap, (map) => moveSources(map, copy, original))}\n//# sourceURL=${url}`;
  };
  renameRequired(internals, rename);
  renameImported(internals, rename);
  renameInVm(rename);
  return realNames;
}

/** Some compilers write absolute paths into their source maps. */
function moveSources(base64: string, copy: string, original: string): string {
  let json = Buffer.from(base64, 'base64').toString();
  for (const spell of [(path: string) => pathToFileURL(path).href, (path: string) => JSON.stringify(path).slice(1, -1)])
    json = json.replaceAll(spell(copy), () => spell(original));
  return Buffer.from(json).toString('base64');
}

/** Node.js appends its own `sourceURL` when it strips types, and the last one counts. So the types are stripped first. */
function renameRequired({ module }: Internals, rename: Rename): void {
  intercept(process.getBuiltinModule('node:module').prototype, '_compile', (compile, self, [source, file, format]) => {
    if (typeof format !== 'string' || !format.endsWith('typescript')) return compile.call(self, rename(source, file), file, format);
    const strip = module('internal/modules/typescript').stripTypeScriptModuleTypes as Method;
    return compile.call(self, rename(strip(source, file), file), file, format.replace(/-?typescript$/, '') || undefined);
  });
}

/** The translators for TypeScript call these. Node.js 22 passes the source itself, and later versions an object that has it. */
function renameImported({ module }: Internals, rename: Rename): void {
  const translators = module('internal/modules/esm/translators').translators as Map<string, Method>;
  for (const format of ['module', 'commonjs', 'commonjs-sync', 'require-commonjs']) {
    const translate = translators.get(format);
    if (translate === undefined) continue;
    translators.set(format, function (url, given, ...rest) {
      const context = Object(given) as { source?: unknown };
      if ('source' in context) context.source = rename(context.source, url);
      return translate.call(this, url, 'source' in context ? context : rename(given, url), ...rest);
    });
  }
}

/** Test runners compile files themselves. Functions such as `runInThisContext` don't use the exported `Script`, but do use its base class. */
function renameInVm(rename: Rename): void {
  const vm = process.getBuiltinModule('node:vm');
  const renaming = (owner: object, name: string, nameOf: (second: unknown) => unknown): unknown =>
    interceptNew(owner, name, (type, [source, ...rest], target) =>
      Reflect.construct(type, [rename(source, nameOf(rest[0])), ...rest], target),
    );
  Object.setPrototypeOf(vm.Script, renaming({ base: Object.getPrototypeOf(vm.Script) }, 'base', (file) => file) as object);
  renaming(vm, 'SourceTextModule', (options) => Object(options).identifier);
  intercept(vm, 'compileFunction', (compile, self, [source, ...rest]) =>
    compile.call(self, rename(source, Object(rest[1]).filename), ...rest),
  );
}
