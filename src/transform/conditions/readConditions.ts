// Finds what other calls can change in the tests that end a loop, and writes it as the operands of a probe.
//
//     !done && tries++ < 9             `done`. The loop counts `tries` itself
//     this.jobs.length > 0             `this.jobs.length`
//     job, after job = jobs.shift()    `jobs.length` and `jobs.size`
//     !isReady()                       nothing, and the tests are opaque: only a call could tell

import { entryOf } from '../../model/entryOf.ts';
import { literalOperand, memberOperand, operandOf } from '../operands.ts';
import { closest, contains } from '../paths.ts';
import { bindingOf } from '../scopes.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';
import { childrenOf, type IndexedPath, innermost, inSubtree, type TreeIndex } from '../treeIndex.ts';

export interface Conditions {
  readonly operands: Set<string>;
  /** Whether the tests also depend on something that no probe can read. */
  isOpaque: boolean;
}

export interface Repetition {
  /** The loop, or the function that a timer repeats. */
  readonly code: IndexedPath;
  /** Where the probe stands. */
  readonly probe: IndexedPath;
}

/** For variables that are computed from each other. */
const maxAliases = 4;

export class ConditionReader {
  readonly #tree: TreeIndex;
  #writesByName: Map<string, IndexedPath[]> | undefined;

  constructor(tree: TreeIndex) {
    this.#tree = tree;
  }

  read(tests: readonly IndexedPath[], repetition: Repetition): Conditions {
    const found: Conditions = { operands: new Set(), isOpaque: false };
    for (const test of tests) this.#addTest(test, repetition, found, 0);
    return found;
  }

  #addTest(test: IndexedPath, repetition: Repetition, found: Conditions, aliases: number): void {
    const path = innermost(test);
    if (is(path.node, 'LogicalExpression', 'UnaryExpression', 'ConditionalExpression')) {
      for (const part of childrenOf(path)) this.#addTest(part, repetition, found, aliases);
      return;
    }
    const terms = termsOf(path);
    if (terms.some((term) => this.#advancesByItself(term, repetition))) return;
    for (const term of terms) this.#addTerm(term, repetition, found, aliases);
  }

  /** A counter, a cursor or the clock. Whatever it is compared with is only its limit. */
  #advancesByItself(term: IndexedPath, { code }: Repetition): boolean {
    const { node } = term;
    if (is(node, 'UpdateExpression')) return true;
    const root = rootOf(is(node, 'CallExpression') ? node.callee : node);
    if (!is(root, 'Identifier')) return false;
    if (bindingOf(root.name, term) === undefined) return is(node, 'CallExpression');
    const writes = this.#writesOf(root.name, term);
    const own = writes.filter((write) => isDirectlyIn(write, code));
    return own.some(isIncrement) || (own.length > 0 && writes.every(({ owner }) => owner === own[0]!.owner));
  }

  #addTerm(term: IndexedPath, repetition: Repetition, found: Conditions, aliases: number): void {
    const { node } = term;
    if (node.type.endsWith('Literal')) return;
    const root = rootOf(node);
    const scope = is(root, 'Identifier') ? bindingOf(root.name, term)?.scope.node : undefined;
    if (is(root, 'Identifier') && scope !== undefined && contains(repetition.code.node, scope)) {
      const value = this.#valueOf(root.name, scope, repetition.code);
      if (value !== undefined) return aliases < maxAliases ? this.#addValue(value, repetition, found, aliases + 1) : undefined;
      if (scope !== repetition.code.node || !isFunction(scope)) return;
    }
    if (is(node, 'Identifier') && !this.#isShared(node.name, term)) return;
    const operand = operandAt(node, term, repetition.probe);
    if (operand === undefined) found.isOpaque = true;
    else found.operands.add(operand);
  }

