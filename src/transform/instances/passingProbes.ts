// Probes that tell where values go, with `--instances`: into a call, out of a queue, or into a variable.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { anyName, callTraits } from '../../model/source/instanceProbes.ts';
import { isAuto } from '../../model/trace/survey.ts';
import { boundNames } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import { calleeName, lastSegment } from '../names.ts';
import { operandOf } from '../operands.ts';
import { canWrap, outermost } from '../probePlaces.ts';
import { scopeOf } from '../scopes.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { childrenOf, type IndexedPath } from '../treeIndex.ts';
import { type Walk, wrapExpression } from '../walk.ts';
import { isLiteral, isLocal, makesCopy, rootOf } from './functionTraits.ts';
import { addHoldProbes, holdTraitsOf } from './holdProbes.ts';
import { useOf } from './useOf.ts';

/** These globals deliver nothing. */
const withoutDelivery = /^(?:console|JSON|Math|Object|Array|Date|String|Number|structuredClone|require)$/;

export function addPassingProbes(chosen: readonly string[], walk: Walk): void {
  const { tree, mayProbe } = walk;
  addHoldProbes(walk);
  for (const path of tree.all('VariableDeclarator').filter(mayProbe)) probeVariable(path, walk);
  for (const path of tree.all('ForOfStatement').filter(mayProbe)) probeLoop(path, walk);
  for (const path of tree.all('CallExpression', 'OptionalCallExpression').filter(mayProbe)) probeCall(path, walk);
  for (const path of tree.all('ObjectProperty').filter(mayProbe)) probeConstant(path, walk);
  for (const path of tree.all('NewExpression').filter(mayProbe)) probeHolder(path, chosen, walk);
}

function isLeftAlone({ callee, arguments: [first] }: CallNode): boolean {
  const root = rootOf(callee);
  const passesModule = is(first, 'CallExpression') && calleeName(first.callee) === 'require';
  return passesModule || root.type === 'Import' || (is(root, 'Identifier') && withoutDelivery.test(root.name));
}

/**
 * `send(to, X)` → `send(a(site,traits,to), a(site,traits,X,"send"))`, and `ping()` → `c(a(site,traits,void 0,"ping"),ping())`.
 * The probes of `push` and `shift` also get their array.
 */
function probeCall(path: IndexedPath<CallNode>, walk: Walk): void {
  const { node } = path;
  if (node.callee.type === 'Super') return wrapExpression(node, `${G}.n.b(`, [], walk);
  if (isLeftAlone(node)) return;
  const method = lastSegment(node.callee)?.name;
  const site = walk.edits.site('call', calleeName(node.callee), node);
  const traits = useOf(path) | holdTraitsOf(path, walk) | traitsOfCallee(path, walk) | traitsOfMethod(method ?? '', path);
  const queue = operandOf(is(node.callee, 'MemberExpression') ? node.callee.object : undefined, path) ?? '[]';
  const [probe, target] = traits & callTraits.queues ? ['A', `${queue},`] : ['a', ''];
  const values = node.arguments.filter(({ type }) => type !== 'SpreadElement');
  const callee = escapeNonAscii(`,"${calleeOf(path, walk)}"`);
  for (const value of values) {
    const isLast = value === values.at(-1);
    if (!isLast && (isFunction(value) || value.type.endsWith('Literal'))) continue;
    const open = `${G}.n.${probe}(\0,${traits | traitsOfArgument(unwrap(value))},${target}`;
    wrapExpression(value, open, [site], walk, isLast ? callee : '');
  }
  for (const value of values) probeEntry(unwrap(value), site, walk);
  probeSpread(path, site, target && `${traits},${queue}`, walk);
  if (values.length > 0) return;
  const takes = method === 'shift' || method === 'pop';
  if (canWrap(path))
    wrapExpression(node, `${G}.n.${takes ? 't' : 'c'}(${G}.n.a(\0,${traits},void 0${callee}),${takes ? `${queue},` : ''}`, [site], walk);
  else if (takes) probeQueueEnd(path, method === 'pop', site, walk);
}

/** V8 quotes the operand of a spread in its errors, so a probe before the call reads it. `target`: the traits and the array of a `push`. */
function probeSpread(path: IndexedPath<CallNode>, site: number, target: string, walk: Walk): void {
  const spread = childrenOf(path).findLast(({ type }) => type === 'SpreadElement');
  const operand = spread && operandOf(spread.firstChild!.node, path, path.type === 'OptionalCallExpression');
  if (operand && canWrap(path)) wrapExpression(path.node, `${G}.n.c(${G}.n.S(\0,${operand},${target}),`, [site], walk);
}

/** In `deliver(queue[at].message)`, no variable has the entry of the queue. */
function probeEntry(argument: Node, site: number, walk: Walk): void {
  const entry = is(argument, 'MemberExpression') ? unwrap(argument.object) : undefined;
  if (is(entry, 'MemberExpression') && entry.computed) wrapExpression(entry, `${G}.n.i(\0,`, [site], walk);
}

function traitsOfMethod(method: string, path: IndexedPath<CallNode>): number {
  if (method === 'push' || method === 'unshift') return callTraits.queues;
  const returnsCopy = makesCopy(path.node) && useOf(path) !== callTraits.isDropped;
  return returnsCopy || /^(?:emit|setTimeout|setImmediate|nextTick|queueMicrotask)$/.test(method) ? callTraits.keepsNothing : 0;
}

/** Empty unless the call says which function it means. A parameter, a local variable or a field of `this` can hold any callback. */
function calleeOf(path: IndexedPath<CallNode>, walk: Walk): string {
  const callee = unwrap(path.node.callee);
  if (is(callee, 'Identifier')) return isLocal(callee.name, path) || isParameter(callee.name, path) ? '' : anyName;
  return is(callee, 'MemberExpression', 'OptionalMemberExpression') && isThis(callee.object, walk) ? '' : (lastSegment(callee)?.name ?? '');
}

