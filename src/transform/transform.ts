// Parses a source file and returns the edits that instrument it. The entry point of the transformer's bundle.

import type { Instrumentation, TransformRequest } from '../model/source/edits.ts';
import { needsTransform } from '../model/source/needsTransform.ts';
import { callSyntax, debugSyntax } from '../model/source/probeSyntax.ts';
import { findIgnoredCalls } from './awaits/ignoredCalls.ts';
import { findIndependentAwaits } from './awaits/independentAwaits.ts';
import { findPauses } from './awaits/pauses.ts';
import { findBindings } from './bindings.ts';
import { findBufferUsers } from './buffers.ts';
import { forEachChild } from './children.ts';
import { restoreAsyncFunctions } from './compiledAsync.ts';
import { findCompilerHelpers, hideCompilerWrappers } from './compilerHelpers.ts';
import { planConditionProbes } from './conditions/conditionProbes.ts';
import { markDrivers } from './drivers.ts';
import { addDutyProbes } from './duties/addDutyProbes.ts';
import { EditList } from './editList.ts';
import { planErrorProbes } from './errors/errorProbes.ts';
import { addHandlerProbes } from './handlers.ts';
import { addFrameProbes } from './instances/frameProbes.ts';
import { addPassingProbes } from './instances/passingProbes.ts';
import { planKeptPromiseProbes } from './keptPromises.ts';
import { findKnownFunctions } from './knownFunctions.ts';
import { planLateSendProbes } from './lateSends.ts';
import { LineIndex } from './lineIndex.ts';
import { visitWithLockProbes } from './locks/lockProbes.ts';
import { planLockProbes } from './locks/planLockProbes.ts';
import { findNameDeclaration } from './nameDeclarations.ts';
import { findObjectKeys } from './objectKeys.ts';
import { type RunOptional, withOptionalAnalyses } from './optionalAnalyses.ts';
import { findPackageCallbacks } from './packageCallbacks.ts';
import { parse } from './parse.ts';
import { createMayProbe } from './probePlaces.ts';
import { findResultFacts } from './results/resultFacts.ts';
import { addAccessProbes, addFieldProbes } from './sharedState/accessProbes.ts';
import { addContextProbes } from './sharedState/contextProbes.ts';
import { findFlows } from './sharedState/flows.ts';
import { StatementProbes } from './sharedState/statementProbes.ts';
import { planChosenStateProbes } from './state/chosenState.ts';
import { planSpelledStateProbes } from './state/spelledState.ts';
import { findStreamStages } from './streamStages.ts';
import { existsAtRuntime } from './structure.ts';
import { isErased, type Node, type NodeOf } from './syntax.ts';
import { findPlainFunctions } from './timerCallbacks.ts';
import { TreeIndex } from './treeIndex.ts';
import { desugarAlias, dropUnusedNames } from './typescript/modules.ts';
import { findMemberPrefixes } from './typescript/references.ts';
import { planValueProbes } from './values/valueProbes.ts';
import { visitorOf } from './visitors.ts';
import { moduleScope, visitWithWrappers, type Walk } from './walk.ts';
import { planWatchProbes } from './watchCalls.ts';

export { findTest } from './findTest.ts';
export { findLibraryEdits } from './libraryProbes.ts';
export { findModuleFacts } from './moduleFacts.ts';

/**
 * Returns edits that insert probes without changing the program's behavior. They keep all line breaks, and insert only ASCII. O(source).
 * @returns null if the file needs no edits
 * @throws SyntaxError if the source does not parse. Then run it unchanged, so that Node.js reports the error.
 */
export function transform(request: TransformRequest): Instrumentation | null {
  const probesAllFunctions = request.instances || request.recordsVariables || request.probesHandlers;
  if (!probesAllFunctions && !needsTransform(request.source, request.typescript, request.stateFields, request.findsStates)) return null;
  return withOptionalAnalyses((optional, failures) => {
    const program = parse(request.source, request.fileName, request.format);
    const edits = findEdits(program, request, optional);
    for (const [subject, error] of failures) edits.skip(subject, program, `an analysis of the file failed: ${error.replace(/\.$/, '')}`);
    const instrumentation = edits.finish();
    return instrumentation.edits.length === 0 && instrumentation.skipped === undefined ? null : instrumentation;
  });
}

