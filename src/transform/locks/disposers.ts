// Finds the `using` declaration whose disposal releases the result of an `await`: directly, or through a `DisposableStack`.
//
//     using guard = await mutex.lock();
//     stack.use(await mutex.lock());                                      `stack` is declared with `using`
//     const release = await mutex.lock(); stack.defer(release);           also `stack.defer(() => release())`
//     const client = await pool.connect(); stack.adopt(client, …);
//     __addDisposableResource(env, await mutex.lock(), false);            a compiler has replaced `using`

import { calleeName } from '../names.ts';
import { closest, contains, type Path } from '../paths.ts';
import { isUsing } from '../resources.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Awaited } from './functionIndex.ts';
import { methodOf } from './lockCall.ts';

/** The functions of TypeScript, esbuild and swc that add a resource to a list, and that dispose of that list. */
const addsResource = /^(?:__addDisposableResource|__using|_ts_add_disposable_resource)$/;
const disposesResources = /^(?:__disposeResources|__callDispose|_ts_dispose_resources)$/;

export interface Disposer {
  /** The variable that is declared with `using`, or the call that a compiler has made of its disposal. */
  readonly node: Node;
  readonly isStack: boolean;
}

/** A call such as `stack.use(…)`, and the declarator of its stack. */
export interface Registration {
  readonly call: CallNode;
  readonly stack: Node;
}

/** Returns the registrations in one function. A stack that is moved is left out, because its disposal releases nothing. */
export function findRegistrations(root: IndexedPath, tree: TreeIndex): readonly Registration[] {
  const isOwn = (path: IndexedPath): boolean => (path.owner ?? tree.root) === root;
  const declarations = inSubtree(tree.all('VariableDeclaration'), root).filter((path) => isUsing(path.node) && isOwn(path));
  return declarations.flatMap(({ node, parent }) =>
    node.declarations.filter(createsStack).flatMap((stack) => {
      const calls = inSubtree(tree.all('CallExpression'), parent!).filter((path) => isMethodOf(path.node, stack));
      if (calls.some((path) => methodOf(path.node) === 'move')) return [];
      return calls
        .filter((path) => isOwn(path) && /^(?:use|adopt|defer)$/.test(methodOf(path.node)))
        .map((path) => ({ call: path.node, stack }));
    }),
  );
}

/** `releases`: the calls of the function that release what was awaited. */
export function disposerOf(
  { node, consumer, handle }: Awaited,
  releases: readonly Node[],
  registrations: readonly Registration[],
  tree: TreeIndex,
): Disposer | undefined {
  if (is(consumer.node, 'VariableDeclarator') && isUsing(consumer.parent!.node)) return { node: consumer.node, isStack: false };
  if (is(consumer.node, 'CallExpression') && addsResource.test(methodOf(consumer.node))) return compiledDisposerOf(consumer, tree);

  const registration = registrations.find(({ call }) => {
    const argument = call.arguments[0] && unwrap(call.arguments[0]);
    if (argument === node) return true;
    if (call.start < node.end || !contains(blockOf(consumer), call)) return false;
    const isHandle = is(argument, 'Identifier') && argument.name === handle;
    return isHandle || releases.some((release) => contains(argument, release));
  });
  return registration && { node: registration.stack, isStack: true };
}

/** It is in the `finally` block of the innermost `try` statement. */
function compiledDisposerOf(registration: Path, tree: TreeIndex): Disposer | undefined {
  const statement = closest(registration, (node) => is(node, 'TryStatement'))?.node;
  const finalizer = is(statement, 'TryStatement') && statement.finalizer ? tree.pathOf(statement.finalizer) : undefined;
  const disposal = finalizer && inSubtree(tree.all('CallExpression'), finalizer).find(({ node }) => disposesResources.test(methodOf(node)));
  return disposal && { node: disposal.node, isStack: true };
}

function createsStack({ init }: NodeOf<'VariableDeclarator'>): boolean {
  const value = init && unwrap(init);
  return is(value, 'NewExpression') && calleeName(value.callee).endsWith('DisposableStack');
}

function isMethodOf({ callee }: CallNode, { id }: NodeOf<'VariableDeclarator'>): boolean {
  return is(callee, 'MemberExpression') && is(callee.object, 'Identifier') && is(id, 'Identifier') && callee.object.name === id.name;
}

function blockOf(path: Path): Node {
  return closest(path, (node, { parent }) => is(node, 'BlockStatement') || parent === undefined)!.node;
}
