// Decides how a TypeScript or JSX file runs that no loader of the program has compiled: its format, and whether it is compiled first.

import { dirname } from 'node:path';
import { mayHaveDecorators } from '../../../model/source/needsTransform.ts';
import { isJsxFile, isTypeScriptFile, type ModuleFacts, type ModuleFormat, type Project } from '../../../model/source/typeScript.ts';
import { Module } from '../../base/nodeModules.ts';
import { readSource } from '../sourceFiles.ts';
import { ModuleFormats } from './moduleFormats.ts';
import type { Compile, FactFinder, Resolver } from './tools.ts';

export interface TypeScriptDependencies extends FactFinder {
  /** See `LaunchContract.replacesTool`. */
  readonly replacesTool: boolean;
  readonly compile: Compile;
  resolver(): Resolver;
  note(text: string): void;
}

export interface TypeScriptPlan {
  readonly format: ModuleFormat;
  /** JavaScript with an inline source map; undefined if the transformer's edits and Node's type stripping are enough. */
  readonly compiled: string | undefined;
  readonly removesUnusedImports: boolean;
}

const noProject: Project = { tsconfig: null, options: {}, usesTsx: false, unsupported: [] };
/** V8 has `using` since Node.js 24. */
const lacksUsing = process.versions.node.startsWith('22.');

export class TypeScriptFiles {
  readonly #dependencies: TypeScriptDependencies;
  readonly #formats: ModuleFormats;
  readonly #projects = new Map<string, Project>();
  #isCompilingCommonJs = false;

  constructor(dependencies: TypeScriptDependencies) {
    this.#dependencies = dependencies;
    this.#formats = new ModuleFormats({
      replacesTool: dependencies.replacesTool,
      factsOf: (path) => this.#factsOf(readSource(path), path),
      describeImport: (specifier, folder) => dependencies.resolver().describeImport(specifier, folder),
      packageTypeOf: (folder) => dependencies.resolver().packageTypeOf(folder),
      projectOf: (path) => this.#projectOf(path),
    });
  }

  /** For a file whose extension does not decide its format. */
  formatOf(source: string, path: string): ModuleFormat {
    const type = this.#dependencies.resolver().packageTypeOf(dirname(path));
    if (type !== null) return type;
    const facts = /\b(?:import|export|await)\b/.test(source) ? this.#factsOf(source, path) : null;
    // With the format of its syntax, Node.js reports the real error of a file that does not parse.
    if (facts === undefined) return /^\s*(?:import\b(?!\s*\()|export\b)/m.test(source) ? 'module' : 'commonjs';
    if (facts?.hasModuleSyntax) return this.#formats.formatOf(path);
    return facts?.hasTopLevelAwait || facts?.usesImportMeta ? 'module' : 'commonjs';
  }

  /**
   * @param declared - the format that the extension or package.json gives the file
   * @param isStrippable - false if Node.js refuses to strip the types of this file
   */
  plan(source: string, path: string, declared: ModuleFormat | undefined, isStrippable: boolean): TypeScriptPlan {
    const { replacesTool } = this.#dependencies;
    const format = declared ?? this.formatOf(source, path);
    // Otherwise Node.js is the program's tool, which ignores tsconfig.json.
    const tool = replacesTool ? this.#projectOf(path) : noProject;
    const removesUnusedImports = replacesTool && tool.options.verbatimModuleSyntax !== true;
    const isForced = !isStrippable || isJsxFile(path) || tool.options.target === 'es5';
    const facts = isForced || mayNeedCompiler(source, format, tool) ? this.#factsOf(source, path) : undefined;
    if (facts === undefined || !(isForced || needsCompiler(facts, format, tool)))
      return { format, compiled: undefined, removesUnusedImports };
    if (replacesTool && !this.#isCompilingCommonJs && format === 'commonjs') this.#actAsLoader();
    return { format, compiled: this.#compile(source, path, format, facts), removesUnusedImports };
  }

  /** JavaScript is compiled for its decorators, and for its `import` and `export` in a program whose TypeScript is CommonJS. */
  planJavaScript(source: string, path: string, declared: ModuleFormat | undefined): TypeScriptPlan | undefined {
    const mayBecomeCommonJs = this.#isCompilingCommonJs && declared !== 'module' && /\b(?:import|export)\b/.test(source);
    const facts = mayBecomeCommonJs || mayHaveDecorators(source) ? this.#factsOf(source, path) : undefined;
    if (facts === undefined) return undefined;
    const becomesCommonJs = mayBecomeCommonJs && facts.hasModuleSyntax && !facts.hasTopLevelAwait && !facts.usesImportMeta;
    if (!becomesCommonJs && !facts.hasDecorators) return undefined;
    const format = becomesCommonJs ? 'commonjs' : (declared ?? this.formatOf(source, path));
    return { format, compiled: this.#compile(source, path, format, facts), removesUnusedImports: false };
  }

  /** Whether the file parses neither in its own language, nor with both types and JSX. */
  hasSyntaxError(path: string): boolean {
    const source = readSource(path);
    return source !== undefined && [path, `${path}.tsx`].every((name) => this.#factsOf(source, name) === undefined);
  }

  #compile(source: string, path: string, format: ModuleFormat, facts: ModuleFacts): string {
    const project = this.#projectOf(path);
    const hasMetadata = facts.hasDecorators && project.options.emitDecoratorMetadata === true;
    // As with tsx and ts-node, stacks show the positions in the source.
    if (!process.sourceMapsEnabled) Module.setSourceMapsSupport(true, { nodeModules: false, generatedCode: false });
    const needsTypes = isTypeScriptFile(path) && (hasMetadata || dependsOnOtherFiles(facts, format, project));
    return this.#dependencies.compile({ source, path, format, project }, needsTypes);
  }

  /** Libraries that load migrations or routes look at `require.extensions` to find out whether TypeScript files can be required. */
  #actAsLoader(): void {
    this.#isCompilingCommonJs = true;
    const handlers = Reflect.get(Module, '_extensions') as Record<string, unknown>;
    handlers['.ts'] ??= handlers['.js'];
  }

  #factsOf(source: string | undefined, path: string): ModuleFacts | undefined {
    try {
      return source === undefined ? undefined : this.#dependencies.findModuleFacts(source, path);
    } catch (error) {
      // Instrumenting the file fails too, which is noted.
      if (error instanceof SyntaxError) return undefined;
      throw error;
    }
  }

  #projectOf(path: string): Project {
    const folder = dirname(path);
    const project = this.#projects.get(folder) ?? this.#readProject(folder);
    this.#projects.set(folder, project);
    return project;
  }

  #readProject(folder: string): Project {
    const { resolver, note } = this.#dependencies;
    try {
      const project = resolver().projectOf(folder);
      if (project.unsupported.length === 0) return project;
      const advice = adviseOwnCommand(resolver().findOwnCommand(process.argv[1] ?? '', process.cwd()));
      note(`The program ran without ${project.unsupported.join(', ')} of ${project.tsconfig}. ${advice}`);
      return project;
    } catch (error) {
      note(`The files in ${folder} ran without their tsconfig.json, which could not be read: ${String(error)}`);
      return noProject;
    }
  }
}

