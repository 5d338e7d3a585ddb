// Sorts the names that a file assigns to by the look of their values. It resolves no scope, which would take longer than all the rest.

import { declarationOf, declaredNames } from '../declarations.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { keyOf, lastName, targetOf } from './writes.ts';

export interface AssignedNames {
  readonly all: ReadonlySet<string>;
  /** Those that may get a text or a constant, the objects that have them, and those that get an object literal with one. */
  readonly maybeSpelled: ReadonlySet<string>;
  /** Of `this` and of the variables of the file: the flags that a function sets, and the numbers that it counts up or takes from another object. */
  readonly flags: readonly string[];
  readonly counters: readonly string[];
}

/** O(assignments + declarations). */
export function findAssignedNames({ tree, source }: Walk): AssignedNames {
  const ofFile = new Set(tree.root.node.body.flatMap(namesOfStatement));
  const looksSpelled = (wrapped: Node): boolean => {
    const node = unwrap(wrapped);
    if (is(node, 'ConditionalExpression')) return looksSpelled(node.consequent) || looksSpelled(node.alternate);
    if (is(node, 'StringLiteral')) return /^\p{L}/u.test(node.value);
    if (is(node, 'NumericLiteral')) return source.startsWith(' /* ', node.end);
    const { root = '', keys = [] } = targetOf(node) ?? {};
    return node.type === 'TemplateLiteral' || ofFile.has(root) || /^[A-Z]/.test(keys.at(-1) ?? '') || /^[A-Z]/.test(keys.at(-2) ?? root);
  };
  const hasSpelledField = (node: Node): boolean =>
    is(node, 'ObjectExpression') && node.properties.some((each) => is(each, 'ObjectProperty') && looksSpelled(each.value));

  const all = new Set<string>();
  const maybeSpelled = new Set<string>();
  const flags = new Set<string>();
  const counters = new Set<string>();
  const numbers = new Set<string>();
  const taken = new Set<string>();
  for (const { node, owner } of tree.all('AssignmentExpression', 'UpdateExpression')) {
    const target = targetOf(is(node, 'UpdateExpression') ? node.argument : node.left);
    if (target === undefined) continue;
    const name = lastName(target);
    const value = is(node, 'AssignmentExpression') && node.operator === '=' ? unwrap(node.right) : undefined;
    const isKept = owner !== undefined && owner.node.kind !== 'constructor' && (target.root === 'this' || ofFile.has(target.root));
    all.add(name);
    if (isKept && value?.type === 'BooleanLiteral') flags.add(name);
    if (isKept && countsUp(node)) counters.add(name);
    if (target.root === 'this' && is(value, 'NumericLiteral')) numbers.add(name);
    if (owner !== undefined && target.keys.length > 0 && is(value, 'MemberExpression')) taken.add(name);
    if (value !== undefined && hasSpelledField(value)) maybeSpelled.add(name);
    if (value !== undefined && looksSpelled(value)) maybeSpelled.add(name).add(lastName({ ...target, keys: target.keys.slice(0, -1) }));
  }
  for (const { node } of tree.all('VariableDeclarator', 'ClassProperty', 'ClassPrivateProperty')) {
    const [key, value] = is(node, 'VariableDeclarator') ? [node.id, node.init] : [node.key, node.value];
    const name = keyOf(key).replace('#', '');
    if (!is(node, 'VariableDeclarator') && is(value, 'NumericLiteral')) numbers.add(name);
    if (value && all.has(name) && (looksSpelled(value) || hasSpelledField(unwrap(value)))) maybeSpelled.add(name);
  }
  for (const name of taken) if (numbers.has(name)) counters.add(name);
  return { all, maybeSpelled, flags: [...flags], counters: [...counters] };
}

/** A file that starts copies of itself has the variables of a node in a branch. */
function namesOfStatement(statement: Node): readonly string[] {
  if (is(statement, 'IfStatement')) return [statement.consequent, statement.alternate ?? []].flat().flatMap(namesOfStatement);
  if (is(statement, 'BlockStatement')) return statement.body.flatMap(namesOfStatement);
  if (is(statement, 'ImportDeclaration')) return statement.specifiers.map(({ local }) => local.name);
  return declaredNames(declarationOf(statement));
}

function countsUp(node: Node): boolean {
  if (is(node, 'UpdateExpression')) return node.operator === '++';
  return is(node, 'AssignmentExpression') && node.operator === '+=' && is(node.right, 'NumericLiteral');
}
