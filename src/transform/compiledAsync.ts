// Restores the async functions that a compiler has turned into generators. Only the tree changes, so all visitors see `async` and `await`.
//
//   function load(id) { return __awaiter(this, void 0, void 0, function* () { yield get(id); }); }
//   async function load(id)                                                 { await get(id); }

import { forEachChild, someChild } from './children.ts';
import type { CompilerHelpers } from './compilerHelpers.ts';
import type { FunctionNode } from './syntax.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from './syntax.ts';
import type { IndexedPath, TreeIndex } from './treeIndex.ts';

type Call = NodeOf<'CallExpression'>;

export interface CompiledFunctions {
  /** The restored functions. For those that were compiled to ES5, the call that creates their state machine. */
  readonly restored: Map<Node, Call | null>;
  /** The functions around compiled async generators, which get no probes. */
  readonly generators: Set<Node>;
}

/** The index is out of date afterwards if a function was restored. */
export function restoreAsyncFunctions(tree: TreeIndex, helpers: CompilerHelpers | null): CompiledFunctions {
  const found: CompiledFunctions = { restored: new Map(), generators: new Set() };
  if (helpers === null) return found;
  const calls: (readonly Node[])[] = [];
  for (const call of tree.all('CallExpression')) {
    const role = helpers.roleOf(call.node);
    if (role === undefined) continue;
    const path: Node[] = [];
    for (let at: IndexedPath | undefined = call; at; at = at.parent) if (at.type !== 'ParenthesizedExpression') path.push(at.node);
    if (path.some(helpers.contains)) continue;
    if (role === 'async function') calls.push(path);
    else found.generators.add(call.owner?.node ?? unwrap(call.node.arguments.at(-1)!));
  }
  for (const each of calls) restore(each, found.restored);
  return found;
}

/** @param path - the call of the helper, and its ancestors without parentheses */
function restore(path: readonly Node[], restored: CompiledFunctions['restored']): void {
  const call = path[0] as Call;
  const argument = unwrap(call.arguments.at(-1)!);
  // Regenerator marks the function: `regenerator.mark(function () {…})`.
  const generator = is(argument, 'CallExpression') && argument.arguments.length === 1 ? unwrap(argument.arguments[0]!) : argument;
  if (!is(generator, 'FunctionExpression') || generator.async || !is(generator.body, 'BlockStatement')) return;
  const machine = generator.generator ? null : stateMachineOf(generator.body);
  if (machine === undefined || (generator.generator && !restoreAwaits(generator.body))) return;
  // The helpers of TypeScript and esbuild call the generator. Those of Babel and swc return a function that does.
  const owner = call.arguments.length > 1 ? (callerOf(path) ?? generator) : ownerOfFunction(path);
  const params = generator.params.length > 0 || !isFunction(owner) ? generator.params : owner.params;
  if (!isFunction(owner)) Object.assign(owner, { type: 'FunctionExpression', callee: null, arguments: null });
  Object.assign(owner, { async: true, generator: false, params, body: generator.body });
  restored.set(owner, machine);
}

/** The call in `return __generator(this, function (state) {…})` or `return regenerator.wrap(function (state) {…}, …)`. */
function stateMachineOf({ body }: NodeOf<'BlockStatement'>): Call | undefined {
  const last = body.at(-1);
  const call = is(last, 'ReturnStatement') && last.argument ? unwrap(last.argument) : undefined;
  return is(call, 'CallExpression') && call.arguments.some((each) => is(each, 'FunctionExpression')) ? call : undefined;
}

/** Changes nothing and returns false if a `yield` can't have been an `await`. */
function restoreAwaits(body: Node): boolean {
  const yields: NodeOf<'YieldExpression'>[] = [];
  const collect = (node: Node): void => {
    if (is(node, 'YieldExpression')) yields.push(node);
    if (!isFunction(node)) forEachChild(node, collect);
  };
  collect(body);
  if (yields.some(({ delegate, argument }) => delegate || !argument)) return false;
  for (const each of yields) Object.assign(each, { type: 'AwaitExpression' });
  return true;
}