  /** The value of a variable that each round declares. The graph of waits already has what an `await` has returned. */
  #addValue(value: IndexedPath, repetition: Repetition, found: Conditions, aliases: number): void {
    const { node } = value;
    if (inSubtree(this.#tree.all('AwaitExpression'), value).length > 0) return;
    const callee = is(node, 'CallExpression') ? node.callee : undefined;
    const collection = is(callee, 'MemberExpression') ? operandAt(callee.object, value, repetition.probe) : undefined;
    if (collection === undefined) return this.#addTest(value, repetition, found, aliases);
    for (const size of ['length', 'size']) found.operands.add(memberOperand(collection, literalOperand(size))!);
  }

  #valueOf(name: string, scope: Node, code: IndexedPath): IndexedPath | undefined {
    const declarator = inSubtree(this.#tree.all('VariableDeclarator'), code).find(
      (path) => is(path.node.id, 'Identifier') && path.node.id.name === name && bindingOf(name, path)?.scope.node === scope,
    );
    const value = declarator && childrenOf(declarator).find(({ node }) => node === declarator.node.init);
    return value && innermost(value);
  }

  /** Whether another function or module can assign to the variable. */
  #isShared(name: string, at: IndexedPath): boolean {
    return bindingOf(name, at)?.kind === 'import' || this.#writesOf(name, at).some(({ owner }) => owner !== at.owner);
  }

  #writesOf(name: string, at: IndexedPath): readonly IndexedPath[] {
    this.#writesByName ??= findWrites(this.#tree);
    const scope = bindingOf(name, at)?.scope.node;
    return (scope && this.#writesByName.get(name)?.filter((write) => bindingOf(name, write)?.scope.node === scope)) ?? [];
  }
}

function findWrites(tree: TreeIndex): Map<string, IndexedPath[]> {
  const writes = new Map<string, IndexedPath[]>();
  for (const path of tree.all('AssignmentExpression', 'UpdateExpression')) {
    const target = unwrap(is(path.node, 'UpdateExpression') ? path.node.argument : path.node.left);
    if (is(target, 'Identifier')) entryOf(writes, target.name, () => []).push(path);
  }
  return writes;
}

/** The operands of a comparison, and of the arithmetic in it. */
function termsOf(expression: IndexedPath): readonly IndexedPath[] {
  const path = innermost(expression);
  return is(path.node, 'BinaryExpression', 'UnaryExpression') ? childrenOf(path).flatMap(termsOf) : [path];
}

function rootOf(expression: Node): Node {
  const node = unwrap(expression);
  return is(node, 'MemberExpression', 'OptionalMemberExpression') ? rootOf(node.object) : node;
}

function isIncrement({ node }: IndexedPath): boolean {
  return is(node, 'UpdateExpression', 'AssignmentExpression') && (node.operator === '++' || node.operator === '+=');
}

function isDirectlyIn(path: IndexedPath, code: IndexedPath): boolean {
  return contains(code.node, path.node) && path.owner === (isFunction(code.node) ? code : code.owner);
}

/** Undefined unless the expression means the same at the probe as at `at`. */
function operandAt(expression: Node, at: IndexedPath, probe: IndexedPath): string | undefined {
  const node = unwrap(expression);
  const isMember = is(node, 'MemberExpression', 'OptionalMemberExpression');
  const parts = isMember ? [node.object, ...(node.computed ? [node.property] : [])] : [];
  if (is(node, 'CallExpression') || parts.some((part) => operandAt(part, at, probe) === undefined)) return undefined;
  if (is(node, 'Identifier') && bindingOf(node.name, at)?.scope.node !== bindingOf(node.name, probe)?.scope.node) return undefined;
  if (is(node, 'ThisExpression') && ownerOfThis(at) !== ownerOfThis(probe)) return undefined;
  return operandOf(node, probe);
}

function ownerOfThis(path: IndexedPath): Node | undefined {
  return closest(path, (node) => (isFunction(node) && !is(node, 'ArrowFunctionExpression')) || is(node, 'ClassBody'))?.node;
}
