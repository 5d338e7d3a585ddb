// Compiles one file with the options of its project. The entry point of the compiler's bundle.

import ts from 'typescript6';
import type { Compiled, CompileRequest } from '../model/source/typeScript.ts';
import { commonJsTransformers } from './commonJs.ts';
import { compileWithTypes } from './compileWithTypes.ts';

/** Reports neither type errors nor syntax errors. */
export function compile(request: CompileRequest): Compiled {
  const compilerOptions = optionsFor(request);
  const transformers = request.format === 'commonjs' ? commonJsTransformers(request) : {};
  if (request.library !== null) return compileWithTypes(request, request.library, compilerOptions, transformers);
  return { code: ts.transpileModule(request.source, { fileName: request.path, compilerOptions, transformers }).outputText, inputs: [] };
}

const jsxModes: Readonly<Record<string, ts.JsxEmit>> = { 'react-jsx': ts.JsxEmit.ReactJSX, 'react-jsxdev': ts.JsxEmit.ReactJSXDev };

function optionsFor({ format, project }: CompileRequest): ts.CompilerOptions {
  const { module: _module, target, jsx = '', verbatimModuleSyntax = false, alwaysStrict = false, ...options } = project.options;
  return {
    ...options,
    // ES5 changes how classes and variables behave. Later targets only replace what Node.js can run; ES2022 lacks decorators and `using`.
    target: target === 'es5' ? ts.ScriptTarget.ES5 : ts.ScriptTarget.ES2022,
    // Without it, a loop over a Set would not run in ES5. tsc reports that as a type error, and types are not checked here.
    downlevelIteration: true,
    alwaysStrict,
    module: format === 'module' ? ts.ModuleKind.ESNext : ts.ModuleKind.CommonJS,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    jsx: jsxModes[jsx] ?? ts.JsxEmit.React,
    verbatimModuleSyntax: verbatimModuleSyntax && format === 'module',
    esModuleInterop: true,
    // Other files are compiled on their own, and read the members at run time.
    preserveConstEnums: true,
    inlineSourceMap: true,
    newLine: ts.NewLineKind.LineFeed,
  };
}
