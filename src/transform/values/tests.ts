// The facts about a test: how its result follows from its operands, and which code it decides about.

import { binaryOperators, textToken } from '../../model/facts/formulas.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import { childrenOf, type IndexedPath } from '../treeIndex.ts';
import type { Facts, Region } from './region.ts';

/** Of operators in an expression, and of blocks in a branch. */
const maxDepth = 5;
const jumps: ReadonlySet<string> = new Set(['ReturnStatement', 'BreakStatement', 'ContinueStatement', 'ThrowStatement']);
const nestings: ReadonlySet<string> = new Set(['BlockStatement', 'IfStatement']);

/** Call it when the operands have their spots. Empty unless the expression has an operator that formulas know. */
export function formulaFacts(expression: Node | null | undefined, region: Region): Facts {
  const formula = expression && formulaOf(unwrap(expression), region, 0);
  return formula?.includes('#') ? { formula } : {};
}

function formulaOf(node: Node, region: Region, depth: number): string | undefined {
  if (depth === maxDepth) return undefined;
  const operand = (part: Node): string => formulaOf(unwrap(part), region, depth + 1) ?? tokenOf(unwrap(part), region);
  if (is(node, 'UnaryExpression') && node.operator === '!') return `${operand(node.argument)} !`;
  if (!is(node, 'BinaryExpression', 'LogicalExpression') || !binaryOperators.has(node.operator)) return undefined;
  return `${operand(node.left)} ${operand(node.right)} ${node.operator}`;
}

function tokenOf(node: Node, region: Region): string {
  const spot = region.spotsByNode.get(node);
  if (spot !== undefined) return `#${spot}`;
  if (is(node, 'NumericLiteral', 'BooleanLiteral')) return String(node.value);
  if (is(node, 'StringLiteral')) return textToken(node.value);
  if (is(node, 'Identifier') && node.name === 'undefined') return 'undefined';
  return node.type === 'NullLiteral' ? 'null' : '?';
}

/** For the test of an `if` or a `switch`. Call it when the branches have their spots. */
export function reachOf(statement: IndexedPath, region: Region): Facts {
  const types = typesWithin(statement, 0);
  return { lastInBranches: region.next - 1, canLeave: types.some((type) => jumps.has(type)), canThrow: types.includes('ThrowStatement') };
}

function typesWithin(path: IndexedPath, depth: number): readonly string[] {
  if (depth === maxDepth || !nestings.has(path.type)) return [path.type];
  return childrenOf(path).flatMap((child) => typesWithin(child, depth + 1));
}
