// Decides how a TypeScript or JSX file runs that no loader of the program has compiled: its format, and whether it is compiled first.

import { dirname } from 'node:path';
import { mayHaveDecorators } from '../../../model/needsTransform.ts';
import { isJsxFile, isTypeScriptFile, type ModuleFacts, type ModuleFormat, type Project } from '../../../model/typeScript.ts';
import { Module } from '../../nodeModules.ts';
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
   * A JavaScript file is compiled only for its decorators.
   * @param declared - the format that the extension or package.json gives the file
   * @param isStrippable - false if Node.js refuses to strip the types of this file
   */
  plan(source: string, path: string, declared: ModuleFormat | undefined, isStrippable: boolean): TypeScriptPlan {
    const { replacesTool, compile } = this.#dependencies;
    const format = declared ?? this.formatOf(source, path);
    const isJavaScript = !isTypeScriptFile(path) && !isJsxFile(path);
    // Otherwise Node.js is the program's tool, which ignores tsconfig.json.
    const tool = replacesTool && !isJavaScript ? this.#projectOf(path) : noProject;
    const removesUnusedImports = replacesTool && tool.options.verbatimModuleSyntax !== true;
    const isForced = !isStrippable || isJsxFile(path);
    const facts = isForced || mayNeedCompiler(source, format, tool) ? this.#factsOf(source, path) : undefined;
    if (facts === undefined || !(isForced || (isJavaScript ? facts.hasDecorators : needsCompiler(facts, format, tool))))
      return { format, compiled: undefined, removesUnusedImports };
    const project = this.#projectOf(path);
    const hasMetadata = facts.hasDecorators && project.options.emitDecoratorMetadata === true;
    const needsTypes = isTypeScriptFile(path) && (hasMetadata || (facts.exportsImportedName && mayExportTypes(format, project)));
    enableSourceMaps();
    return { format, compiled: compile({ source, path, format, project }, needsTypes), removesUnusedImports };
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
  return format === 'commonjs' ? /\b(?:import|export)\b/.test(source) : mayExportTypes(format, project) && /\bexport\s*[{d]/.test(source);
}

function needsCompiler(facts: ModuleFacts, format: ModuleFormat, project: Project): boolean {
  if (facts.hasDecorators || (lacksUsing && facts.hasUsing)) return true;
  if (facts.hasClassFields && project.options.useDefineForClassFields === false) return true;
  if (format === 'commonjs') return facts.hasModuleSyntax || facts.usesImportMeta;
  return facts.exportsImportedName && mayExportTypes(format, project);
}

/** Whether `export { A } from` may name a type. tsc removes such a name; in an ES module it would be an error. */
function mayExportTypes(format: ModuleFormat, { tsconfig, options }: Project): boolean {
  return format === 'module' && tsconfig !== null && options.isolatedModules !== true && options.verbatimModuleSyntax !== true;
}

/** As with tsx and ts-node, stacks show the positions in the source. */
function enableSourceMaps(): void {
  if (!process.sourceMapsEnabled) Module.setSourceMapsSupport(true, { nodeModules: false, generatedCode: false });
}