/** A sentence that names the command with which the project itself runs the program. */
export function adviseOwnCommand(command: string | null): string {
  return `Use the project's own tool: trace-concurrency run -- ${command ?? '<the command that starts the program>'}`;
}

/** A quick check, so that most files are parsed only once. */
function mayNeedCompiler(source: string, format: ModuleFormat, project: Project): boolean {
  if (mayHaveDecorators(source) || (lacksUsing && /\busing\s/.test(source))) return true;
  if (project.options.useDefineForClassFields === false && /\bclass\b/.test(source)) return true;
  if (format === 'commonjs' && (project.options.alwaysStrict === true || /\b(?:import|export)\b/.test(source))) return true;
  const exportsName = /\bexport\s*(?:\{|default\s+[\w$]+\s*(?:;|$))/m.test(source);
  if (exportsName && /\b(?:interface|type|namespace|declare)\s/.test(source)) return true;
  return isCompiledAsWhole(project) && (exportsName || /\b[A-Z]\w*(?:\.\w+\b(?!\()|\[['"])/.test(source));
}

function needsCompiler(facts: ModuleFacts, format: ModuleFormat, project: Project): boolean {
  if (facts.hasDecorators || facts.exportsOwnType || (lacksUsing && facts.hasUsing)) return true;
  if (facts.hasClassFields && project.options.useDefineForClassFields === false) return true;
  if (format === 'commonjs' && (facts.hasModuleSyntax || facts.usesImportMeta || project.options.alwaysStrict === true)) return true;
  return dependsOnOtherFiles(facts, format, project);
}

/** tsc removes an exported name that is a type, which would be an error in an ES module. It also inlines the members of `const enum`. */
function dependsOnOtherFiles(facts: ModuleFacts, format: ModuleFormat, project: Project): boolean {
  return (
    isCompiledAsWhole(project) && ((format === 'module' && facts.exportsImportedName) || (facts.mayReadDeclaredEnum && !project.usesTsx))
  );
}

function isCompiledAsWhole({ tsconfig, options }: Project): boolean {
  return tsconfig !== null && options.isolatedModules !== true && options.verbatimModuleSyntax !== true;
}
