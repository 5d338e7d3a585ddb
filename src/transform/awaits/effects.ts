// Summarizes what a piece of code reads, changes and awaits, by the names of variables.

import { forEachChild } from '../children.ts';
import { boundNames } from '../declarations.ts';
import { isAwaitUsing } from '../resources.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

export interface Effects {
  readonly read: Set<string>;
  readonly declared: Set<string>;
  /** Assigned, or changed in place as by `list.push(item)`. This alone is not a read. */
  readonly changed: Set<string>;
  readonly awaits: NodeOf<'AwaitExpression'>[];
  /** The types of all nodes. */
  readonly types: Set<string>;
  /** Whether the result of an await is not used. It is then a command, whose order matters. */
  hasCommand: boolean;
}

/** Of nested functions, only reads and changes count. O(nodes). */
export function sideEffectsOf(code: Node): Effects {
  const effects: Effects = { read: new Set(), declared: new Set(), changed: new Set(), awaits: [], types: new Set(), hasCommand: false };
  const targets = new Set<Node>();
  const visit = (node: Node, isNested: boolean): void => {
    if (!isNested) noteOwn(node, effects);
    const target = targetOf(node);
    if (target !== null) targets.add(variableOf(target));
    const names = namesOf(node);
    for (const name of names) (targets.has(node) ? effects.changed : effects.read).add(name);
    if (is(node, 'MemberExpression', 'OptionalMemberExpression') && !node.computed) visit(node.object, isNested);
    else if (is(node, 'ObjectProperty') && !node.computed) visit(node.value, isNested);
    else forEachChild(node, (child) => visit(child, isNested || isFunction(node)));
  };
  visit(code, false);
  return effects;
}

function noteOwn(node: Node, effects: Effects): void {
  effects.types.add(node.type);
  if (is(node, 'AwaitExpression')) effects.awaits.push(node);
  if (is(node, 'VariableDeclarator')) for (const name of boundNames(node.id)) effects.declared.add(name);
  if (is(node, 'ExpressionStatement') && is(unwrap(node.expression), 'AwaitExpression')) effects.hasCommand = true;
  if ((is(node, 'ForOfStatement') && node.await) || isAwaitUsing(node)) effects.hasCommand = true;
}

function targetOf(node: Node): Node | null {
  if (is(node, 'AssignmentExpression')) return node.left;
  if (is(node, 'UpdateExpression')) return node.argument;
  const callee = is(node, 'ExpressionStatement') && is(node.expression, 'CallExpression') ? node.expression.callee : null;
  return is(callee, 'MemberExpression') ? callee.object : null;
}

/** `a` for `a.b[c]`. */
function variableOf(target: Node): Node {
  let node = unwrap(target);
  while (is(node, 'MemberExpression')) node = unwrap(node.object);
  return node;
}

function namesOf(node: Node): readonly string[] {
  if (is(node, 'ThisExpression')) return ['this'];
  return is(node, 'Identifier', 'ObjectPattern', 'ArrayPattern') ? boundNames(node) : [];
}
