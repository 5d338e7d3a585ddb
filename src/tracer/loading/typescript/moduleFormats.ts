// Decides whether TypeScript files with `import` and `export` run as ES modules or as CommonJS, if package.json has no `type`.
//
// Node.js runs them as ES modules; tsx, ts-node and most settings of tsc as CommonJS. Files that import each other must agree, because a
// default import means something else across the two formats. So the decision is made for a file together with all that it imports.

import { dirname } from 'node:path';
import type { ImportTarget, ModuleFacts, ModuleFormat, Project } from '../../../model/source/typeScript.ts';

export interface FormatDependencies {
  /** See `LaunchContract.replacesTool`. */
  readonly replacesTool: boolean;
  /** Undefined if the file can't be read or parsed. */
  factsOf(path: string): ModuleFacts | undefined;
  describeImport(specifier: string, folder: string): ImportTarget;
  packageTypeOf(folder: string): ModuleFormat | null;
  projectOf(path: string): Project;
}

/** A file and the user files that it imports, directly or not. */
interface Graph {
  /** Those whose format is to be decided. */
  readonly undecided: ReadonlyMap<string, ModuleFacts>;
  readonly hasTopLevelAwait: boolean;
  /** What the undecided files import. */
  readonly imports: readonly ImportTarget[];
}

export class ModuleFormats {
  readonly #dependencies: FormatDependencies;
  readonly #formats = new Map<string, ModuleFormat>();
  #first: ModuleFormat | undefined;

  constructor(dependencies: FormatDependencies) {
    this.#dependencies = dependencies;
  }

  /** For a file with module syntax in a package without `type`. O(files that it imports and that have no format yet). */
  formatOf(path: string): ModuleFormat {
    const known = this.#formats.get(path);
    if (known !== undefined) return known;
    const graph = this.#readGraph(path);
    const format = requiredFormat(graph) ?? this.#first ?? this.#preferredFormat(graph, path);
    this.#first ??= format;
    for (const file of graph.undecided.keys()) this.#formats.set(file, format);
    return format;
  }

  #preferredFormat({ undecided, imports }: Graph, path: string): ModuleFormat {
    if (!this.#dependencies.replacesTool) return 'module';
    const packages = new Set(imports.flatMap((target) => (target.kind === 'package' ? [target.format] : [])));
    if (packages.has('importOnly') || [...undecided.values()].some(({ usesImportMeta }) => usesImportMeta)) return 'module';
    const { tsconfig, options, usesTsx } = this.#dependencies.projectOf(path);
    if (usesTsx || /^(?:commonjs|node)/.test(options.module ?? '')) return 'commonjs';
    if (packages.has('module')) return 'module';
    const isWrittenForNode =
      tsconfig === null && imports.every((target) => target.kind === 'other' || ('isExact' in target && target.isExact));
    return isWrittenForNode ? 'module' : 'commonjs';
  }

  #readGraph(root: string): Graph {
    const { factsOf, describeImport, packageTypeOf } = this.#dependencies;
    const graph = { undecided: new Map<string, ModuleFacts>(), hasTopLevelAwait: false, imports: [] as ImportTarget[] };
    const files = new Set([root]);
    for (const path of files) {
      const facts = this.#formats.has(path) || !/\.m?[jt]sx?$/.test(path) ? undefined : factsOf(path);
      if (facts === undefined) continue;
      const targets = facts.imports.map((specifier) => describeImport(specifier, dirname(path)));
      for (const target of targets) if (target.kind === 'file') files.add(target.path);
      graph.hasTopLevelAwait ||= facts.hasTopLevelAwait;
      if (!facts.hasModuleSyntax || !/\.(?:tsx?|jsx)$/.test(path) || packageTypeOf(dirname(path)) !== null) continue;
      graph.undecided.set(path, facts);
      graph.imports.push(...targets);
    }
    return graph;
  }
}

/** Undefined if the files can run in both formats. */
function requiredFormat({ undecided, hasTopLevelAwait }: Graph): ModuleFormat | undefined {
  if (hasTopLevelAwait) return 'module';
  return [...undecided.values()].some(({ usesCommonJs }) => usesCommonJs) ? 'commonjs' : undefined;
}
