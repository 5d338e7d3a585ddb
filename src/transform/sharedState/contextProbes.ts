// Probes that compare the store of an `AsyncLocalStorage` where work is handed over with the store where it runs.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type ContextStep, contextSteps } from '../../model/kinds/accessKinds.ts';
import { testCalls, testRunners } from '../../model/testRunners.ts';
import { hasWord } from '../../model/words.ts';
import { type Bindings, isOwnModule, originsOf } from '../bindings.ts';
import { visitCall } from '../calls.ts';
import { declaredNames } from '../declarations.ts';
import { calleeName } from '../names.ts';
import { operandOf } from '../operands.ts';
import { closest, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import type { Scope, Walk } from '../walk.ts';
import { calledAs, type Flow, lastNameOfNode, qualifiedCallee, receiverOf } from './flows.ts';
import { addPassedFunctionProbes } from './passedFunctionProbes.ts';
import { describeExpression } from './places.ts';
import { addQueueProbes } from './queueProbes.ts';
import type { Code } from './statementProbes.ts';

/** Functions that run a callback in the context of their caller. */
const keepingCallee =
  /^(?:setTimeout|setInterval|setImmediate|nextTick|queueMicrotask|then|catch|finally|Promise|map|flatMap|forEach|filter|find|some|every|reduce|sort)$/;

interface Call extends Path {
  readonly node: NodeOf<'CallExpression'>;
}

const maxCallDepth = 4;

export function addContextProbes(flows: readonly Flow[], walk: Walk): void {
  const calls: Call[] = [];
  for (const flow of flows) for (const call of flow.calls) calls.push(call);
  const probed = new Set<Path>();
  const known = walk.source.includes('getStore') ? findStoreReads(calls) : new Map<Call, Node>();
  const possible = findPossibleReads(calls, walk.bindings);
  if (known.size > 0) probeKnownReads(known, calls, probed, walk);
  const reads = [...new Set([...known.keys(), ...possible])].flatMap((call) => {
    const worker = callbackAround(call);
    return worker === undefined ? [] : [{ call, worker, storage: known.get(call) }];
  });
  addQueueProbes(reads, calls, walk);
  addPassedFunctionProbes(reads, calls, walk);
  for (const call of known.size > 0 || walk.source.includes('AsyncLocalStorage') ? calls : possible) probeEntry(call, walk);
  for (const call of possible) {
    const callback = callbackAround(call);
    if (callback === undefined || probed.has(callback)) continue;
    probeCallback(callback, undefined, walk);
    probed.add(callback);
  }
}

/** `new AsyncLocalStorage()` → `C(site,[create,[new AsyncLocalStorage()]])[1][0]` */
export function visitNew(node: CallNode, parent: Node, scope: Scope, walk: Walk): void {
  const isStorage =
    lastNameOfNode(node.callee) === 'AsyncLocalStorage' && is(parent, 'VariableDeclarator', 'ClassProperty', 'AssignmentExpression');
  if (!isStorage || walk.isDebugged || walk.isLibrary(node)) return visitCall(node, parent, scope, walk);
  walk.edits.insert(
    node.start,
    `${walk.probes.open('C', '\0')}[${contextSteps.indexOf('create')},[`,
    walk.edits.site('access', 'AsyncLocalStorage', node),
  );
  visitCall(node, parent, scope, walk);
  walk.edits.insert(node.end, ']])[1][0]');
}

function probeKnownReads(reads: ReadonlyMap<Call, Node>, calls: readonly Call[], probed: Set<Path>, walk: Walk): void {
  const sorted = calls.toSorted((a, b) => a.node.start - b.node.start);
  const jobParts = new Set(calls.flatMap(pushedNames));
  let batchStorage: Node | undefined;
  for (const [call, storage] of reads) {
    const callback = callbackAround(call);
    const loop = closest(call, (node) => isFunction(node) || is(node, 'ForOfStatement'))!;
    if (callback && !probed.has(callback)) probeCallback(callback, storage, walk);
    if (!probed.has(loop) && probeBatch(loop, call, storage, sorted, jobParts, walk)) batchStorage = storage;
    if (lastNameOfNode(call.node.callee) === 'getStore') probeRead(call, storage, walk);
    probed.add(loop).add(callback ?? loop);
  }
  if (batchStorage !== undefined) for (const call of calls) probeEnqueue(call, batchStorage, walk);
}

function probeRead(call: Call, storage: Node, walk: Walk): void {
  const operand = operandOf(storage, call);
  if (operand === undefined) return;
  const site = walk.edits.site('access', describeExpression(storage), call.node);
  walk.statements.add('before', statementOf(call), walk.statements.statement(probe('read', site, operand, '0', walk)));
}

/** The tracer ignores a receiver that is no storage. */
function probeEntry(call: Call, walk: Walk): void {
  const { callee, arguments: args } = call.node;
  const isEntry =
    lastNameOfNode(callee) === 'enterWith' || (lastNameOfNode(callee) === 'run' && args.length > 1 && canBeCallback(args[1]!));
  const operand = isEntry && !walk.isDebugged ? operandOf(receiverOf(callee), call) : undefined;
  if (operand === undefined) return;
  const site = walk.edits.site('access', describeExpression(callee), call.node);
  walk.statements.add('before', statementOf(call), walk.statements.statement(probe('enter', site, operand, '0', walk)));
}

function canBeCallback(node: Node): boolean {
  return isFunction(node) || is(node, 'Identifier', 'MemberExpression');
}

function callbackAround(call: Call): Path | undefined {
  return closest(call, (node, path) => isFunction(node) && !keepsContext(path));
}

function keepsContext({ parent }: Path): boolean {
  return is(parent?.node, 'CallExpression', 'NewExpression') && keepingCallee.test(lastNameOfNode(parent.node.callee));
}

/** `storage`: undefined if it is in another file. */
function probeCallback(callback: Path, storage: Node | undefined, walk: Walk): void {
  const call = closest(callback.parent, (node) => !is(node, 'ObjectProperty', 'ObjectExpression'))!;
  const creator = closest(call, (node) => isFunction(node) || is(node, 'ClassBody'));
  const operand = storage ? operandOf(storage, call) : '[]';
  if (!is(call.node, 'CallExpression') || creator === undefined || !isFunction(creator.node) || operand === undefined) return;
  // `node:test` prints the column of such a call, which a probe before it would move.
  if (definesTest(call.node, walk.bindings)) return;
  if (hasWord(lastNameOfNode(call.node.callee), 'otherContext') || operandOf(receiverOf(call.node.callee), call) === operand) return;
  const site = walk.edits.site('access', describeExpression(call.node.callee), call.node);
  const variable = `${G}t${site}`;
  const { statements } = walk;
  statements.add('before', statementOf(call), statements.statement(probe('pass', site, operand, '0', walk), variable));
  statements.addFirst(callback, statements.statement(probe('call', site, operand, variable, walk)));
}

const testOrSuite = new RegExp(`^(?:${testCalls.test}|${testCalls.suite}|\\w+\\.test)(?:\\.|$)`);
const hook = new RegExp(`^(?:${testCalls.setup}|${testCalls.teardown})$`);

/** Whether a call defines a test, a suite or a hook. Programs have functions named `after` too, so a hook is a global or a runner's export. */
function definesTest(call: CallNode, { imports, values, parameters }: Bindings): boolean {
  const [owner, name] = [ownerOf(call), calleeName(call.callee)];
  if (testOrSuite.test(name)) return true;
  if (imports.has(owner)) return testRunners.some(({ module }) => module === imports.get(owner)?.module);
  return !values.has(owner) && !parameters.has(owner) && hook.test(name);
}

/** A loop is a batch if it answers each job. `calls`: sorted by their start. */
function probeBatch(loop: Path, read: Call, storage: Node, calls: readonly Call[], jobParts: ReadonlySet<string>, walk: Walk): boolean {
  const { node } = loop;
  if (!is(node, 'ForOfStatement')) return false;
  const [operand, jobs] = [operandOf(storage, loop), operandOf(withoutCopy(node.right), loop)];
  const indexAt = (offset: number): number => countBefore(calls.length, (at) => calls[at]!.node.start < offset);
  const names = calls.slice(indexAt(node.start), indexAt(node.end)).map((call) => lastNameOfNode(call.node.callee));
  if (!operand || !jobs || names.includes('enterWith') || !names.some((name) => answersJob(name, node, jobParts))) return false;
  const site = walk.edits.site('access', describeExpression(node.right), read.node);
  walk.statements.add('before', loop, walk.statements.statement(probe('batch', site, operand, jobs, walk)));
  return true;
}

/** Whether a function comes with the job: it is a part of what the file pushes, or a job that the loop takes out of its list. */
function answersJob(name: string, { left, right }: NodeOf<'ForOfStatement'>, jobParts: ReadonlySet<string>): boolean {
  const isTaken = is(right, 'CallExpression') && lastNameOfNode(right.callee) === 'splice';
  return name === 'resolve' || jobParts.has(name) || (isTaken && declaredNames(left).includes(name));
}

/** `a` and `b` for `list.push([a, b])` and for `list.push({ a, b })`. */
function pushedNames({ node: { callee, arguments: args } }: Call): readonly string[] {
  const job = lastNameOfNode(callee) === 'push' ? args[0] : undefined;
  if (is(job, 'ArrayExpression')) return job.elements.flatMap((each) => (each ? [lastNameOfNode(each)] : []));
  return is(job, 'ObjectExpression')
    ? job.properties.flatMap((each) => (is(each, 'ObjectProperty') ? [lastNameOfNode(each.key)] : []))
    : [];
}

function withoutCopy(jobs: Node): Node | undefined {
  return is(jobs, 'CallExpression') && /^sp?lice$/.test(lastNameOfNode(jobs.callee)) ? receiverOf(jobs.callee) : jobs;
}

function probeEnqueue(call: Call, storage: Node, walk: Walk): void {
  if (lastNameOfNode(call.node.callee) !== 'push') return;
  const [operand, jobs] = [operandOf(storage, call), operandOf(receiverOf(call.node.callee), call)];
  if (!operand || !jobs || !is(call.parent?.node, 'ExpressionStatement')) return;
  const site = walk.edits.site('access', describeExpression(call.node.callee), call.node);
  walk.statements.add('after', call.parent, walk.statements.statement(probe('enqueue', site, operand, jobs, walk)));
}

function probe(step: ContextStep, site: number, storage: string, subject: string, { probes }: Walk): Code {
  return { text: `${probes.open('C', '\0')}[${contextSteps.indexOf(step)},${storage},${subject}])`, sites: [site] };
}

/**
 * Finds the calls that read an `AsyncLocalStorage`, directly or through other functions. For each such call, the expression of its storage.
 * Functions are matched by name.
 */
function findStoreReads(calls: readonly Call[]): ReadonlyMap<Call, Node> {
  const reads = new Map<Call, Node>();
  const storageByFunction = new Map<string, Node>();
  for (let depth = 0; depth < maxCallDepth; depth++) {
    for (const call of calls) {
      const [name, receiver] = [lastNameOfNode(call.node.callee), receiverOf(call.node.callee)];
      const storage = name === 'getStore' ? receiver : storageByFunction.get(qualifiedCallee(call.node));
      if (storage === undefined || name === '' || lastNameOfNode(receiver) === 'console') continue;
      reads.set(call, storage);
      storageByFunction.set(calledAs(closest(call, isFunction)!), storage);
    }
  }
  return reads;
}

/** The calls of what the file imports from other files of the project, or creates with such an import. */
function findPossibleReads(calls: readonly Call[], bindings: Bindings): readonly Call[] {
  const isImported = (name: string): boolean => isOwnModule(bindings.imports.get(name)?.module ?? '');
  const answers = new Map<string, boolean>();
  return calls.filter((call) => {
    const owner = ownerOf(call.node);
    const isOwn = entryOf(
      answers,
      owner,
      () => isImported(owner) || originsOf(bindings, owner).some((origin) => isImported(ownerOf(origin))),
    );
    return isOwn && is(scopeOf(owner, call)?.node, 'Program');
  });
}

/** `a` for `a.b.c()` and for `a()`. */
function ownerOf({ callee }: CallNode): string {
  let owner = callee;
  for (let receiver = receiverOf(owner); receiver !== undefined; receiver = receiverOf(owner)) owner = receiver;
  return lastNameOfNode(owner);
}
