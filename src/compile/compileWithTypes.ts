// Compiles a file whose output depends on the types that it imports: decorator metadata, exported types, and `const enum`.

import { globSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import ts from 'typescript6';
import { attempt } from '../model/attempt.ts';
import type { Compiled, CompileRequest } from '../model/source/typeScript.ts';

interface Compilation {
  /** The options and the tsconfig.json. */
  readonly key: string;
  readonly program: ts.Program;
}

/** The files that a program loads together share their parsed imports. Afterwards, the memory is released. */
let latest: WeakRef<Compilation> | undefined;

export function compileWithTypes(
  request: CompileRequest,
  library: string,
  options: ts.CompilerOptions,
  transformers: ts.CustomTransformers,
): Compiled {
  const key = JSON.stringify([options, request.project.tsconfig]);
  const previous = latest?.deref();
  const reusable = previous?.key === key ? previous.program : undefined;
  const isCurrent = reusable?.getSourceFile(request.path)?.text === request.source;
  const program = isCurrent ? reusable! : createProgram(request, library, options, reusable);
  if (!isCurrent) latest = new WeakRef({ key, program });
  let code = '';
  const write = (_name: string, text: string): void => {
    code = text;
  };
  program.emit(program.getSourceFile(request.path), write, undefined, false, transformers);
  return { code, inputs: program.getSourceFiles().map(({ fileName }) => fileName) };
}

function createProgram(request: CompileRequest, library: string, options: ts.CompilerOptions, previous?: ts.Program): ts.Program {
  const { path, source, project } = request;
  const host: ts.CompilerHost = {
    ...files,
    getSourceFile(name, language) {
      const known = name === path ? undefined : previous?.getSourceFile(name);
      const text = known?.text ?? (name === path ? source : files.readFile(name));
      return known ?? (text === undefined ? undefined : ts.createSourceFile(name, text, language));
    },
    getDefaultLibFileName: () => library,
    getCurrentDirectory: () => dirname(path),
    getCanonicalFileName: (name) => name,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => '\n',
    writeFile: () => {},
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  const configured = project.tsconfig === null ? { options: {}, declarations: [] } : readConfig(project.tsconfig);
  return ts.createProgram(
    [path, ...configured.declarations],
    { ...configured.options, ...options, noCheck: true, types: [], resolveJsonModule: true },
    host,
  );
}

const resolutionOptions = ['baseUrl', 'paths', 'pathsBasePath', 'rootDirs', 'customConditions', 'strict', 'strictNullChecks'];

/** `strictNullChecks` decides whether the metadata of `string | null` is `String` or `Object`. */
function readConfig(tsconfig: string): { readonly options: ts.CompilerOptions; readonly declarations: readonly string[] } {
  const host = { ...files, useCaseSensitiveFileNames: true, readDirectory: findDeclarations };
  const { config } = ts.readConfigFile(tsconfig, files.readFile);
  const { options, fileNames } = ts.parseJsonConfigFileContent(config, host, dirname(tsconfig), undefined, tsconfig);
  return {
    options: { strict: false, ...Object.fromEntries(Object.entries(options).filter(([name]) => resolutionOptions.includes(name))) },
    declarations: fileNames.filter((name) => name.endsWith('.d.ts')),
  };
}

/** The declaration files that `include` matches. An entry is a folder or a pattern. */
function findDeclarations(
  cwd: string,
  _extensions: readonly string[],
  excluded: readonly string[] = [],
  included: readonly string[],
): string[] {
  const patterns = included.map((entry) => (/\.\w+$/.test(entry) ? entry : `${entry.replace(/\/?\*\*?(?:\/\*)?$/, '') || '.'}/**/*.d.ts`));
  const outputs = excluded.map((entry) => resolve(cwd, entry));
  const exclude = (path: string): boolean => path.endsWith('node_modules') || outputs.includes(resolve(cwd, path));
  return (attempt(() => globSync(patterns, { cwd, exclude })) ?? []).map((path) => resolve(cwd, path));
}

const files = {
  fileExists: (path: string): boolean => attempt(() => statSync(path, { throwIfNoEntry: false })?.isFile()) === true,
  directoryExists: (path: string): boolean => attempt(() => statSync(path, { throwIfNoEntry: false })?.isDirectory()) === true,
  readFile: (path: string): string | undefined => attempt(() => readFileSync(path, 'utf8')),
  realpath: (path: string): string => attempt(() => realpathSync(path)) ?? path,
};
