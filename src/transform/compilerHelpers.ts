// Recognizes the functions that TypeScript, esbuild, Babel and swc add to a file when they compile `async` for an old target.

import { forEachChild } from './children.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';

/** What the function that is passed to a helper was compiled from. */
type Role = 'async function' | 'async generator';

export interface CompilerHelpers {
  roleOf(call: CallNode): Role | undefined;
  /** Whether the node is a part of the definition of a helper. */
  contains(node: Node): boolean;
}

/** Bundlers append a number to a name. */
const roleNames: readonly (readonly [RegExp, Role])[] = [
  [/^(?:__awaiter|__async|_asyncToGenerator|_async_to_generator)\$?\d*$/, 'async function'],
  [/^(?:__asyncGenerator|_wrapAsyncGenerator|_wrap_async_generator)\$?\d*$/, 'async generator'],
];
const otherNames =
  /^(?:asyncGeneratorStep|__asyncValues|__asyncDelegator|__forAwait|__yieldStar|_?AsyncGenerator|_async_generator|AsyncFromSyncIterator|__disposeResources|__callDispose|_regeneratorRuntime)\$?\d*$/;
const mayHaveHelpers =
  /__awaiter|__async|[aA]syncGenerator|_asyncToGenerator|async_(?:to_)?generator|__disposeResources|__callDispose|function\s*\*/;
const maxHelperLength = 1000;

/** Returns null if the program has none. O(program) if it may have some. */
export function findCompilerHelpers(tree: TreeIndex, source: string): CompilerHelpers | null {
  if (!mayHaveHelpers.test(source)) return null;
  const definitions: Node[] = [];
  const renamed = new Map<string, Role>();
  let lastDefinitionEnd = 0;
  for (const { node, order, orderAfter } of tree.all('Function', 'VariableDeclarator')) {
    if (order < lastDefinitionEnd) continue;
    const name = is(node, 'FunctionDeclaration', 'VariableDeclarator') && is(node.id, 'Identifier') ? node.id.name : undefined;
    const isNamed = name !== undefined && (roleByName(name) !== undefined || otherNames.test(name));
    const role = name === undefined || isNamed ? undefined : roleByText(node, source);
    if (role !== undefined) renamed.set(name!, role);
    if (!isNamed && role === undefined) continue;
    definitions.push(node);
    lastDefinitionEnd = orderAfter;
  }
  return {
    roleOf({ callee, arguments: args }) {
      const name = args.length === 0 ? undefined : helperName(callee);
      return name === undefined ? undefined : (roleByName(name) ?? (takesGenerator(args) ? renamed.get(name) : undefined));
    },
    contains: ({ start }) => definitions.some((definition) => definition.start <= start && start < definition.end),
  };
}

function roleByName(name: string): Role | undefined {
  return roleNames.find(([pattern]) => pattern.test(name))?.[1];
}

/** For a minified helper: it applies a generator function, and passes errors to its result. */
function roleByText(node: Node, source: string): Role | undefined {
  if (node.end - node.start > maxHelperLength) return undefined;
  const text = source.slice(node.start, node.end);
  if (!/\.apply\(/.test(text) || !/\bPromise\b/.test(text) || !/[.'"`]throw\b/.test(text) || /\n/.test(text)) return undefined;
  return text.includes('asyncIterator') ? 'async generator' : 'async function';
}

function takesGenerator(args: readonly Node[]): boolean {
  const last = unwrap(args.at(-1)!);
  return isFunction(last) && last.generator;
}

/** `__awaiter` for `tslib_1.__awaiter`, `_asyncToGenerator2` for `(0, _asyncToGenerator2.default)`, and likewise for `helper._`. */
function helperName(callee: Node): string | undefined {
  const node = unwrap(callee);
  if (is(node, 'SequenceExpression')) return helperName(node.expressions.at(-1)!);
  if (!is(node, 'MemberExpression')) return is(node, 'Identifier') ? node.name : undefined;
  const { property } = node;
  const name = is(property, 'Identifier') ? property.name : is(property, 'StringLiteral') ? property.value : undefined;
  return name === 'default' || name === '_' ? helperName(node.object) : name;
}

/**
 * Removes the expressions that compilers put around a value from the tree, so that all visitors see the original. The body of an arrow
 * function keeps its wrapper, because probes put a block around it. O(program) if it may have such expressions.
 */
export function hideCompilerWrappers(program: Node, source: string): void {
  if (!/\b__name\(|\bexports\.([\w$]+) = \1\b/.test(source)) return;
  const visit = (node: Node, isArrowBody: boolean): void => {
    const expression = isArrowBody ? undefined : wrappedBy(node);
    if (expression !== undefined) Object.assign(node, { callee: null, arguments: null, left: null, right: null }, expression);
    forEachChild(node, (child) => visit(child, is(node, 'ArrowFunctionExpression') && child === node.body));
  };
  visit(program, false);
}

function wrappedBy(node: Node): Node | undefined {
  // esbuild keeps the name of a function: `__name(async () => {}, "run")`.
  if (is(node, 'CallExpression'))
    return nameOf(node.callee) === '__name' && is(node.arguments[1], 'StringLiteral') ? node.arguments[0] : undefined;
  // Babel updates an exported variable: `exports.count = count = 1`.
  if (!is(node, 'AssignmentExpression') || !is(node.left, 'MemberExpression') || !is(node.right, 'AssignmentExpression')) return undefined;
  return nameOf(node.left.object) === 'exports' && nameOf(node.right.left) !== undefined ? node.right : undefined;
}

function nameOf(node: Node): string | undefined {
  return is(node, 'Identifier') ? node.name : undefined;
}
