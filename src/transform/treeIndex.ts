// Walks the syntax tree once and lists its nodes by type, so that an analysis reads only the nodes that concern it.

import { countBefore } from '../model/columns/binarySearch.ts';
import { entryOf } from '../model/entryOf.ts';
import { forEachChild } from './children.ts';
import { type FunctionNode, isErased, isFunctionType, type Node, type NodeOf, type NodeType, unwrap } from './syntax.ts';

/** A node with its place in the tree. */
export interface IndexedPath<N extends Node = Node> {
  readonly node: N;
  /** The type of the node. V8 reads it faster here, because all paths have the same shape. */
  readonly type: string;
  readonly parent: IndexedPath | undefined;
  readonly firstChild: IndexedPath | undefined;
  readonly nextSibling: IndexedPath | undefined;
  /** The closest function around the node. */
  readonly owner: IndexedPath<FunctionNode> | undefined;
  /** The position in pre-order. The subtree has the positions from `order` up to, but not including, `orderAfter`. */
  readonly order: number;
  readonly orderAfter: number;
  /** Whether type stripping removes the node or one of its ancestors. */
  readonly isErased: boolean;
}

/** `Function` stands for all types of functions and methods, which have no lists of their own. */
type Selector = Exclude<NodeType, `${string}Function${string}` | `${string}Method`> | 'Function';
type Selected<Type extends Selector> = IndexedPath<Type extends NodeType ? NodeOf<Type> : FunctionNode>;
type Draft = { -readonly [Field in keyof IndexedPath]: IndexedPath[Field] };

/** All lists are in pre-order. The index does not follow later changes of the tree. */
export class TreeIndex {
  readonly root: IndexedPath<NodeOf<'Program'>>;
  readonly #lists = new Map<string, IndexedPath[]>();
  readonly #pathsByType = new Map<string, ReadonlyMap<Node, IndexedPath>>();

  /** O(program). It does not recurse, so a tree can have any depth. */
  constructor(program: NodeOf<'Program'>) {
    let at: Draft | undefined = createPath(program, undefined, undefined);
    let previous: Draft | undefined;
    let owner: IndexedPath['owner'];
    this.root = at as Selected<'Program'>;
    const addChild = (node: Node): void => {
      const child = createPath(node, at, owner);
      if (previous === undefined) at!.firstChild = child;
      else previous.nextSibling = child;
      previous = child;
    };
    for (let count = 0; at !== undefined; at = at.firstChild ?? leave(at, count)) {
      const selector: string = isFunctionType(at.type) ? 'Function' : at.type;
      if (!this.#lists.get(selector)?.push(at)) this.#lists.set(selector, [at]);
      at.order = count++;
      owner = selector === 'Function' ? (at as Selected<'Function'>) : at.owner;
      previous = undefined;
      forEachChild(at.node, addChild);
    }
  }

  /** The nodes of these types. O(result × types). */
  all<Type extends Selector>(...types: readonly Type[]): readonly Selected<Type>[] {
    const lists = types.map((type): readonly IndexedPath[] => this.#lists.get(type) ?? []);
    return lists.sort((a, b) => a.length - b.length).reduce(merge) as readonly Selected<Type>[];
  }

  /** Undefined for a function. The first call for each type takes O(nodes of that type). */
  pathOf(node: Node): IndexedPath | undefined {
    const index = (): ReadonlyMap<Node, IndexedPath> => new Map(this.#lists.get(node.type)?.map((path) => [path.node, path]));
    return entryOf(this.#pathsByType, node.type, index).get(node);
  }
}

function createPath(node: Node, parent: IndexedPath | undefined, owner: IndexedPath['owner']): Draft {
  const { type } = node;
  const erased = parent?.isErased === true || isErased(node);
  return { node, type, parent, firstChild: undefined, nextSibling: undefined, owner, order: 0, orderAfter: 0, isErased: erased };
}

/** Closes the subtrees that end with a leaf. @returns the next node in pre-order */
function leave(leaf: Draft, orderAfter: number): Draft | undefined {
  for (let at: Draft | undefined = leaf; at !== undefined; at = at.parent) {
    at.orderAfter = orderAfter;
    if (at.nextSibling !== undefined) return at.nextSibling;
  }
  return undefined;
}

function merge(first: readonly IndexedPath[], second: readonly IndexedPath[]): readonly IndexedPath[] {
  if (first.length === 0) return second;
  const merged: IndexedPath[] = [];
  let at = 0;
  for (const path of second) {
    while (at < first.length && first[at]!.order < path.order) merged.push(first[at++]!);
    merged.push(path);
  }
  while (at < first.length) merged.push(first[at++]!);
  return merged;
}

/** The part of a list in pre-order that is in the subtree of `root`. O(log paths + result). */
export function inSubtree<P extends IndexedPath>(paths: readonly P[], root: IndexedPath): readonly P[] {
  const indexOf = (order: number): number => countBefore(paths.length, (at) => paths[at]!.order < order);
  return paths.slice(indexOf(root.order), indexOf(root.orderAfter));
}

/** Removes from a list in pre-order each path that `isSkipped` accepts, together with its descendants, which are not tested. */
export function withoutSubtrees<P extends IndexedPath>(paths: readonly P[], isSkipped: (path: P) => boolean): readonly P[] {
  let skippedUntil = 0;
  return paths.filter((path) => {
    if (path.order >= skippedUntil && isSkipped(path)) skippedUntil = path.orderAfter;
    return path.order >= skippedUntil;
  });
}

export function bodyOf(path: IndexedPath<FunctionNode>): IndexedPath | undefined {
  return path.node.body ? childOf(path, path.node.body) : undefined;
}

/** `node` must be a child of the path's node. */
export function childOf({ firstChild }: IndexedPath, node: Node): IndexedPath {
  let child = firstChild;
  while (child !== undefined && child.node !== node) child = child.nextSibling;
  return child!;
}

export function childrenOf({ firstChild }: IndexedPath): readonly IndexedPath[] {
  const children: IndexedPath[] = [];
  for (let child = firstChild; child !== undefined; child = child.nextSibling) children.push(child);
  return children;
}

/** The expression without its parentheses and type operators. */
export function innermost(path: IndexedPath): IndexedPath {
  return unwrap(path.node) === path.node ? path : innermost(path.firstChild!);
}