function findEdits(program: NodeOf<'Program'>, request: TransformRequest, optional: RunOptional): EditList {
  const { source, format, typescript, removesUnusedImports = false, isLibraryAt, isDebugged = false, stateFields = [] } = request;
  const isModule = format === 'module' || (format === 'unambiguous' && hasModuleSyntax(program));
  hideCompilerWrappers(program, source);
  const parsed = new TreeIndex(program);
  const helpers = findCompilerHelpers(parsed, source);
  const compiled = restoreAsyncFunctions(parsed, helpers);
  const tree = compiled.restored.size === 0 ? parsed : new TreeIndex(program);
  const lines = new LineIndex(source);
  const isLibrary = (node: Node): boolean => {
    if (helpers?.contains(node)) return true;
    if (isLibraryAt === undefined) return false;
    const { line, column } = lines.positionAt(node.start);
    return isLibraryAt(line, column);
  };
  const walk = createWalk(
    {
      source,
      lines,
      tree,
      compiled,
      isLibrary,
      desugar: typescript,
      isModule,
      isDebugged,
      isOfPackage: request.isOfPackage,
      holdsMessages: request.holdsMessages,
      tracksAccesses: request.tracksAccesses,
    },
    optional,
  );
  const { instances } = request;
  const endFrames = instances && optional('the nodes of --instances', () => addFrameProbes(instances, walk));
  if (instances) optional('the nodes of --instances', () => addPassingProbes(instances, walk));
  if (request.probesHandlers) optional('the handlers of messages', () => addHandlerProbes(walk));
  if (request.recordsVariables) optional('the values of --variables', () => planValueProbes(walk));
  const flows = optional('the shared state and the async contexts', () => findFlows(walk));
  if (flows !== undefined) {
    optional('the shared state', () => addAccessProbes(flows, walk));
    optional('the uses of fields', () => addFieldProbes(flows, walk));
    optional('the async contexts', () => addContextProbes(flows, walk));
  }
  optional('the locks', () => planLockProbes(walk));
  optional('the completion callbacks and flags', () => addDutyProbes(walk));
  optional('the conditions of loops', () => planConditionProbes(walk));
  optional('the schedulers of generators', () => markDrivers(walk));
  optional('the file watchers', () => planWatchProbes(walk));
  optional('the stored promises', () => planKeptPromiseProbes(walk));
  optional('the senders of messages', () => planLateSendProbes(walk));
  optional('the variables of --node-state', () => planChosenStateProbes(stateFields, walk));
  if (request.findsStates) optional('the states of nodes', () => planSpelledStateProbes(walk));
  // Under a debugger, each of these probes would be a stop.
  if (!isDebugged && !request.isOfPackage) optional('the errors', () => planErrorProbes(walk));
  walk.visit(program, program, moduleScope());
  endFrames?.();
  for (const alias of walk.aliases) desugarAlias(alias, walk);
  for (const declaration of walk.imports) dropUnusedNames(declaration, removesUnusedImports, walk);
  const [inEs5] = [...compiled.restored].find(([node, machine]) => machine !== null && !isLibrary(node)) ?? [];
  if (inEs5 !== undefined)
    walk.edits.skip('the shared state and the missing awaits of the async functions', inEs5, 'they were compiled to ES5');
  return walk.edits;
}

/** Whether the file has an `import` or `export` that makes it an ES module. Type-only ones don't. */
function hasModuleSyntax(program: NodeOf<'Program'>): boolean {
  return program.body.some((statement) => {
    const { type, importKind, exportKind } = statement as Node & { readonly importKind?: string; readonly exportKind?: string };
    return /^(Import|Export)/.test(type) && importKind !== 'type' && exportKind !== 'type' && !isErased(statement);
  });
}

type Settings = Pick<
  Walk,
  | 'source'
  | 'lines'
  | 'tree'
  | 'compiled'
  | 'isLibrary'
  | 'desugar'
  | 'isModule'
  | 'isDebugged'
  | 'isOfPackage'
  | 'holdsMessages'
  | 'tracksAccesses'
>;

function createWalk(settings: Settings, optional: RunOptional): Walk {
  const { source, tree } = settings;
  const bindings = findBindings(tree);
  const hasMembers = settings.desugar && /\b(?:enum|namespace)\b/.test(source);
  const hasMap = source.includes('sourceMappingURL=');
  const edits = new EditList(source, settings.lines, hasMap ? (name, at) => findNameDeclaration(name, at, tree) : undefined);
  const startsWithoutProbe = (node: Node): boolean => settings.isLibrary(node) || settings.compiled.restored.has(node);
  const unlessDebugged: RunOptional = settings.isDebugged ? () => undefined : optional;
  const walk: Walk = {
    ...settings,
    edits,
    mayProbe: createMayProbe(tree, source, settings.isLibrary),
    statements: new StatementProbes(edits, settings.isDebugged),
    probes: settings.isDebugged ? debugSyntax : callSyntax,
    createsServer: source.includes('createServer('),
    statementStart: -1,
    usedNames: new Set(),
    prefixes: hasMembers ? findMemberPrefixes(tree) : new Map(),
    mergedDeclarations: new Set(),
    aliases: [],
    knownFunctions: unlessDebugged('the calls of local functions', () => findKnownFunctions(tree, startsWithoutProbe)) ?? new Set(),
    plainFunctions: optional('the names of timers', () => findPlainFunctions(tree, source)) ?? new Set(),
    packageCallbacks: unlessDebugged('the callbacks of packages', () => findPackageCallbacks(tree, source, bindings)) ?? new Map(),
    streamStages: unlessDebugged('the stages of streams', () => findStreamStages(tree, source, bindings)) ?? new Map(),
    bufferUsers: optional('the buffers', () => findBufferUsers(tree)) ?? new Set(),
    objectKeys: findObjectKeys(tree, source),
    resultFacts:
      optional('the uses of results', () => findResultFacts(tree, source, (offset) => settings.lines.lineAt(offset))) ?? new Map(),
    ignoredCalls: unlessDebugged('the missing awaits', () => findIgnoredCalls(tree, source)) ?? new Map(),
    awaitRoles: optional('the independent awaits', () => findIndependentAwaits(tree, source, bindings)) ?? new Map(),
    bindings,
    pauses: optional('the pauses', () => findPauses(bindings, source)) ?? new Set(),
    instantProbes: new Set(),
    lockProbes: new Map(),
    disposedLocks: new Map(),
    disposalReads: new Map(),
    wrappers: new Map(),
    bodyProbes: new Map(),
    onThrow: new Map(),
    requestHandlers: new Map(),
    caughtVariables: new Map(),
    imports: [],
    visit(node, parent, scope) {
      if (!existsAtRuntime(node)) return;
      if (walk.wrappers.size > 0 && walk.wrappers.has(node)) return visitWithWrappers(node, parent, scope, walk);
      if (walk.lockProbes.has(node)) return visitWithLockProbes(node, parent, scope, walk);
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
