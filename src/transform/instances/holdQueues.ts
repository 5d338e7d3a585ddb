// Probes by which a simulation arranges a queue just before the program reads it.
//
//   while (              inbox.length ) handle(              inbox.shift() )       peer.inbox.push(  message )
//          c(q(()=>[…],1),            )        c(q(()=>[…],0),             )                       u(        )

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { readTraits } from '../../model/source/holdProbes.ts';
import { callTraits } from '../../model/source/instanceProbes.ts';
import { boundNames } from '../declarations.ts';
import { calleeName, lastSegment } from '../names.ts';
import { operandOf } from '../operands.ts';
import { canWrap, isArgument, outermost } from '../probePlaces.ts';
import { lastNameOfNode, receiverOf } from '../sharedState/flows.ts';
import { type CallNode, is, type Node, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree } from '../treeIndex.ts';
import { type Walk, wrapExpression } from '../walk.ts';
import { rootOf } from './functionTraits.ts';
import { useOf } from './useOf.ts';

type CallPath = IndexedPath<CallNode>;

const methodOf = ({ node }: CallPath): string | undefined => receiverOf(node.callee) && lastSegment(node.callee)?.name;
const queueOf = ({ node }: CallPath): Node => unwrap(receiverOf(node.callee)!);
const textOf = ({ start, end }: Node, { source }: Walk): string => source.slice(start, end);
const keyOf = (queue: Node, walk: Walk): string => lastNameOfNode(queue) || textOf(queue, walk);

export function addQueueProbes(walk: Walk): void {
  const calls = walk.tree.all('CallExpression', 'OptionalCallExpression').filter(walk.mayProbe);
  const inspected = findInspected(walk);
  for (const own of Map.groupBy(calls, ({ owner }) => owner).values()) {
    if (!own.some(mayWake)) for (const call of own) probePush(call, walk);
    const takes = own.filter(isTake);
    // Two queues that one function reads may belong together, entry by entry.
    const [key, other] = new Set(takes.map((take) => keyOf(queueOf(take), walk)));
    if (key === undefined || other !== undefined || inspected.has(key) || takes.some((take) => putsBack(take, walk))) continue;
    for (const take of takes) probeTake(take, walk);
  }
}

/** `shift()` or `splice(0)`. */
function isTake(call: CallPath): boolean {
  const [first, second] = call.node.arguments;
  if (first === undefined) return methodOf(call) === 'shift';
  return methodOf(call) === 'splice' && is(first, 'NumericLiteral') && first.value === 0 && second === undefined;
}

/** The arrays that the file sorts, searches or looks into. Its code may rely on the position of an entry. */
function findInspected(walk: Walk): ReadonlySet<string> {
  const inspecting = walk.tree.all('MemberExpression', 'OptionalMemberExpression').filter(({ node, parent }) => {
    if (/^(?:length|push)$/.test(lastNameOfNode(node))) return false;
    return !is(parent!.node, 'CallExpression', 'OptionalCallExpression') || !isTake(parent as CallPath);
  });
  const passed = walk.tree.all('Identifier', 'MemberExpression').filter(isArgument);
  const unpacked = walk.tree.all('VariableDeclarator').flatMap(({ node }) => (is(node.id, 'ArrayPattern') && node.init) || []);
  const arrays = [...inspecting.map(({ node }) => node.object), ...passed.map(({ node }) => node), ...unpacked];
  return new Set(arrays.map((each) => keyOf(unwrap(each), walk)));
}

/** A simulator can put an entry back until it is due. */
function putsBack(take: CallPath, walk: Walk): boolean {
  return besides(take, walk.tree.all('CallExpression')).some(
    (call) =>
      methodOf(call) === 'push' && isBoundBy(take, call.node.arguments[0]) && keyOf(queueOf(call), walk) === keyOf(queueOf(take), walk),
  );
}

function isBoundBy(take: CallPath, node: Node | undefined): boolean {
  return is(node, 'Identifier') && namesOf(take).includes(node.name);
}

function namesOf(take: CallPath): readonly string[] {
  const { node } = outermost(take).parent!;
  if (is(node, 'ForOfStatement') && is(node.left, 'VariableDeclaration')) return boundNames(node.left.declarations[0]!.id);
  return is(node, 'VariableDeclarator') ? boundNames(node.id) : is(node, 'AssignmentExpression') ? boundNames(node.left) : [];
}

