// Compiles a file whose output depends on the types that it imports: decorator metadata, and exported names that may be types.

import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import ts from 'typescript6';
import type { Compiled, CompileRequest } from '../model/typeScript.ts';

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
  const configured = project.tsconfig === null ? {} : readResolutionOptions(project.tsconfig);
  return ts.createProgram([path], { ...configured, ...options, noCheck: true, types: [], resolveJsonModule: true }, host);
}

const resolutionOptions = ['baseUrl', 'paths', 'pathsBasePath', 'rootDirs', 'customConditions', 'strict', 'strictNullChecks'];

/** `strictNullChecks` decides whether the metadata of `string | null` is `String` or `Object`. */
function readResolutionOptions(tsconfig: string): ts.CompilerOptions {
  const host = { ...files, useCaseSensitiveFileNames: true, readDirectory: () => [] };
  const { config } = ts.readConfigFile(tsconfig, files.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, host, dirname(tsconfig), undefined, tsconfig);
  return { strict: false, ...Object.fromEntries(Object.entries(options).filter(([name]) => resolutionOptions.includes(name))) };
}

const files = {
  fileExists: (path: string): boolean => attempt(() => statSync(path, { throwIfNoEntry: false })?.isFile()) === true,
  directoryExists: (path: string): boolean => attempt(() => statSync(path, { throwIfNoEntry: false })?.isDirectory()) === true,
  readFile: (path: string): string | undefined => attempt(() => readFileSync(path, 'utf8')),
  realpath: (path: string): string => attempt(() => realpathSync(path)) ?? path,
};

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
