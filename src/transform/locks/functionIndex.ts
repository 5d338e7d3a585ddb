// Collects, for each function of a file, the syntax from which the uses of locks are recognized.

import { entryOf } from '../../model/entryOf.ts';
import { consumerOf, isWait, type Path } from '../paths.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';

export interface Awaited {
  readonly node: NodeOf<'AwaitExpression' | 'YieldExpression'>;
  readonly call: CallNode;
  /** What gets the result, such as a declarator or a call. */
  readonly consumer: Path;
  /** The variable that gets the result; the last one of a pattern. Empty if there is none. */
  readonly handle: string;
  /** Whether the variable is declared here, so that other functions can't use it. */
  readonly isLocal: boolean;
}

/** A function, or the top-level code. */
export interface FunctionIndex {
  readonly root: IndexedPath;
  /** Those of nested functions are not included. */
  readonly awaits: Awaited[];
}

/** What a function and its nested functions do with variables. */
export interface VariableUses {
  /** Variables that are arguments of a call. */
  readonly passed: Set<string>;
  /** Variables that are returned or stored. */
  readonly escaped: Set<string>;
}

/** The functions that await a call, in pre-order. */
export function indexFunctions(tree: TreeIndex): readonly FunctionIndex[] {
  const functions = new Map<IndexedPath, FunctionIndex>();
  for (const path of tree.all('AwaitExpression', 'YieldExpression')) {
    const call = path.node.argument && unwrap(path.node.argument);
    if (path.isErased || !isWait(path) || !is(call, 'CallExpression')) continue;
    const root = path.owner ?? tree.root;
    const consumer = consumerOf(path);
    const parent = consumer.node;
    const { awaits } = entryOf(functions, root, () => ({ root, awaits: [] }));
    awaits.push({ node: path.node, call, consumer, handle: boundName(parent), isLocal: is(parent, 'VariableDeclarator') });
  }
  return [...functions.values()].sort((a, b) => a.root.order - b.root.order);
}

export function findVariableUses({ root }: FunctionIndex, tree: TreeIndex): VariableUses {
  const uses: VariableUses = { passed: new Set(), escaped: new Set() };
  for (const path of inSubtree(tree.all('Identifier'), root)) {
    if (path.isErased) continue;
    const { node } = path;
    const parent = consumerOf(path).node;
    if (is(parent, 'CallExpression', 'OptionalCallExpression', 'NewExpression')) {
      if (unwrap(parent.callee) !== node) uses.passed.add(node.name);
    } else if (isStored(node, parent)) uses.escaped.add(node.name);
  }
  return uses;
}

function isStored(node: Node, parent: Node): boolean {
  if (is(parent, 'AssignmentExpression')) return parent.left !== node;
  if (is(parent, 'VariableDeclarator')) return parent.id !== node;
  return parent.type === 'ArrayExpression' || is(parent, 'ReturnStatement', 'YieldExpression', 'ObjectProperty');
}

function boundName(parent: Node): string {
  const target = is(parent, 'VariableDeclarator') ? parent.id : is(parent, 'AssignmentExpression') ? parent.left : null;
  const last = is(target, 'ArrayPattern') ? target.elements.at(-1) : target;
  return is(last, 'Identifier') ? last.name : '';
}