/** The function that does nothing but return `path[0]`, apart from statements that a compiler adds. */
function callerOf([, parent, block, owner]: readonly Node[]): FunctionNode | undefined {
  if (is(parent, 'ArrowFunctionExpression')) return parent;
  if (!is(parent, 'ReturnStatement') || !is(block, 'BlockStatement') || owner === undefined || !isFunction(owner)) return undefined;
  return block.body.every((statement) => statement === parent || !mayNeedProbes(statement)) && !owner.async ? owner : undefined;
}

/** The statements that compilers add declare temporary variables, default values and `_super`, which `Object.create` returns. */
function mayNeedProbes(node: Node): boolean {
  if (is(node, 'CallExpression')) return !(is(node.callee, 'MemberExpression') && isNamed(node.callee.object, 'Object'));
  return isFunction(node) || is(node, 'NewExpression') || someChild(node, mayNeedProbes);
}

function isNamed(node: Node | null | undefined, name: string): boolean {
  return is(node, 'Identifier') && node.name === name;
}

/** The node that stands for the original function, if `path[0]` evaluates to a function. By default, that call itself. */
function ownerOfFunction(path: readonly Node[]): Node {
  const [call, parent] = path as [Node, Node];
  // `helper(…)()`, `helper(…).call(this)`
  const isCalled = is(parent, 'CallExpression') && unwrap(parent.callee) === call;
  if (isCalled || is(parent, 'MemberExpression')) return callerOf(path.slice(isCalled ? 1 : 2)) ?? call;
  if (is(parent, 'AssignmentExpression')) return declaredOwner(parent, path) ?? call;
  return (is(parent, 'VariableDeclarator') ? immediateOwner(parent, path) : undefined) ?? call;
}

/** `function load() { return _load.apply(…); } function _load() { _load = helper(…); return _load.apply(…); }` */
function declaredOwner({ left }: NodeOf<'AssignmentExpression'>, path: readonly Node[]): Node | undefined {
  const at = path.findIndex(isFunction);
  const [inner, block] = [path[at], path[at + 1]];
  if (!is(inner, 'FunctionDeclaration') || !isNamed(left, inner.id?.name ?? '') || !is(block, 'Program', 'BlockStatement'))
    return undefined;
  const declarations = block.body.map((statement) => (statement as { readonly declaration?: Node | null }).declaration ?? statement);
  const owner = declarations.find((other) => other !== inner && forwardsTo(other, inner.id!.name));
  if (owner !== undefined) Object.assign(inner, { type: 'EmptyStatement', id: null, params: null, body: null });
  return owner;
}

/** `function () { var _ref = helper(…); return function load() { return _ref.apply(…); }; }()` */
function immediateOwner({ id }: NodeOf<'VariableDeclarator'>, [, , , block, wrapper, call]: readonly Node[]): Node | undefined {
  const isImmediate = is(call, 'CallExpression') && unwrap(call.callee) === wrapper;
  if (!isImmediate || !is(block, 'BlockStatement') || !is(id, 'Identifier')) return undefined;
  const forwarder = block.body
    .map((statement) => (is(statement, 'ReturnStatement') ? (statement.argument ?? statement) : statement))
    .find((node) => forwardsTo(node, id.name));
  return forwarder === undefined ? undefined : Object.assign(call, { id: (forwarder as FunctionNode).id });
}

/** Whether the node is `function (…) { return name.apply(this, arguments); }`. */
function forwardsTo(node: Node, name: string): boolean {
  const [statement] = isFunction(node) && is(node.body, 'BlockStatement') ? node.body.body : [];
  const call = is(statement, 'ReturnStatement') ? statement.argument : undefined;
  return is(call, 'CallExpression') && is(call.callee, 'MemberExpression') && isNamed(call.callee.object, name);
}
