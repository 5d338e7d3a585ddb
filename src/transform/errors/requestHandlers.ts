// Finds the functions that a framework probably calls for a request. This only decides where probes go: a probe records what happens.

import { hasWord, isWord } from '../../model/words.ts';
import { lastSegment } from '../names.ts';
import { responseOf } from '../parameters.ts';
import { outermost } from '../probePlaces.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';

export type FunctionPath = IndexedPath<FunctionNode>;

/** The methods of HTTP. They name the methods of routers, and the exports of a route file. */
const httpMethod = /^(?:get|head|post|put|patch|delete|options|all)$/i;
/** Express passes an error to a middleware with this many parameters. */
const errorMiddlewareLength = 4;

/** By handler: its parameter that is the response, if it has one. O(calls + functions). */
export function findRequestHandlers({ tree, source, bindings }: Walk): ReadonlyMap<Node, string | undefined> {
  const routed = new Set<Node>();
  const decorated = new Set<string>();
  const add = (value: Node): void => {
    if (is(value, 'ObjectExpression')) return value.properties.filter(isHandlerProperty).forEach(addProperty);
    const name = isFunction(value) ? undefined : lastSegment(value)?.name;
    for (const each of name === undefined ? [value] : (bindings.values.get(name) ?? [])) routed.add(each);
  };
  const addProperty = (property: Node): void => add(is(property, 'ObjectProperty') ? unwrap(property.value) : property);
  for (const { node } of tree.all('CallExpression')) {
    if (addsRoute(node)) node.arguments.map(unwrap).forEach(add);
    const method = decoratedMethodOf(node);
    if (method !== undefined) decorated.add(method);
  }

  const handlers = new Map<Node, string | undefined>();
  for (const path of tree.all('Function')) {
    const { node } = path;
    const parent = outermost(path).parent!.node;
    if (node.generator || !node.body || (node.kind ?? 'method') !== 'method' || isCallbackOfNode(node, parent)) continue;
    const response = responseOf(node, parent, source);
    const isDecorated = is(node, 'ClassMethod') && (Boolean(node.decorators?.length) || decorated.has(lastSegment(node.key!)?.name ?? ''));
    if (response !== undefined || routed.has(node) || isDecorated || isRouteExport(node, parent)) handlers.set(node, response);
  }
  return handlers;
}

/** `app.get('/path', …)`, `app.use(…)` and `app.route({ handler })`. */
function addsRoute({ callee, arguments: [first] }: CallNode): boolean {
  const method = is(callee, 'MemberExpression') ? (lastSegment(callee)?.name ?? '') : '';
  if (method === 'use' || method === 'route') return true;
  if (!httpMethod.test(method)) return false;
  const path = is(first, 'TemplateLiteral') ? first.quasis[0]!.value.cooked : is(first, 'StringLiteral') && first.value;
  return typeof path === 'string' && /^[/*]/.test(path);
}

function isHandlerProperty(property: Node): boolean {
  return is(property, 'ObjectProperty', 'ObjectMethod') && /[hH]andler$/.test(lastSegment(property.key!)?.name ?? '');
}

/** Compilers turn the decorators of a method into `decorate([…], Class.prototype, 'method', …)`. */
function decoratedMethodOf({ arguments: [decorators, owner, name] }: CallNode): string | undefined {
  if (!is(decorators, 'ArrayExpression') || !is(name, 'StringLiteral')) return undefined;
  return lastSegment(owner!)?.name === 'prototype' ? name.value : undefined;
}

/** `function GET() {}` and `const GET = () => {}`. A bundler has removed the `export`. */
function isRouteExport(node: FunctionNode, parent: Node): boolean {
  const id = is(parent, 'VariableDeclarator') ? parent.id : node.id;
  return is(id, 'Identifier') && httpMethod.test(id.name) && id.name === id.name.toUpperCase();
}

/** No framework catches the error of a listener, or of a callback that gets an error first. */
function isCallbackOfNode(node: FunctionNode, parent: Node): boolean {
  const [first] = node.params;
  if (is(first, 'Identifier') && isWord(first.name, 'error')) return node.params.length !== errorMiddlewareLength;
  const callee = is(parent, 'CallExpression') && !node.async ? (lastSegment(parent.callee)?.name ?? '') : '';
  return /^(?:create(?:Secure)?Server|on|once)$/.test(callee);
}

/**
 * What the first parameter of a function is:
 * - `rejection`: the reason, in the handler of a rejection.
 * - `error`: an error, in a function that is only called with one.
 * - `error or null`: that of a callback in the style of Node.js.
 */
export function roleOfFirstParameter(path: FunctionPath, isHandler: boolean): 'rejection' | 'error' | 'error or null' | undefined {
  const { node } = path;
  const [first] = node.params;
  if (!is(first, 'Identifier')) return undefined;
  const argument = outermost(path);
  const call = argument.parent!.node;
  if (is(call, 'CallExpression') && rejectionHandlerOf(call) === argument.node) return 'rejection';
  const callee = is(call, 'CallExpression') ? (lastSegment(call.callee)?.name ?? '') : '';
  const isFilter = is(node.key, 'Identifier') && node.key.name === 'catch';
  if (isFilter || hasWord(callee, 'error') || (isHandler && node.params.length === errorMiddlewareLength)) return 'error';
  if (!isWord(first.name, 'error')) return undefined;
  const takesRequest = node.params.some((each) => is(each, 'Identifier') && isWord(each.name, 'request'));
  return takesRequest ? 'error' : 'error or null';
}

/** The last argument of `catch(…)` and of `then(…, …)`. */
export function rejectionHandlerOf({ callee, arguments: args }: CallNode): Node | undefined {
  const method = is(callee, 'MemberExpression') ? lastSegment(callee)?.name : undefined;
  if (method === 'catch') return args[0];
  return method === 'then' ? args[1] : undefined;
}
