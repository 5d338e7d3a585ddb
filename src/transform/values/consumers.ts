// Gives each spot of an expression its consumer. See model/facts/consumers.ts.
//
// `unknown` is always right. Any other answer promises that the value reaches no code without probes, except through a later spot.

import type { CallFacts, Consumer } from '../../model/facts/consumers.ts';
import { outermost } from '../probePlaces.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { literalKey } from './describe.ts';
import type { Region } from './region.ts';

const none: Consumer = { kind: 'none' };
const unknown: Consumer = { kind: 'unknown' };

const arithmetic: ReadonlySet<string> = new Set(['+', '-', '*', '/', '%', '**', '|']);
const assignments: ReadonlySet<string> = new Set(['=', '+=', '-=']);
/** These operators never convert an object. */
const blindOperators: ReadonlySet<string> = new Set(['===', '!==', '!', 'typeof', 'void']);

export function describeConsumers(region: Region): void {
  for (const [path, spot] of region.expressions) {
    spot.consumer = consumerOf(path, region);
    const derivedSpot = findDerivedSpot(path, region);
    if (derivedSpot !== undefined) spot.derivedSpot = derivedSpot;
  }
}

function consumerOf(path: IndexedPath, region: Region): Consumer {
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'MemberExpression', 'OptionalMemberExpression')) return outer.object === node ? consumerOfHolder(parent!, region) : unknown;
  if (isCall(outer)) return outer.callee === node ? { kind: 'callee', call: factsOf(outer, region) } : argumentOf(outer, node, region);
  if (outer.type === 'SpreadElement' && isCall(parent!.parent!.node)) return argumentOf(parent!.parent!.node, outer, region);
  if (is(outer, 'ForOfStatement', 'ForInStatement') || (is(outer, 'YieldExpression') && outer.delegate)) return { kind: 'loop' };
  return isOnlyPassedOn(node, parent!, region) ? none : unknown;
}

function isOnlyPassedOn(node: Node, parent: IndexedPath, region: Region): boolean {
  const outer = parent.node;
  if (is(outer, 'VariableDeclarator')) return is(outer.id, 'Identifier');
  if (is(outer, 'AssignmentExpression'))
    return outer.operator === '=' && is(outer.left, 'Identifier') && outermost(parent).parent!.type === 'ExpressionStatement';
  if (is(outer, 'BinaryExpression', 'UnaryExpression')) return blindOperators.has(outer.operator);
  if (is(outer, 'IfStatement', 'WhileStatement', 'DoWhileStatement', 'ForStatement', 'ExpressionStatement')) return true;
  if (is(outer, 'ConditionalExpression') && outer.test === node) return true;
  return is(outer, 'ConditionalExpression', 'LogicalExpression') && region.spotsByNode.has(outer);
}

function consumerOfHolder(member: IndexedPath, region: Region): Consumer {
  const { property, computed } = member.node as NodeOf<'MemberExpression'>;
  const key = is(property, 'StringLiteral') ? property.value : literalKey(property, computed);
  const { node, parent } = outermost(member);
  const outer = parent!.node;
  if (is(outer, 'CallExpression', 'OptionalCallExpression') && outer.callee === node)
    return key === undefined ? unknown : { kind: 'receiver', key, call: factsOf(outer, region) };

  // A missing key shows in the state of the object.
  if (is(outer, 'UnaryExpression') && outer.operator === 'delete' && !key?.startsWith('#')) return unknown;
  const isWrite = isWritten(member);
  // What a field has is known only from its own spot.
  if (!isWrite && !region.spotsByNode.has(member.node)) return unknown;
  const keySpot = region.spotsByNode.get(unwrap(property));
  if (key !== undefined) return { kind: 'field', key, isWrite };
  return keySpot === undefined ? unknown : { kind: 'field', keySpot, isWrite };
}

/** Whether the expression is the target of an assignment, of `++` or of `delete`. */
export function isWritten(path: IndexedPath): boolean {
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'AssignmentExpression')) return outer.left === node;
  return is(outer, 'UpdateExpression') || (is(outer, 'UnaryExpression') && outer.operator === 'delete');
}

function isCall(node: Node): node is CallNode {
  return is(node, 'CallExpression', 'OptionalCallExpression', 'NewExpression');
}

function factsOf(call: CallNode, region: Region): CallFacts {
  return { id: call.end, result: region.spotsByNode.get(call) };
}

function argumentOf(call: CallNode, node: Node, region: Region): Consumer {
  const upToIt = call.arguments.slice(0, call.arguments.indexOf(node as never) + 1);
  const position = upToIt.some(({ type }) => type === 'SpreadElement') ? 0 : upToIt.length;
  return { kind: 'argument', position, call: factsOf(call, region) };
}

function findDerivedSpot(path: IndexedPath, region: Region): number | undefined {
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'VariableDeclarator')) return outer.init === node ? region.spotsOfTargets.get(outer.id) : undefined;
  if (is(outer, 'ClassProperty', 'ClassPrivateProperty')) return outer.value === node ? region.spotsOfTargets.get(outer) : undefined;
  if (is(outer, 'AssignmentExpression')) {
    const isStatement = outermost(parent!).parent!.type === 'ExpressionStatement';
    return isStatement && assignments.has(outer.operator) ? region.spotsOfTargets.get(outer.left) : undefined;
  }

  const isText = is(outer, 'TemplateLiteral') && parent!.parent!.type !== 'TaggedTemplateExpression';
  const isArithmetic = is(outer, 'BinaryExpression') && arithmetic.has(outer.operator);
  if (!isText && !isArithmetic) return undefined;
  return region.spotsByNode.get(outer) ?? findDerivedSpot(parent!, region);
}
