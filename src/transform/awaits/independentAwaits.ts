// Finds awaits that need nothing from those before them: in the iterations of a loop, and in consecutive statements.

import type { AwaitStep } from '../../model/facts/sites.ts';
import { bindingsOf } from '../bindings.ts';
import { forEachChild, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { type Effects, effectsOf } from './effects.ts';
import { type Query, type QueryFile, queryOf, readsBody } from './queries.ts';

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
  if (!awaitCounts.has(loop)) awaitCounts.set(loop, effectsOf(loop).awaits.length);
  return awaitCounts.get(loop)!;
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
