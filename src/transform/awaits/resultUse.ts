// How the code around an expression uses its result.

import { calleeName } from '../names.ts';
import { is, type Node, type NodeOf, unwrap } from '../syntax.ts';

/** `value`: in a way that makes no sense for a promise. `passed`: in any other way. */
export type ResultUse = 'dropped' | 'value' | 'passed';

const serializers = /(?:^|\.)(?:json|stringify|parse)$|\.(?:send|end|write)$/;
const promiseMembers = /^(?:then|catch|finally|constructor)$/;
const arithmetic = /^(?:[-+*/%<>]=?)$/;

/** Whether the use of a child can depend on the use of this node. */
export function inheritsUse(parent: Node): boolean {
  return is(parent, 'ConditionalExpression', 'LogicalExpression', 'ObjectExpression', 'ObjectProperty') || unwrap(parent) !== parent;
}

/** `use`: that of `parent`. */
export function useOfChild(child: Node, parent: Node, use: ResultUse): ResultUse {
  if (is(parent, 'ExpressionStatement')) return 'dropped';
  if (unwrap(parent) !== parent) return use;
  if (is(parent, 'ConditionalExpression')) return child === parent.test ? 'value' : use;
  if (is(parent, 'LogicalExpression')) return child === parent.right || use === 'value' ? use : 'passed';
  if (parent.type === 'ObjectExpression' || is(parent, 'ObjectProperty')) return use === 'value' ? use : 'passed';
  return needsValue(child, parent) ? 'value' : 'passed';
}

function needsValue(child: Node, parent: Node): boolean {
  if (is(parent, 'IfStatement', 'WhileStatement', 'ForStatement')) return child === parent.test;
  if (is(parent, 'UnaryExpression')) return parent.operator === '!';
  if (is(parent, 'BinaryExpression')) return arithmetic.test(parent.operator) || (parent.operator.includes('=') && isLiteral(parent.right));
  if (is(parent, 'AssignmentExpression')) return arithmetic.test(parent.operator);
  if (is(parent, 'VariableDeclarator')) return child === parent.init && !is(parent.id, 'Identifier');
  if (is(parent, 'ForOfStatement')) return child === parent.right;
  if (is(parent, 'MemberExpression', 'OptionalMemberExpression'))
    return child === parent.object && !(is(parent.property, 'Identifier') && promiseMembers.test(parent.property.name));
  if (is(parent, 'CallExpression')) return child !== parent.callee && needsValues(parent);
  return is(parent, 'TemplateLiteral') || parent.type === 'SpreadElement';
}

/** `res.json(user)`, `assert.equal(count, 3)` */
function needsValues({ callee, arguments: args }: NodeOf<'CallExpression'>): boolean {
  const name = calleeName(callee);
  return serializers.test(name) || (/equal$/i.test(name) && isLiteral(args[1]));
}

function isLiteral(node: Node | undefined): boolean {
  return is(node, 'NumericLiteral', 'StringLiteral', 'BooleanLiteral');
}

/** Whether V8 can quote the child in an error message, as in `load(...).map is not a function`. A probe would show there. */
export function canBeQuoted(child: Node, parent: Node): boolean {
  if (is(parent, 'CallExpression', 'OptionalCallExpression', 'NewExpression')) return child === parent.callee;
  if (is(parent, 'VariableDeclarator')) return !is(parent.id, 'Identifier');
  if (is(parent, 'AssignmentExpression', 'AssignmentPattern')) return is(parent.left, 'ObjectPattern', 'ArrayPattern');
  if (is(parent, 'ForOfStatement')) return child === parent.right;
  return is(parent, 'TaggedTemplateExpression', 'YieldExpression') || parent.type === 'SpreadElement';
}
