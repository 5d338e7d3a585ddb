// Finds the calls that read an `AsyncLocalStorage`, directly or through functions of the same file.

import { isFunction, type Node, type NodeOf } from '../syntax.ts';
import { calledAs, calleeName, lastName, receiverOf } from './flows.ts';
import { closest, type Path } from './paths.ts';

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
