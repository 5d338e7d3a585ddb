// Tells a loop that counts toward its end from one that runs for as long as it gets work.
//
//     for (const name of names) await take();               counted: it ends with its collection
//     while (got.length < 3) got.push(await take());        counted: each round changes what its test compares
//     while (isOpen) await take();                          not counted: only other code can end it

import { forEachChild } from './children.ts';
import { lastSegment } from './names.ts';
import { closest, exitOf, isLoop, type Path } from './paths.ts';
import { is, isFunction, type Node, unwrap } from './syntax.ts';
import type { Walk } from './walk.ts';

const comparison = /^(?:[<>]=?|[!=]==?)$/;
/** By loop or function. Each `await` within it asks again. */
const verdicts = new WeakMap<Node, boolean>();

/** Whether its function has loops around it, and all of them are counted. */
export function isInCountedLoop(node: Node, walk: Walk): boolean {
  let hasLoop = false;
  for (let at = walk.tree.pathOf(node); at !== undefined && !isFunction(at.node); at = at.parent) {
    if (!isLoop(at.node)) continue;
    if (!verdicts.has(at.node)) verdicts.set(at.node, isCounted(at.node, walk));
    if (!verdicts.get(at.node)) return false;
    hasLoop = true;
  }
  return hasLoop;
}

/** Whether its function has any loop around it. */
export function isInLoop(path: Path | undefined): boolean {
  const around = closest(path, (each) => isFunction(each) || isLoop(each));
  return around !== undefined && isLoop(around.node);
}

/** Whether its function has a loop such as `while (true)` around it. */
export function isInEndlessLoop(path: Path | undefined): boolean {
  const around = closest(path, (each) => isFunction(each) || isEndless(each));
  return around !== undefined && isEndless(around.node);
}

/** Whether this `await` is the first one of an endless loop without `break` or `return`, and its result is used. */
export function takesNextItem(path: Path | undefined, parent: Node): boolean {
  const loop = closest(path, (each) => isFunction(each) || isLoop(each))?.node;
  if (loop === undefined || !isEndless(loop) || is(parent, 'ExpressionStatement')) return false;
  const { end } = path!.node;
  return !hasExit(loop) && !contains(loop, (node) => is(node, 'AwaitExpression') && node.end < end);
}

function hasExit(loop: Node): boolean {
  return contains(loop, (node) => is(node, 'BreakStatement', 'ReturnStatement'));
}

/** It skips the bodies of inner functions. */
function contains(loop: Node, isWanted: (node: Node) => boolean): boolean {
  const nodes = [loop];
  for (const node of nodes) {
    if (isWanted(node)) return true;
    if (!isFunction(node)) forEachChild(node, (child) => nodes.push(child));
  }
  return false;
}

/**
 * Whether this `await` or `for await` may wait for the next round of a loop that ends its function. A loop with a condition or an exit
 * may be meant to finish, so a wait in it can be stuck.
 */
export function mayIdle(path: Path | undefined): boolean {
  let loop: Path | undefined;
  for (let at = path; at !== undefined && !isFunction(at.node); at = at.parent) {
    if (!isLoop(at.node)) continue;
    // The body of a `for await` has an item, so it counts as conditional too.
    const hasCondition = at !== path && !isEndless(at.node);
    if (hasCondition || hasExit(at.node)) return false;
    loop = at;
  }
  return loop !== undefined && endsFunction(loop) && !takesItemBefore(loop.node, path!.node);
}

function endsFunction({ node, parent }: Path): boolean {
  if (parent === undefined) return false;
  const around = parent.node;
  if (isFunction(around)) return true;
  if (is(around, 'BlockStatement')) return around.body.at(-1) === node && endsFunction(parent);
  if (is(around, 'TryStatement')) return !around.finalizer && endsFunction(parent);
  return is(around, 'LabeledStatement', 'IfStatement') && endsFunction(parent);
}

function takesItemBefore(node: Node, wait: Node): boolean {
  if (node.start >= wait.start || isFunction(node)) return false;
  if (is(node, 'ExpressionStatement') && is(node.expression, 'AwaitExpression')) return false;
  let takesItem = is(node, 'AwaitExpression');
  forEachChild(node, (child) => {
    takesItem ||= takesItemBefore(child, wait);
  });
  return takesItem;
}

