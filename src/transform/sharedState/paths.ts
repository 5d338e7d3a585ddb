// Nodes with their ancestors, and the questions about control flow and scopes that these answer.

import { entryOf } from '../../model/entryOf.ts';
import { boundNames, declarationOf, declaredNames, variableNames } from '../declarations.ts';
import { is, isErased, isFunction, isFunctionType, type Node, unwrap } from '../syntax.ts';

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

/** In CommonJS, a compiler turns an exported variable into a property of `exports`. */
const commonJsNames = ['exports', 'module'];
const blockScopes: ReadonlySet<string> = new Set([
  ...['BlockStatement', 'Program', 'SwitchStatement', 'CatchClause'],
  ...['ForStatement', 'ForOfStatement', 'ForInStatement'],
]);
const namesByScope = new WeakMap<Node, ReadonlySet<string>>();

/** The block, function or loop that declares a variable; undefined for a global, which can be a getter. */
export function scopeOf(name: string, path: Path): Path | undefined {
  let at: Path | undefined = path;
  while (at !== undefined && !(isScope(at.node) && namesOf(at.node).has(name))) at = at.parent;
  return at;
}

function namesOf(scope: Node): ReadonlySet<string> {
  return entryOf(namesByScope, scope, () => new Set(namesIn(scope)));
}

function isScope({ type }: Node): boolean {
  return blockScopes.has(type) || isFunctionType(type);
}

function namesIn(node: Node): readonly string[] {
  if (isFunction(node)) return [...node.params.flatMap(boundNames), ...variableNames(node)];
  if (is(node, 'Program')) return [...node.body.flatMap(lexicalNames), ...variableNames(node), ...commonJsNames];
  if (is(node, 'BlockStatement')) return node.body.flatMap(lexicalNames);
  if (is(node, 'SwitchStatement')) return node.cases.flatMap(({ consequent }) => consequent.flatMap(lexicalNames));
  if (is(node, 'ForOfStatement', 'ForInStatement')) return lexicalNames(node.left);
  if (is(node, 'ForStatement') && node.init) return lexicalNames(node.init);
  return is(node, 'CatchClause') ? boundNames(node.param) : [];
}

function lexicalNames(statement: Node): readonly string[] {
  const node = declarationOf(statement);
  if (is(node, 'ImportDeclaration')) return node.specifiers.map(({ local }) => local.name);
  return isErased(node) || (is(node, 'VariableDeclaration') && node.kind === 'var') ? [] : declaredNames(node);
}
