// Parses a source file and returns the edits that instrument it. The entry point of the transformer's bundle.

import type { Instrumentation } from '../model/edits.ts';
import { needsTransform } from '../model/needsTransform.ts';
import { callSyntax, debugSyntax } from '../model/probeSyntax.ts';
import { findIgnoredCalls } from './awaits/ignoredCalls.ts';
import { findIndependentAwaits } from './awaits/independentAwaits.ts';
import { EditList } from './editList.ts';
import { findKnownFunctions } from './knownFunctions.ts';
import { visitWithLockProbes } from './locks/lockProbes.ts';
import { planLockProbes } from './locks/planLockProbes.ts';
import { parse, type SourceFormat } from './parse.ts';
import { addAccessProbes } from './sharedState/accessProbes.ts';
import { addContextProbes } from './sharedState/contextProbes.ts';
import { findFlows } from './sharedState/flows.ts';
import { StatementProbes } from './sharedState/statementProbes.ts';
import { existsAtRuntime } from './structure.ts';
import { forEachChild, isErased, type Node, type NodeOf } from './syntax.ts';
import { findPlainFunctions } from './timerCallbacks.ts';
import { desugarAlias, dropUnusedNames } from './typescript/modules.ts';
import { findMemberPrefixes } from './typescript/references.ts';
import { visitorOf } from './visitors.ts';
import { moduleScope, type Walk } from './walk.ts';
import { planWatchProbes } from './watchCalls.ts';

export { findTest } from './findTest.ts';
export { type CompiledJsx, compileJsx } from './jsx.ts';

export interface TransformRequest {
  readonly source: string;
  /** Its extension selects the syntax: TypeScript, JSX. */
  readonly fileName: string;
  /** How Node.js runs the file; `unambiguous` if that depends on its syntax. */
  readonly format: SourceFormat;
  /** Node.js will strip the types of the result, so syntax that can't be stripped (such as enums) is rewritten. */
  readonly typescript: boolean;
  /** Whether to insert slower probes that don't change where a debugger stops. */
  readonly isDebugged?: boolean;
  /** Whether the code at a position of a bundle comes from a library. Its functions and calls get no probes. Counts from 1. */
  readonly isLibraryAt?: ((line: number, column: number) => boolean) | undefined;
}

export interface Transformed extends Instrumentation {
  /** The file uses decorators or auto-accessors, which Node.js can't run without a compiler. */
  readonly decorators: boolean;
}

/**
 * Returns edits that insert probes without changing the program's behavior. They keep all line breaks, and insert only ASCII. O(source).
 * @returns null if the file needs no edits
 * @throws SyntaxError if the source does not parse. Then run it unchanged, so that Node.js reports the error.
 */
export function transform({ source, fileName, format, typescript, isLibraryAt, isDebugged = false }: TransformRequest): Transformed | null {
  if (!needsTransform(source, typescript)) return null;
  const program = parse(source, fileName, format);
  const usedFeatures = { decorators: false };
  const isModule = format === 'module' || (format === 'unambiguous' && hasModuleSyntax(program));
  const isLibrary = ({ loc: { start } }: Node): boolean => isLibraryAt?.(start.line, start.column + 1) === true;
  const walk = createWalk(program, { source, isLibrary, desugar: typescript, isModule, isDebugged }, usedFeatures);
  const flows = findFlows(program, isLibrary);
  addAccessProbes(flows, walk);
  addContextProbes(flows, walk);
  planLockProbes(program, walk);
  planWatchProbes(program, walk);
  walk.visit(program, program, moduleScope());
  for (const alias of walk.aliases) desugarAlias(alias, walk);
  // In a file with JSX, the JSX compiler removes unused imports: it knows which names JSX uses.
  if (!fileName.endsWith('x')) for (const declaration of walk.imports) dropUnusedNames(declaration, walk);
  const instrumentation = walk.edits.finish();
  return instrumentation.edits.length === 0 && !usedFeatures.decorators ? null : { ...instrumentation, ...usedFeatures };
}

/** Whether the file has an `import` or `export` that makes it an ES module. Type-only ones don't. */
function hasModuleSyntax(program: NodeOf<'Program'>): boolean {
  return program.body.some((statement) => {
    const { type, importKind, exportKind } = statement as Node & { readonly importKind?: string; readonly exportKind?: string };
    return /^(Import|Export)/.test(type) && importKind !== 'type' && exportKind !== 'type' && !isErased(statement);
  });
}

type Settings = Pick<Walk, 'source' | 'isLibrary' | 'desugar' | 'isModule' | 'isDebugged'>;

function createWalk(program: NodeOf<'Program'>, settings: Settings, usedFeatures: { decorators: boolean }): Walk {
  const hasMembers = settings.desugar && /\b(?:enum|namespace)\b/.test(settings.source);
  const edits = new EditList(settings.source);
  const walk: Walk = {
    ...settings,
    edits,
    statements: new StatementProbes(edits, settings.isDebugged),
    probes: settings.isDebugged ? debugSyntax : callSyntax,
    statementStart: -1,
    usedNames: new Set(),
    prefixes: hasMembers ? findMemberPrefixes(program) : new Map(),
    mergedDeclarations: new Set(),
    aliases: [],
    knownFunctions: settings.isDebugged ? new Set() : findKnownFunctions(program, settings.isLibrary),
    plainFunctions: findPlainFunctions(program, settings.source),
    ignoredCalls: settings.isDebugged ? new Map() : findIgnoredCalls(program, settings.source),
    awaitRoles: findIndependentAwaits(program, settings.source),
    instantProbes: new Set(),
    lockProbes: new Map(),
    imports: [],
    visit(node, parent, scope) {
      if (!existsAtRuntime(node)) return;
      if (walk.lockProbes.has(node)) return visitWithLockProbes(node, parent, scope, walk);
      if (node.type === 'Decorator' || node.type === 'ClassAccessorProperty') usedFeatures.decorators = true;
      if (node.type === 'ExpressionStatement') walk.statementStart = node.start;
      const visitor = visitorOf(node);
      walk.statements.enter(node);
      if (visitor === undefined) walk.visitChildren(node, scope);
      else visitor(node, parent, scope, walk);
      walk.statements.leave(node);
    },
    visitChildren: (node, scope) => forEachChild(node, (child) => walk.visit(child, node, scope)),
  };
  return walk;
}