/** Whether the function around this code mentions its own name in its body. */
export function isInRecursion(path: Path | undefined, { source }: Walk): boolean {
  const around = closest(path, isFunction);
  if (around === undefined || !isFunction(around.node)) return false;
  const { node } = around;
  if (!verdicts.has(node)) {
    const own = ownNameOf(around);
    const body = source.slice(node.body!.start, node.end);
    verdicts.set(node, own !== undefined && body.includes(own) && refersTo(node.body!, own));
  }
  return verdicts.get(node)!;
}

/** A member of another object than `this` does not count. */
function refersTo(body: Node, name: string): boolean {
  const nodes = [body];
  for (const node of nodes) {
    if (is(node, 'Identifier') && node.name === name) return true;
    if (is(node, 'MemberExpression') && !is(node.object, 'ThisExpression')) nodes.push(node.object);
    else forEachChild(node, (child) => nodes.push(child));
  }
  return false;
}

function ownNameOf({ node, parent }: Path): string | undefined {
  const holder = parent?.node;
  const candidates = [node, holder].flatMap((each) => ['id', 'key', 'left'].map((key): Node | undefined => each && Reflect.get(each, key)));
  const named = candidates.find((each) => each);
  if (is(named, 'PrivateName')) return named.id.name;
  return named && lastSegment(named)?.name.replace('#', '');
}

function isEndless(node: Node): boolean {
  if (!is(node, 'ForStatement', 'WhileStatement')) return false;
  return !node.test || is(node.test, 'BooleanLiteral', 'NumericLiteral');
}

export function isCounted(loop: Node, walk: Walk): boolean {
  if (is(loop, 'ForOfStatement')) return !loop.await && !callsGenerator(unwrap(loop.right), walk);
  if (!is(loop, 'ForStatement', 'WhileStatement', 'DoWhileStatement')) return true;
  const statements = is(loop.body, 'BlockStatement') ? loop.body.body : [loop.body];
  const tests = isEndless(loop) ? statements.flatMap(testOfExit) : [loop.test!];
  const inEachRound = [...tests, ...statements.filter((each) => is(each, 'ExpressionStatement', 'VariableDeclaration'))];
  if (is(loop, 'ForStatement') && loop.update) inEachRound.push(loop.update);
  const declared = statements.flatMap((each) => (is(each, 'VariableDeclaration') ? each.declarations : []));
  const counters = findCounters(inEachRound, walk);
  // What a round declares, such as its batch of jobs, says nothing about the next round.
  for (const { id } of declared) for (const size of sizesOf(id, walk)) counters.delete(size);
  return tests.flatMap(operandsOf).some((operand) => is(operand, 'UpdateExpression') || counters.has(textOf(operand, walk)));
}

/** A generator need not end. */
function callsGenerator(node: Node, { bindings }: Walk): boolean {
  if (!is(node, 'CallExpression')) return false;
  const values = bindings.values.get(lastSegment(node.callee)?.name ?? '') ?? [];
  return values.some((value) => isFunction(value) && value.generator);
}

function testOfExit(statement: Node): readonly Node[] {
  if (!is(statement, 'IfStatement')) return [];
  const exit = exitOf(statement.consequent)?.type;
  return exit === 'BreakStatement' || exit === 'ReturnStatement' ? [statement.test] : [];
}

function operandsOf(test: Node): readonly Node[] {
  const plain = unwrap(test);
  return is(plain, 'BinaryExpression') && comparison.test(plain.operator) ? [unwrap(plain.left), unwrap(plain.right)] : [plain];
}

/** As they are written: the numbers that this code raises or lowers, and the sizes of the objects whose methods it calls. */
function findCounters(code: readonly Node[], walk: Walk): Set<string> {
  const counters = new Set<string>();
  const nodes = [...code];
  for (const node of nodes) {
    if (is(node, 'UpdateExpression')) counters.add(textOf(node.argument, walk));
    if (is(node, 'AssignmentExpression') && (node.operator === '+=' || node.operator === '-=')) counters.add(textOf(node.left, walk));
    if (is(node, 'CallExpression') && is(node.callee, 'MemberExpression'))
      for (const size of sizesOf(node.callee.object, walk)) counters.add(size);
    if (!isFunction(node)) forEachChild(node, (child) => nodes.push(child));
  }
  return counters;
}

function sizesOf(collection: Node, walk: Walk): readonly string[] {
  return [`${textOf(collection, walk)}.length`, `${textOf(collection, walk)}.size`];
}

function textOf(node: Node, { source }: Walk): string {
  return is(node, 'Identifier') ? node.name : source.slice(node.start, node.end);
}
