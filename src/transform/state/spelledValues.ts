// Decides whether the value of an assignment is one that the source spells: a text, a constant or a member of an enum.

import { bindingOf } from '../scopes.ts';
import { is, isFunction, type Node } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { constantAt } from './stateProbes.ts';
import { type Target, targetOf } from './writes.ts';

/**
 * One branch of a value.
 * - `text`: a literal. `empty`: null or undefined. `flag`: true or false.
 * - `constant`: a name such as `LEADER` or `Role.Leader`. Another file may define it, so only the run can tell what it holds.
 * - `passed`: a parameter, as in `become(role)`.
 * - `data`: anything else.
 */
export interface Choice {
  readonly kind: 'text' | 'empty' | 'flag' | 'constant' | 'passed' | 'data';
  readonly path: IndexedPath;
  /** The literal, or the last name of a constant. */
  readonly text: string;
}

/** A value is followed through at most this many local constants. */
const maxDepth = 3;

/** Both branches of a conditional, and what a local `const` stands for. */
export function choicesOf(wrapped: IndexedPath, walk: Walk, depth: number = 0): readonly Choice[] {
  const path = innermost(wrapped);
  const { node } = path;
  const as = (kind: Choice['kind'], text = ''): readonly Choice[] => [{ kind, path, text }];
  if (is(node, 'ConditionalExpression'))
    return childrenOf(path)
      .slice(1)
      .flatMap((branch) => choicesOf(branch, walk, depth));
  if (is(node, 'StringLiteral')) return as(node.value === '' ? 'empty' : 'text', node.value);
  if (node.type === 'BooleanLiteral') return as('flag');
  if (node.type === 'NullLiteral' || (is(node, 'Identifier') && node.name === 'undefined')) return as('empty');
  if (is(node, 'NumericLiteral')) {
    const member = constantAt(node, walk)?.root;
    return as(member ? 'constant' : 'data', member);
  }
  if (node.type === 'TemplateLiteral') {
    const text = walk.source.slice(node.start + 1, node.end - 1);
    return as(/^[\w -]+$/.test(text) ? 'text' : 'data', text);
  }

  const target = targetOf(node);
  if (target === undefined) return as('data');
  const { root, keys } = target;
  const name = keys.at(-1) ?? root;
  const scope = root === 'this' ? undefined : (bindingOf(root, path)?.scope as IndexedPath | undefined);
  const isOfFile = root !== 'this' && scope?.owner === undefined && !isFunction(scope?.node ?? node);
  if (hasCapital(target) || (isOfFile && keys.length > 0 && root !== 'process')) return as('constant', name);
  if (keys.length > 0 || scope === undefined) return as('data');
  if (isFunction(scope.node) && scope.node.params.some((each) => is(each, 'Identifier') && each.name === root)) return as('passed');
  const value = depth < maxDepth ? constantValueOf(root, scope) : undefined;
  return value === undefined ? as('data') : choicesOf(value, walk, depth + 1);
}

/** Whether the last name or its group starts with a capital, as in `LEADER` and `Role.leader`. */
export function hasCapital({ root, keys }: Target): boolean {
  return [root, ...keys].slice(-2).some((name) => /^[A-Z]/.test(name));
}

/** The value of `const name = …` among the statements of a block. */
function constantValueOf(name: string, block: IndexedPath): IndexedPath | undefined {
  const declarations = childrenOf(block).filter(({ node }) => is(node, 'VariableDeclaration') && node.kind === 'const');
  for (const path of declarations.flatMap(childrenOf)) {
    const node: Node = path.node;
    if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.id.name === name && node.init) return childOf(path, node.init);
  }
  return undefined;
}
