// Finds the statements with which code that handles an error responds. Only such a statement connects a caught error with a failure.

import { someChild } from '../children.ts';
import { lastSegment } from '../names.ts';
import { closest, contains, type Path, statementOf } from '../paths.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';

/** A `catch` clause, or a function that gets an error. */
export interface ErrorScope {
  readonly path: IndexedPath;
  readonly variable: string;
  /** Whether its code also runs without an error. */
  readonly isOptional: boolean;
}

const statusMethod = /^(?:status|sendStatus|code|writeHead)$/;
const statusProperty = /^status(?:Code)?$/;
const firstServerError = 500;
const lastServerError = 599;

/** `handlers`: see `findRequestHandlers`. O(calls and assignments in the scope). */
export function findRespondingStatements(scope: ErrorScope, tree: TreeIndex, handlers: ReadonlyMap<Node, string | undefined>): Set<Path> {
  const found = new Set<Path>();
  const candidates = (['CallExpression', 'NewExpression', 'AssignmentExpression'] as const).flatMap((type): readonly IndexedPath[] =>
    inSubtree(tree.all(type), scope.path),
  );
  for (const path of candidates) {
    if (!responds(path, scope, handlers)) continue;
    const statement = statementOf(path);
    const isSimple = is(statement.node, 'ExpressionStatement', 'ReturnStatement') || isFunction(statement.parent!.node);
    if (isSimple && (!scope.isOptional || dependsOnError(statement, scope))) found.add(statement);
  }
  return found;
}

function responds(path: IndexedPath, scope: ErrorScope, handlers: ReadonlyMap<Node, string | undefined>): boolean {
  const { node } = path;
  const handler = closest(path, (each) => handlers.has(each))?.node;
  if (is(node, 'AssignmentExpression')) return assignsStatus(node, scope.variable, handler !== undefined);
  const call = node as CallNode;
  const [first, ...others] = call.arguments;
  if (is(call.callee, 'MemberExpression') && statusMethod.test(lastSegment(call.callee)?.name ?? '')) return mayBeServerError(first);
  const takesError = call.arguments.some((each) => mentions(each, scope.variable));
  const response = handler && handlers.get(handler);
  if (takesError && call.arguments.some((each) => is(each, 'Identifier') && each.name === response)) return true;
  if (!isReturned(path)) return false;
  // The result of a handler is its response.
  const isResultOfHandler = path.owner?.node === handler && handler !== undefined;
  const isResultOfScope = path.owner === scope.path && !scope.isOptional;
  if (others.some(hasStatusOption)) return true;
  return (isResultOfHandler && takesError) || ((isResultOfHandler || isResultOfScope) && others.some(isServerError));
}

function assignsStatus({ left, right }: NodeOf<'AssignmentExpression'>, variable: string, isInHandler: boolean): boolean {
  if (!is(left, 'MemberExpression') || !statusProperty.test(lastSegment(left)?.name ?? '') || mentions(left, variable)) return false;
  return someNode(right, isServerError) || (isInHandler && mentions(right, variable));
}

function mayBeServerError(status: Node | undefined): boolean {
  return status !== undefined && (isServerError(status) || !status.type.endsWith('Literal'));
}

function isServerError(node: Node): boolean {
  return is(node, 'NumericLiteral') && node.value >= firstServerError && node.value <= lastServerError;
}

/** `{ status: 500 }` */
function hasStatusOption(options: Node): boolean {
  const isStatus = (each: Node): boolean =>
    is(each, 'ObjectProperty') && lastSegment(each.key)?.name === 'status' && mayBeServerError(each.value);
  return is(options, 'ObjectExpression') && options.properties.some(isStatus);
}

function isReturned(path: Path): boolean {
  const { node } = statementOf(path);
  const value = is(node, 'ReturnStatement') ? node.argument : node;
  return value !== null && value !== undefined && unwrap(value) === path.node;
}

function dependsOnError(statement: Path, { path, variable }: ErrorScope): boolean {
  const isGuard = (node: Node): boolean =>
    is(node, 'IfStatement') && contains(node.consequent, statement.node) && mentions(node.test, variable);
  const guard = closest(statement, (node) => node === path.node || isGuard(node));
  return guard?.node !== path.node || mentions(statement.node, variable);
}

function mentions(node: Node, name: string): boolean {
  return someNode(node, (each) => is(each, 'Identifier') && each.name === name);
}

function someNode(node: Node, test: (node: Node) => boolean): boolean {
  return test(node) || (!isFunction(node) && someChild(node, (child) => someNode(child, test)));
}
