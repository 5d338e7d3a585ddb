// Finds awaits that need nothing from those before them: in the iterations of a loop, and in consecutive statements.

import { entryOf } from '../../model/entryOf.ts';
import type { AwaitStep } from '../../model/facts/sites.ts';
import { lastName } from '../../model/facts/sites.ts';
import { hasWord, startsWithWord } from '../../model/words.ts';
import type { Bindings } from '../bindings.ts';
import { bindingsOf } from '../bindings.ts';
import { calleeName } from '../names.ts';
import type { FunctionNode } from '../syntax.ts';
import { type CallNode, type FunctionParts, forEachChild, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type Effects, effectsOf } from './effects.ts';
import { onlyExpression } from './pauses.ts';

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

const maxWrapperDepth = 3;
const maxNamesakes = 4;

interface QueryFile {
  readonly source: string;
  readonly bindings: Bindings;
}

interface Query {
  /** Of the called function. */
  readonly name: string;
  /** Otherwise, the trace must show what the call did. */
  readonly isCertain: boolean;
}

/** O(code that contains an await × its depth). */
export function findIndependentAwaits(program: Node, source: string): ReadonlyMap<Node, AwaitRole> {
  const roles: Roles = new Map();
  const file = { source, bindings: bindingsOf(program) };
  const visit = (node: Node, outerLoop: Node | null): void => {
    if (!textOf(node, source).includes('await')) return;
    if (is(node, 'BlockStatement', 'Program')) markStatements(node.body, file, roles);
    if (is(node, 'ForOfStatement', 'ForStatement')) markLoop(node, outerLoop, file, roles);
    const loop = /^(?:For|While|DoWhile)Statement$/.test(node.type) ? node : outerLoop;
    forEachChild(node, (child) => visit(child, isFunction(node) ? null : loop));
  };
  visit(program, null);
  return roles;
}

/** `outerLoop`: one whose iterations may depend on each other. Only another await in it shows where they end. */
function markLoop(loop: NodeOf<'ForOfStatement' | 'ForStatement'>, outerLoop: Node | null, file: QueryFile, roles: Roles): void {
  const { source } = file;
  const body = effectsOf(loop.body);
  const awaits = body.awaits.sort((a, b) => a.end - b.end);
  const first = awaits[0] === undefined || roles.has(awaits[0]) ? null : queryOf(awaits[0].argument, file);
  if (first === null || observers.test(textOf(loop, source)) || !hasIndependentIterations(loop, body)) return;
  if (outerLoop !== null && countAwaits(outerLoop) === awaits.length) return;
  const queries = awaits.map((each) => (readsBody(each) ? { name: '', isCertain: true } : queryOf(each.argument, file)));
  if (queries.includes(null)) return;
  for (const [at, node] of awaits.entries()) mark(node, at === 0 ? 'loop step' : 'rest of step', at === 0 ? first : queries[at]!, roles);
}

const awaitCounts = new WeakMap<Node, number>();

function countAwaits(loop: Node): number {
  return entryOf(awaitCounts, loop, () => effectsOf(loop).awaits.length);
}

function hasIndependentIterations(loop: NodeOf<'ForOfStatement' | 'ForStatement'>, body: Effects): boolean {
  const [variable, range] = is(loop, 'ForOfStatement') ? [loop.left, loop.right] : [loop.init, loop.test];
  if (!variable || !range || (is(loop, 'ForOfStatement') ? loop.await : !is(loop.update, 'UpdateExpression'))) return false;
  const exits = ['BreakStatement', 'ReturnStatement', 'YieldExpression', 'WhileStatement', 'DoWhileStatement', 'ForStatement'];
  if (body.hasCommand || exits.some((type) => body.types.has(type))) return false;
  const local = effectsOf(variable).declared.union(body.declared);
  const carried = body.changed.difference(local);
  return carried.isDisjointFrom(body.read.union(effectsOf(range).read)) && !effectsOf(body.awaits[0]!).read.isDisjointFrom(local);
}

function markStatements(statements: readonly Node[], file: QueryFile, roles: Roles): void {
  const { source } = file;
  /** The variables with results of the current series, and the text of its calls. */
  const results = new Set<string>();
  const calls = new Set<string>();
  for (const statement of statements) {
    const effects = plainEffects(statement, source);
    if (effects === null) calls.clear();
    for (const node of effects?.awaits.sort((a, b) => a.end - b.end) ?? []) {
      if (readsBody(node) && calls.size > 0) {
        mark(node, 'rest of step', { name: '', isCertain: true }, roles);
        continue;
      }
      const query = queryOf(node.argument, file);
      const needs = effectsOf(node.argument);
      if (query === null || calls.has(textOf(node, source)) || needs.awaits.length > 0 || !needs.read.isDisjointFrom(results))
        calls.clear();
      if (calls.size === 0) results.clear();
      if (query === null) continue;
      mark(node, calls.size === 0 ? 'first step' : 'next step', query, roles);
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
  if (!isPlain || observers.test(text)) return null;
  const effects = effectsOf(statement);
  if (effects.awaits.length > maxAwaitsPerStatement) return null;
  return effects.types.has('ConditionalExpression') || effects.types.has('LogicalExpression') ? null : effects;
}

/** The role in an outer loop has priority. */
function mark(node: Await, step: Exclude<AwaitStep, `possible ${string}`>, { name, isCertain }: Query, roles: Roles): void {
  if (!roles.has(node)) roles.set(node, { step: isCertain ? step : `possible ${step}`, ...(step !== 'rest of step' && { callee: name }) });
}

function textOf({ start, end }: Node, source: string): string {
  return source.slice(start, end);
}

/**
 * Decides whether an awaited call may only read data, so that it may run at the same time as others. Null unless the expression is a call
 * of which nothing suggests that it changes something.
 */
function queryOf(expression: Node, file: QueryFile, depth = 0): Query | null {
  const call = firstCall(expression);
  if (call === null || call.arguments.some(isFunction) || changingText.test(file.source.slice(call.start, call.end))) return null;
  const name = calleeName(call.callee);
  if (startsWithWord(name, 'changingVerb') || hasWord(lastName(name), 'ordered') || name.startsWith('Promise.')) return null;
  if (hasWord(name, 'reading') || /^[a-z]+(?:Of|For)$/.test(name)) return { name, isCertain: true };
  const functions = (file.bindings.values.get(lastName(name)) ?? []).filter(isFunction);
  if (functions.length > maxNamesakes || functions.some(changesOuterState)) return null;
  // `(id) => db.get(id)`
  const wraps = ({ body }: FunctionParts): boolean => !!body && queryOf(resultOf(body), file, depth + 1)?.isCertain === true;
  return { name, isCertain: depth < maxWrapperDepth && functions.length > 0 && functions.every(wraps) };
}

function resultOf(body: Node): Node {
  const result = onlyExpression(body);
  return is(result, 'AwaitExpression') ? result.argument : result;
}

const verdicts = new WeakMap<Node, boolean>();

function changesOuterState(node: FunctionNode): boolean {
  if (!verdicts.has(node)) {
    const { changed, declared } = effectsOf(node.body ?? node);
    const isOuter = (name: string): boolean => !declared.has(name) && name !== 'console';
    verdicts.set(node, [...changed].some(isOuter));
  }
  return verdicts.get(node)!;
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
