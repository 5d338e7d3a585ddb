// Finds the calls that read an `AsyncLocalStorage`, directly or through other functions.

import { wordsOf } from '../../model/wordsOf.ts';
import { is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { calledAs, calleeName, type Flow, lastName, receiverOf } from './flows.ts';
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

const contextWords = /\b(?:log|logger|audit|context|ctx|current|tenant|(?:request|req|trace|correlation|user) id)\b/;

/** The calls of functions from other files whose names suggest that they read a store. */
export function findPossibleReads(calls: readonly Call[], flows: readonly Flow[]): readonly Call[] {
  const own = new Set(flows.map(({ root }) => calledAs(root)));
  return calls.filter((call) => {
    const { callee } = call.node;
    const owner = lastName(receiverOf(callee) ?? callee);
    if (own.has(calleeName(call.node)) || !contextWords.test(wordsOf(`${owner}.${lastName(callee)}`))) return false;
    return is(scopeOf(owner, call)?.node, 'Program');
  });
}
