// Plans probes that only say that a write has run, where its value can have no record. A reader then knows that it does not know.

import { changingMethods } from '../../model/facts/spots.ts';
import { replacesExports } from '../exportForms.ts';
import { methodName } from '../names.ts';
import { canWrap, takesName } from '../probePlaces.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { literalKey } from './describe.ts';
import type { Anchor } from './planner.ts';
import { type Context, type Draft, joined, type LateText, probe } from './region.ts';
import { targetsIn, variableAt } from './variables.ts';

/** Does nothing unless the node is a write. `anchor`: if V8 can quote it. */
export function planBlindWrite(path: IndexedPath, context: Context, anchor?: Anchor): void {
  const { node } = path;
  // No read mistakes a new function for an earlier value.
  if (is(node, 'AssignmentExpression') && (takesName(node.right) || replacesExports(node))) return;
  const probes = probesOf(path, context);
  if (probes.length === 0) return;
  const value = is(node, 'AssignmentExpression') && !node.left.type.endsWith('Pattern') ? node.right : undefined;
  const close = (): string => `,${joined(probes)})`;
  if (value !== undefined || (anchor === undefined && canWrap(path)))
    context.region.surround(value ?? node, () => `${probe('k')}(\0,`, close);
  else anchor?.probes.push(...probes);
}

function probesOf(path: IndexedPath, context: Context): readonly LateText[] {
  const { node } = path;
  if (is(node, 'AssignmentExpression')) return blindProbes(node.left, path, context);
  if (is(node, 'UpdateExpression') || (is(node, 'UnaryExpression') && node.operator === 'delete'))
    return blindProbes(node.argument, path, context);
  const method = is(node, 'CallExpression') ? changingMethods.find((each) => each === methodName(node.callee)) : undefined;
  return method === undefined ? [] : [missed(context.region.add('call', node, { method }))];
}

/** For each target of a pattern, or for a single one. */
export function blindProbes(pattern: Node, at: IndexedPath, context: Context): readonly LateText[] {
  return targetsIn(pattern).flatMap(([wrapped]) => {
    const target = unwrap(wrapped);
    if (is(target, 'Identifier')) return [missed(context.region.add('setVariable', target, variableAt(target.name, at, context).facts))];
    if (!is(target, 'MemberExpression', 'OptionalMemberExpression')) return [];
    return [
      missed(
        context.region.add(at.type === 'UnaryExpression' ? 'deleteField' : 'setField', target, {
          key: literalKey(target.property, target.computed) ?? '',
        }),
      ),
    ];
  });
}

export function missed({ index }: Draft): LateText {
  return () => `${probe('m')}(\0,${index})`;
}
