// Probes the constants that flow into a field of `--node-state`, so that `Role.Leader` is shown by its name and not as 2.

import { isRoleName } from '../../model/source/factProbes.ts';
import { escapeNonAscii } from '../editList.ts';
import { planProbe } from '../locks/lockProbes.ts';
import { lastSegment, nameOfNode } from '../names.ts';
import { canWrap } from '../probePlaces.ts';
import { is } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { inlinedMember } from './spelledValues.ts';
import { keyOf, readRoot, targetOf, type Write } from './writes.ts';

/** `writes`: those of the field. A field that is counted up has no names, although it may start at a constant. */
export function planConstantProbes(field: string, position: number, writes: readonly Write[], walk: Walk): void {
  if (writes.some(({ node, value }) => is(node, 'UpdateExpression') || is(value, 'BinaryExpression'))) return;
  const inLiterals = walk.tree
    .all('ObjectProperty')
    .filter(({ node, parent }) => parent!.type === 'ObjectExpression' && !node.computed && !node.shorthand && keyOf(node.key) === field)
    .filter((path) => walk.mayProbe(path) && canWrap(path))
    .map((path) => childOf(path, path.node.value));
  const assigned = writes.flatMap((write) => (write.value ? [childOf(write.path, write.value), ...argumentsFor(write, walk)] : []));
  for (const path of new Set([...assigned, ...inLiterals].flatMap(branchesOf))) {
    const { node } = path;
    const operands = walk.mayProbe(path) ? operandsOf(path, field, walk) : undefined;
    if (operands) planProbe(node, 'stateConstant', walk.edits.site('call', field, node), escapeNonAscii(`${position},${operands}`), walk);
  }
}

/** For `become(role) { this.role = role }`, what the calls of `become` in this file pass. */
export function argumentsFor({ path, value }: Write, { tree, source }: Walk): readonly IndexedPath[] {
  const { owner } = path;
  const at = owner?.node.params.findIndex((each) => is(each, 'Identifier') && is(value, 'Identifier') && each.name === value.name) ?? -1;
  if (at < 0) return [];
  const name = nameOfNode(owner!.node, owner!.parent!.node, source).split('.').at(-1);
  const calls = tree.all('CallExpression').filter(({ node }) => lastSegment(node.callee)?.name === name && at < node.arguments.length);
  return calls.map((call) => childOf(call, call.node.arguments[at]!));
}

function branchesOf(wrapped: IndexedPath): readonly IndexedPath[] {
  const path = innermost(wrapped);
  return is(path.node, 'ConditionalExpression', 'LogicalExpression') ? childrenOf(path).slice(1).flatMap(branchesOf) : [path];
}

/** The last three of `ConstantOperands`; undefined if it is no constant. */
function operandsOf(at: IndexedPath, field: string, walk: Walk): string | undefined {
  const { node } = at;
  const target = targetOf(node);
  const inlined = is(node, 'NumericLiteral') ? inlinedMember.exec(walk.source.slice(node.end, node.end + 100))?.[1] : undefined;
  const path = target ? [target.root, ...target.keys] : [inlined ?? ''];
  const [name, group = ''] = path.toReversed();
  const isEnum = group.toLowerCase().includes(field.toLowerCase()) || (isRoleName(field) && isRoleName(group));
  if (!/^[A-Z]/.test(name!) && !(isEnum && /^[A-Z]/.test(group))) return undefined;
  const root = group === '' ? undefined : readRoot(path[0]!, at, walk);
  const members = root ? [root, ...path.slice(1, -1).map((key) => `["${key}"]`)] : [];
  return `"${name}",[${members.join()}],${isEnum}`;
}
