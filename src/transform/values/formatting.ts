// Recognizes the code that formats a number or a date, whose operands get further spots so that `explore --all` can follow a time.

import { outermost } from '../probePlaces.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { literalKey } from './describe.ts';

const numericOperators: ReadonlySet<string> = new Set(['-', '*', '/', '%']);
const makers: ReadonlySet<string> = new Set(['Date', 'Math', 'Number', 'String', 'performance']);
const prototypes: readonly object[] = [Number.prototype, String.prototype, Date.prototype];

/** Whether an operator makes a value that may be joined to a text, as `end - start` is in a template. */
export function isPartOfText(path: IndexedPath): boolean {
  const outer = outermost(path).parent!.node;
  const isJoined = is(outer, 'TemplateLiteral') || (is(outer, 'BinaryExpression') && outer.operator === '+');
  return isJoined && path.type === 'BinaryExpression';
}

/** As in `(end - start).toFixed(1)`. V8 quotes a receiver only if its method is missing, so this one can have a probe around it. */
export function isFormatting(member: Node): boolean {
  if (!is(member, 'MemberExpression')) return false;
  const key = literalKey(member.property, member.computed);
  return key !== undefined && prototypes.some((each) => Object.hasOwn(each, key)) && isComputed(unwrap(member.object));
}

function isComputed(node: Node): boolean {
  if (is(node, 'BinaryExpression')) return numericOperators.has(node.operator);
  if (!is(node, 'CallExpression', 'NewExpression')) return false;
  const { callee } = node;
  const maker = is(callee, 'MemberExpression') ? callee.object : callee;
  return (is(maker, 'Identifier') && makers.has(maker.name)) || isFormatting(callee);
}
