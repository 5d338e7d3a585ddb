// Finds the objects that a program replaces as a whole, and the field by which it tells their forms apart.

import { entryOf } from '../../model/entryOf.ts';
import { lastSegment } from '../names.ts';
import { keyOf } from '../state/writes.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import type { TreeIndex } from '../treeIndex.ts';

/** Names such as `state.type`, for the fields that are compared with several constants. `changed`: what `--node-state` would follow. */
export function findTaggedStates(trees: readonly TreeIndex[], changed: ReadonlySet<string>): readonly string[] {
  const constants = new Map<string, Set<string>>();
  for (const [field, value] of trees.flatMap(comparisonsIn)) {
    const constant = is(value, 'StringLiteral') ? value.value : /^[A-Z].*/.exec(pathOf(value) || (lastSegment(value)?.name ?? ''))?.[0];
    if (constant !== undefined) entryOf(constants, pathOf(field), () => new Set()).add(constant);
  }
  const assigned = new Set(trees.flatMap(literalFieldsIn));
  return [...constants].flatMap(([name, { size }]) => (size > 1 && (assigned.has(name) || changed.has(name.split('.')[0]!)) ? name : []));
}

function comparisonsIn(tree: TreeIndex): readonly (readonly [field: Node, value: Node])[] {
  return [
    ...tree.all('BinaryExpression').flatMap(({ node }) => (/^[!=]=/.test(node.operator) ? [[node.left, node.right] as const] : [])),
    ...tree
      .all('SwitchStatement')
      .flatMap(({ node }) => node.cases.flatMap(({ test }) => (test ? [[node.discriminant, test] as const] : []))),
  ];
}

/** `job.step` for `node.job = { step }`. */
function literalFieldsIn(tree: TreeIndex): readonly string[] {
  return tree.all('AssignmentExpression').flatMap(({ node: { left, right } }) => {
    const value = unwrap(right);
    if (!is(left, 'MemberExpression') || left.computed || !is(value, 'ObjectExpression')) return [];
    return value.properties.flatMap((each) => (is(each, 'ObjectProperty') ? `${keyOf(left.property)}.${keyOf(each.key)}` : []));
  });
}

/** `b.c` for `a.b.c`; empty for what is no field. */
function pathOf(node: Node): string {
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || node.computed) return '';
  return `${lastSegment(node.object)?.name ?? ''}.${keyOf(node.property)}`;
}
