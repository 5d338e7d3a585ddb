// Finds the `using` declaration whose disposal releases the result of an `await`: directly, or through a `DisposableStack`.
//
//     using guard = await mutex.lock();
//     stack.use(await mutex.lock());                                      `stack` is declared with `using`
//     const release = await mutex.lock(); stack.defer(release);           also `stack.defer(() => release())`
//     const client = await pool.connect(); stack.adopt(client, …);

import { calleeName } from '../names.ts';
import { closest, consumerOf, contains, type Path } from '../paths.ts';
import { isUsing } from '../resources.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Awaited } from './functionIndex.ts';
import { methodOf } from './lockCall.ts';

export interface Disposer {
  /** The variable that is declared with `using`. */
  readonly declarator: Node;
  readonly isStack: boolean;
}

/** A call such as `stack.use(…)`, and the declarator of its stack. */
export interface Registration {
  readonly call: CallNode;
  readonly stack: Node;
}

/** Those of one function. A stack that is moved is left out, because its disposal releases nothing. */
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
  { node, handle }: Awaited,
  releases: readonly Node[],
  registrations: readonly Registration[],
  tree: TreeIndex,
): Disposer | undefined {
  const consumer = consumerOf(tree.pathOf(node)!);
  if (is(consumer.node, 'VariableDeclarator') && isUsing(consumer.parent!.node)) return { declarator: consumer.node, isStack: false };

  const registration = registrations.find(({ call }) => {
    const argument = call.arguments[0] && unwrap(call.arguments[0]);
    if (argument === node) return true;
    if (call.start < node.end || !contains(blockOf(consumer), call)) return false;
    const isHandle = is(argument, 'Identifier') && argument.name === handle;
    return isHandle || releases.some((release) => contains(argument, release));
  });
  return registration && { declarator: registration.stack, isStack: true };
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
