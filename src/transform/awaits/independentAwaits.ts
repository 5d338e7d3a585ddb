// Finds awaits that need nothing from those before them: in the iterations of a loop, and in consecutive statements.

import { entryOf } from '../../model/entryOf.ts';
import type { AwaitStep } from '../../model/facts/sites.ts';
import { lastName } from '../../model/facts/sites.ts';
import { endsWithWord, hasWord, namesPause, startsWithWord } from '../../model/words.ts';
import type { Bindings } from '../bindings.ts';
import { forEachChild } from '../children.ts';
import { boundNames } from '../declarations.ts';
import { calleeName } from '../names.ts';
import { closest } from '../paths.ts';
import { isAwaitUsing, isUsing } from '../resources.ts';
import type { FunctionNode } from '../syntax.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { IndexedPath, TreeIndex } from '../treeIndex.ts';
import { type Effects, sideEffectsOf } from './effects.ts';
import { isPromisedTimer } from './pauses.ts';

export interface AwaitRole {
  readonly step: AwaitStep;
  readonly callee?: string;
}

type Roles = Map<Node, AwaitRole>;
type Await = NodeOf<'AwaitExpression'>;

/** Code that measures or tests its calls runs them in order on purpose. */
const observers = /\b(?:Date\.now|performance\.now|hrtime|console\.time|assert|expect)\b/;
/** Bounds the time for generated code. */
const maxAwaitsPerStatement = 100;
/** In the arguments: HTTP methods and SQL. */
const changingText =
  /\b(?:POST|PUT|PATCH|DELETE)\b|['"`]\s*(?:insert|update|delete|create|alter|drop|begin|INSERT|UPDATE|CREATE|ALTER|DROP|BEGIN)\b/;
const bodyReaders = /(?:^|\.)(?:json|text|arrayBuffer|blob|bytes)$/;
/** What a function may call beside its reads: conversions, and the handling of a promise or a response. */
const neutralCalls = /^(?:Promise|Error|URL|String|Number|encodeURIComponent|JSON\.\w+)$|(?:^|\.)(?:then|on|resume|setEncoding)$/;

const maxWrapperDepth = 3;

interface QueryFile {
  readonly source: string;
  readonly bindings: Bindings;
}

/** O(code that contains an await × its depth). */
export function findIndependentAwaits(tree: TreeIndex, source: string, bindings: Bindings): ReadonlyMap<Node, AwaitRole> {
  const roles: Roles = new Map();
  const file = { source, bindings };
  const awaiting = new Set<Node>();
  for (const path of tree.all('AwaitExpression'))
    for (let at: IndexedPath | undefined = path; at && at !== path.owner && !awaiting.has(at.node); at = at.parent) awaiting.add(at.node);
  for (const { node, parent, owner } of tree.all('Program', 'BlockStatement', 'ForOfStatement', 'ForStatement')) {
    // The text of a compiled function has `yield` instead.
    if (!awaiting.has(node) || ![node, owner?.node ?? node].every((each) => textOf(each, source).includes('await'))) continue;
    if (is(node, 'BlockStatement', 'Program')) markStatements(node.body, awaiting, file, roles);
    else {
      const outer = closest(parent, (each) => isFunction(each) || /^(?:For|While|DoWhile)Statement$/.test(each.type));
      markLoop(node, outer === owner ? null : outer!.node, file, roles);
    }
  }
  return roles;
}

/** `outerLoop`: one whose iterations may depend on each other. Only another await in it shows where they end. */
function markLoop(loop: NodeOf<'ForOfStatement' | 'ForStatement'>, outerLoop: Node | null, file: QueryFile, roles: Roles): void {
  const { source } = file;
  const body = sideEffectsOf(loop.body);
  const awaits = body.awaits.sort((a, b) => a.end - b.end);
  const first = awaits[0] === undefined || roles.has(awaits[0]) ? null : queryOf(awaits[0].argument, file);
  if (first === null || observers.test(textOf(loop, source)) || !hasIndependentIterations(loop, body)) return;
  if (outerLoop !== null && countAwaits(outerLoop) === awaits.length) return;
  if (!awaits.slice(1).every((each) => readsBody(each) || queryOf(each.argument, file)?.isCertain)) return;
  mark(awaits[0]!, first.isCertain ? 'loop step' : 'possible loop step', roles, first.name);
  for (const node of awaits.slice(1)) mark(node, 'rest of step', roles);
}

const awaitCounts = new WeakMap<Node, number>();

function countAwaits(loop: Node): number {
  return entryOf(awaitCounts, loop, () => sideEffectsOf(loop).awaits.length);
}

function hasIndependentIterations(loop: NodeOf<'ForOfStatement' | 'ForStatement'>, body: Effects): boolean {
  const [variable, range] = is(loop, 'ForOfStatement') ? [loop.left, loop.right] : [loop.init, loop.test];
  if (!variable || !range || (is(loop, 'ForOfStatement') ? loop.await : !is(loop.update, 'UpdateExpression'))) return false;
  const exits = ['BreakStatement', 'ReturnStatement', 'YieldExpression', 'WhileStatement', 'DoWhileStatement', 'ForStatement'];
  if (body.hasCommand || isAwaitUsing(variable) || exits.some((type) => body.types.has(type))) return false;
  const local = sideEffectsOf(variable).declared.union(body.declared);
  const carried = body.changed.difference(local);
  return carried.isDisjointFrom(body.read.union(sideEffectsOf(range).read)) && !sideEffectsOf(body.awaits[0]!).read.isDisjointFrom(local);
}

/** `awaiting`: the nodes that contain an await outside of nested functions. */
function markStatements(statements: readonly Node[], awaiting: ReadonlySet<Node>, file: QueryFile, roles: Roles): void {
  const { source } = file;
  /** The variables with results of the current series, and the text of its calls. */
  const results = new Set<string>();
  const calls = new Set<string>();
  for (const statement of statements) {
    if (calls.size === 0 && !awaiting.has(statement)) continue;
    const effects = plainEffects(statement, source);
    if (effects === null) calls.clear();
    for (const node of effects?.awaits.sort((a, b) => a.end - b.end) ?? []) {
      if (readsBody(node) && calls.size > 0) {
        mark(node, 'rest of step', roles);
        continue;
      }
      const query = queryOf(node.argument, file);
      const needs = sideEffectsOf(node.argument);
      if (!query?.isCertain || calls.has(textOf(node, source)) || needs.awaits.length > 0 || !needs.read.isDisjointFrom(results))
        calls.clear();
      if (calls.size === 0) results.clear();
      if (!query?.isCertain) continue;
      mark(node, calls.size === 0 ? 'first step' : 'next step', roles, query.name);
      calls.add(textOf(node, source));
      for (const result of effects!.declared.union(effects!.changed)) results.add(result);
    }
    for (const result of effects?.declared.union(effects.changed) ?? []) results.add(result);
  }
}

/** Null unless the statement only computes values, and runs all of its awaits. */
function plainEffects(statement: Node, source: string): Effects | null {
  const isAssignment = is(statement, 'ExpressionStatement') && is(statement.expression, 'AssignmentExpression');
  const text = textOf(statement, source);
  const isPlain =
    is(statement, 'VariableDeclaration', 'ReturnStatement') ||
    (text.startsWith('console.') && !text.includes('await')) ||
    (isAssignment && text.includes('await'));
  if (!isPlain || isUsing(statement) || observers.test(text)) return null;
  const effects = sideEffectsOf(statement);
  if (effects.awaits.length > maxAwaitsPerStatement) return null;
  return effects.types.has('ConditionalExpression') || effects.types.has('LogicalExpression') ? null : effects;
}

/** The role in an outer loop has priority. */
function mark(node: Await, step: AwaitStep, roles: Roles, callee?: string): void {
  if (!roles.has(node)) roles.set(node, { step, ...(callee !== undefined && { callee }) });
}

function textOf({ start, end }: Node, source: string): string {
  return source.slice(start, end);
}

/** Null unless the expression is a call that may only read. For a function of another file, only the trace can make that certain. */
function queryOf(expression: Node, file: QueryFile): { name: string; isCertain: boolean } | null {
  const call = firstCall(expression);
  if (call === null || call.arguments.some(isFunction)) return null;
  const work = workOf(call, file, 0);
  return work === 'other' ? null : { name: calleeName(call.callee), isCertain: work !== 'unknown' };
}

/** `timer`: a stand-in for a read, which waits once and returns a value from its arguments. */
type Work = 'read' | 'timer' | 'unknown' | 'other';
const works = new WeakMap<Node, Work>();

function workOf(call: CallNode, file: QueryFile, depth: number): Work {
  const name = calleeName(call.callee);
  if (changingText.test(textOf(call, file.source)) || name.startsWith('Promise.')) return 'other';
  if (startsWithWord(name, 'changingVerb') || hasWord(lastName(name), 'ordered')) return 'other';
  if (hasWord(name, 'reading') || (/^[a-z]+[A-Z][a-z]+$/.test(name) && endsWithWord(name, 'lookup'))) return 'read';
  const [own, namesake] = (file.bindings.values.get(lastName(name)) ?? []).filter(isFunction);
  if (own === undefined) return 'unknown';
  return namesake !== undefined || depth === maxWrapperDepth ? 'other' : entryOf(works, own, () => workIn(own, file, depth + 1));
}

/** Any call that is not understood may print or change something. A timer beside a read is there on purpose. */
function workIn({ body, params }: FunctionNode, file: QueryFile, depth: number): Work {
  if (!body) return 'other';
  const nodes = [body];
  for (const node of nodes) forEachChild(node, (child) => nodes.push(child));
  const inner = new Set(nodes.filter(isFunction).flatMap((node) => node.params.flatMap(boundNames)));
  const locals = inner.union(new Set(nodes.flatMap((node) => (is(node, 'VariableDeclarator') ? boundNames(node.id) : []))));
  const { changed, read, awaits } = sideEffectsOf(body);
  if (!changed.isSubsetOf(locals) || awaits.some(({ argument }) => !is(unwrap(argument), 'CallExpression', 'NewExpression')))
    return 'other';
  const found = nodes.flatMap((node): Work | [] => {
    if (!is(node, 'CallExpression', 'NewExpression')) return [];
    const name = calleeName(node.callee);
    read.delete(name.split('.')[0]!);
    if (inner.has(name) || neutralCalls.test(name) || bodyReaders.test(name)) return [];
    return namesPause(name) || isPromisedTimer(name, file.bindings) ? 'timer' : workOf(node, file, depth);
  });
  if (found.join() === 'timer') return read.difference(locals).isSubsetOf(new Set(params.flatMap(boundNames))) ? 'timer' : 'other';
  return found.length > 0 && found.every((work) => work === 'read') ? 'read' : 'other';
}

/** `await response.json()`, which completes the query before it. */
function readsBody({ argument }: NodeOf<'AwaitExpression'>): boolean {
  const call = firstCall(argument);
  return call !== null && bodyReaders.test(calleeName(call.callee));
}

/** `fetch(url)` for `fetch(url).then(parse)`. */
function firstCall(expression: Node): CallNode | null {
  const call = unwrap(expression);
  if (!is(call, 'CallExpression')) return null;
  const { callee } = call;
  return is(callee, 'MemberExpression') && /^(?:then|catch)$/.test(calleeName(callee)) ? firstCall(callee.object) : call;
}