function isParameter(name: string, path: IndexedPath): boolean {
  const scope = scopeOf(name, path)?.node;
  return scope !== undefined && isFunction(scope) && scope.params.some((parameter) => boundNames(parameter).includes(name));
}

function traitsOfCallee(path: IndexedPath<CallNode>, walk: Walk): number {
  const callee = unwrap(path.node.callee);
  if (!is(callee, 'MemberExpression', 'OptionalMemberExpression')) return 0;
  const receiver = unwrap(callee.object);
  const isField = is(receiver, 'MemberExpression') && isThis(receiver.object, walk);
  return isField || (is(receiver, 'Identifier') && isLocal(receiver.name, path)) ? callTraits.keeps : 0;
}

/** Also after `const self = this`. */
function isThis(node: Node, { bindings }: Walk): boolean {
  const values = is(node, 'Identifier') && !bindings.parameters.has(node.name) ? bindings.values.get(node.name) : [node];
  return values?.every(({ type }) => type === 'ThisExpression') === true;
}

function traitsOfArgument(value: Node): number {
  if (isLiteral(value) || (is(value, 'ArrayExpression') && !value.elements.some((each) => each?.type === 'SpreadElement')))
    return callTraits.isLiteral;
  return is(value, 'MemberExpression') && is(rootOf(value), 'ThisExpression') ? callTraits.readsThis : 0;
}

/** The statement of a declarator, unless it is the head of a loop or an export. */
function statementOf({ parent }: IndexedPath): IndexedPath | undefined {
  return parent?.parent?.type === 'BlockStatement' || parent?.parent?.type === 'SwitchCase' ? parent : undefined;
}

/** For `const [to, message] = queue.shift()`, a statement before it looks at the end of the array. */
function probeQueueEnd(path: IndexedPath<CallNode>, isLast: boolean, site: number, { statements }: Walk): void {
  const [{ callee }, declarator] = [path.node, outermost(path).parent!];
  const statement = declarator.type === 'VariableDeclarator' ? statementOf(declarator) : undefined;
  const queue = is(callee, 'MemberExpression') ? operandOf(callee.object, path) : undefined;
  if (statement && queue)
    statements.add('before', statement, statements.statement({ text: `${G}.n.p(\0,${queue},${isLast})`, sites: [site] }));
}

function probeVariable(path: IndexedPath<NodeOf<'VariableDeclarator'>>, walk: Walk): void {
  const { id, init } = path.node;
  if (!init) return;
  const value = unwrap(init);
  const isRead = (is(value, 'MemberExpression') && value.computed) || (is(value, 'CallExpression') && !isLeftAlone(value));
  const statement = statementOf(path);
  if (is(id, 'Identifier') && isLiteral(value)) wrapExpression(init, `${G}.n.m(\0,`, [walk.edits.site('call', '', init)], walk);
  else if (isRead && statement) walk.statements.add('after', statement, sightings(id, walk));
}

function probeLoop(path: IndexedPath<NodeOf<'ForOfStatement'>>, walk: Walk): void {
  const { left, right, body } = path.node;
  if (!is(left, 'VariableDeclaration')) return;
  const [{ id }, list] = [left.declarations[0]!, unwrap(right)];
  const isPattern = !is(id, 'Identifier');
  // In `queues[time] ?? []`, only the left side has entries.
  const operand = operandOf(is(list, 'LogicalExpression') && list.operator !== '&&' ? list.left : list, path) ?? '[]';
  const pass = sightings(id, walk, isPattern ? `${operand},true` : operand);
  const end = { text: `${G}.n.v(\0,[]);`, sites: pass.sites };
  // A jump can skip the probe after the loop.
  walk.statements.add('before', path, end);
  walk.statements.add('before', { node: body, parent: path }, pass);
  walk.statements.add('after', path, end);
}

function sightings(pattern: Node, { edits }: Walk, list: string = ''): { readonly text: string; readonly sites: readonly number[] } {
  return { text: `${G}.n.v(\0,[${escapeNonAscii(boundNames(pattern).join())}],${list});`, sites: [edits.site('call', '', pattern)] };
}

/** `{ type: Kind.Vote }` tells the name of a number. */
function probeConstant({ node: { key, value, computed, shorthand }, parent }: IndexedPath<NodeOf<'ObjectProperty'>>, walk: Walk): void {
  const [root, name] = [rootOf(value), lastSegment(value)?.name];
  if (computed || shorthand || parent!.type !== 'ObjectExpression' || !is(key, 'Identifier') || !is(root, 'Identifier')) return;
  if (name !== undefined && /^[A-Z]/.test(name) && canWrap(parent!))
    wrapExpression(value, escapeNonAscii(`${G}.n.k(\0,"${key.name}","${name}",`), [walk.edits.site('call', '', value)], walk);
}

/** `new Peer()` tells which class a chosen variable holds. A survey asks for each variable. */
function probeHolder(path: IndexedPath<NodeOf<'NewExpression'>>, chosen: readonly string[], walk: Walk): void {
  const name = lastSegment(path.node.callee)?.name ?? '';
  const operand = (chosen.includes(name) || isAuto(chosen)) && canWrap(path) && operandOf(path.node.callee, path);
  if (operand)
    wrapExpression(
      path.node,
      `${G}.n.c(${G}.n.N(\0,"${escapeNonAscii(name)}",${operand}),`,
      [walk.edits.site('call', '', path.node)],
      walk,
    );
}