/** Those of the same function. */
function besides<P extends IndexedPath>({ owner }: IndexedPath, all: readonly P[]): readonly P[] {
  return (owner === undefined ? all : inSubtree(all, owner)).filter((each) => each.owner === owner);
}

function probeTake(take: CallPath, walk: Walk): void {
  const operand = operandOf(queueOf(take), take);
  if (operand === undefined) return;
  const { allowsEmpty, takesAll, storesField } = readTraits;
  const stores = besides(take, walk.tree.all('AssignmentExpression')).some(({ node }) => isBoundBy(take, rootOf(node.right)))
    ? storesField
    : 0;
  const traits = methodOf(take) === 'splice' ? allowsEmpty | takesAll : isTested(take, walk) ? allowsEmpty : 0;
  if (!probeRead(take, operand, traits | stores, walk)) return;
  for (const length of besides(take, walk.tree.all('MemberExpression')))
    if (textOf(length.node, walk) === `${textOf(queueOf(take), walk)}.length` && guards(length, take))
      probeRead(length, operand, allowsEmpty | stores, walk);
}

/** Whether the length is tested each time before an entry is taken. */
function guards(length: IndexedPath, take: IndexedPath): boolean {
  for (let at = take.parent!; at.order > length.order; at = at.parent!) if (/^(?:For|While|DoWhile)/.test(at.type)) return false;
  return length.order < take.order && isCondition(length);
}

/** The operand is in a closure, because its variables may not be initialized. Returns false if the probe has no place. */
function probeRead(path: IndexedPath, operand: string, traits: number, walk: Walk): boolean {
  const [text, sites] = [`${G}.n.q(\0,()=>${operand},${traits})`, [walk.edits.site('call', '', path.node)]];
  let at = path;
  while (at !== path.owner && !/(?:Statement|Declaration)$/.test(at.type)) at = at.parent!;
  const runsOnce =
    /^(?:Expression|ForOf)Statement$/.test(at.type) || (at.type === 'VariableDeclaration' && at.parent!.type === 'BlockStatement');
  if (canWrap(path)) wrapExpression(path.node, `${G}.n.c(${text},`, sites, walk);
  else if (runsOnce) walk.statements.add('before', at, { text: `${text};`, sites });
  else return false;
  return true;
}

/** Whether the program asks at once if it has got an entry. */
function isTested(take: CallPath, walk: Walk): boolean {
  const outer = outermost(take).parent!;
  if (outer.type !== 'VariableDeclarator') return isCondition(outer.type === 'AssignmentExpression' ? outer : take);
  const next = outer.parent!.nextSibling;
  const first = next?.type === 'IfStatement' ? inSubtree(walk.tree.all('Identifier'), next)[0] : undefined;
  return first !== undefined && is(outer.firstChild!.node, 'Identifier') && namesOf(take)[0] === first.node.name && isCondition(first);
}

/** Whether a branch or a loop depends on whether the value is zero or absent. */
function isCondition(path: IndexedPath): boolean {
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'UnaryExpression', 'LogicalExpression')) return isCondition(parent!);
  if (!is(outer, 'BinaryExpression')) return (outer as { readonly test?: unknown }).test === node;
  const { right } = outer;
  const isNothing = is(right, 'NumericLiteral') ? right.value === 0 : is(right, 'NullLiteral') || lastNameOfNode(right) === 'undefined';
  return isNothing && isCondition(parent!);
}

/** A call that is made for its effect can tell the reader of a queue that there is an entry. */
function mayWake(call: CallPath): boolean {
  const isForEffect = useOf(call) !== 0 || /^(?:Assignment|Await)Expression$/.test(outermost(call).parent!.type);
  return isForEffect && methodOf(call) !== 'push' && !calleeName(call.node.callee).startsWith('console.');
}

function probePush(call: CallPath, walk: Walk): void {
  const [entry] = call.node.arguments;
  if (methodOf(call) === 'push' && entry && entry.type !== 'SpreadElement' && useOf(call) & (callTraits.isDropped | callTraits.isReturned))
    wrapExpression(entry, `${G}.n.u(\0,`, [walk.edits.site('call', '', entry)], walk);
}
