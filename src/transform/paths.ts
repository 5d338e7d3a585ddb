// Nodes with their ancestors, and the questions about control flow that these answer.

import { is, isFunction, type Node, unwrap } from './syntax.ts';

export interface Path {
  readonly node: Node;
  readonly parent: Path | undefined;
}

export function closest(path: Path | undefined, matches: (node: Node, path: Path) => boolean): Path | undefined {
  let at = path;
  while (at !== undefined && !matches(at.node, at)) at = at.parent;
  return at;
}

export function contains(outer: Node | null | undefined, inner: Node): boolean {
  return outer !== null && outer !== undefined && outer.start <= inner.start && inner.end <= outer.end;
}

/** The parent, without parentheses and type operators. */
export function consumerOf(path: Path): Path {
  return closest(path.parent, (node) => unwrap(node) === node)!;
}

/** The statement, or the expression that is the body of an arrow function. */
export function statementOf(path: Path): Path {
  return closest(path, (node, { parent }) => {
    if (parent === undefined || (isFunction(parent.node) && parent.node.body === node)) return true;
    return /(?:Statement|Declaration)$/.test(node.type) && !(is(node, 'VariableDeclaration') && isLoop(parent.node));
  })!;
}

/** An `await`, or a `yield` that is a wait if its generator is a coroutine. */
export function isWait(path: Path): boolean {
  if (path.node.type !== 'YieldExpression') return path.node.type === 'AwaitExpression';
  const owner = closest(path, isFunction)!.node;
  return isFunction(owner) && !owner.async;
}

export function isLoop({ type }: Node): boolean {
  return /^(?:For|While|DoWhile)/.test(type);
}

/** The statement with which a branch is always left. */
export function exitOf(branch: Node): Node | undefined {
  const last = is(branch, 'BlockStatement') ? branch.body.at(-1) : branch;
  return /^(?:Return|Throw|Break|Continue)/.test(last?.type ?? '') ? last : undefined;
}

/** Whether `later` can run after `path` in the same pass through their function. */
export function reaches(path: Path, { node: later, parent }: Path): boolean {
  for (let at = path; at.parent !== undefined && !contains(at.node, later); at = at.parent) {
    const { node } = at.parent;
    // A callback runs only before the later callbacks of its chain.
    if (isFunction(at.node) && (contains(closest(parent, isFunction)?.node, at.node) || !contains(statementOf(at).node, later)))
      return false;
    if (at.node.type === 'SwitchCase' && contains(node, later)) return false;
    if (is(node, 'IfStatement') && at.node !== node.test && (contains(node, later) || exitOf(at.node))) return false;
  }
  return true;
}
