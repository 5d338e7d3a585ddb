// Finds the calls that read an `AsyncLocalStorage`, directly or through other functions.

import { type Bindings, originsOf } from '../bindings.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { calledAs, calleeName, lastName, receiverOf } from './flows.ts';
import { closest, type Path, scopeOf } from './paths.ts';

export interface Call extends Path {
  readonly node: NodeOf<'CallExpression'>;
}

const maxCallDepth = 4;

/** For each such call, the expression of its storage. Functions are matched by name. */
export function findStoreReads(calls: readonly Call[]): ReadonlyMap<Call, Node> {
  const reads = new Map<Call, Node>();
  const storageByFunction = new Map<string, Node>();
  for (let depth = 0; depth < maxCallDepth; depth++) {
    for (const call of calls) {
      const [name, receiver] = [lastName(call.node.callee), receiverOf(call.node.callee)];
      const storage = name === 'getStore' ? receiver : storageByFunction.get(calleeName(call.node));
      if (storage === undefined || name === '' || lastName(receiver) === 'console') continue;
      reads.set(call, storage);
      storageByFunction.set(calledAs(closest(call, isFunction)!), storage);
    }
  }
  return reads;
}

/** Relative paths, and the usual forms of path aliases and workspace packages. */
const ownModule = /^[./~#@]/;

/** The calls of what the file imports from other files of the project, or creates with such an import. */
export function findPossibleReads(calls: readonly Call[], bindings: Bindings): readonly Call[] {
  const isImported = (name: string): boolean => ownModule.test(bindings.imports.get(name)?.module ?? '');
  return calls.filter((call) => {
    const owner = ownerOf(call.node);
    const isOwn = isImported(owner) || originsOf(bindings, owner).some((origin) => isImported(ownerOf(origin)));
    return isOwn && is(scopeOf(owner, call)?.node, 'Program');
  });
}

/** `a` for `a.b.c()` and for `a()`. */
function ownerOf({ callee }: CallNode): string {
  let owner = callee;
  for (let receiver = receiverOf(owner); receiver !== undefined; receiver = receiverOf(owner)) owner = receiver;
  return lastName(owner);
}
