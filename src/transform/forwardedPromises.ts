// Finds the promises that only pass on the result of another one: `new Promise((resolve, reject) => work().then(resolve, reject))`.
//
// No hook shows who holds `resolve`. But if the source gives it to one `then` alone, the new promise waits for that `then`.

import type { SiteFacts } from '../model/facts/sites.ts';
import { closest, contains, isLoop, type Path, statementOf } from './paths.ts';
import { lastNameOfNode } from './sharedState/flows.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import { inSubtree, type TreeIndex } from './treeIndex.ts';

/** The same facts for such a `new Promise` and for its `then`; none for any other call. */
export function factsOfForwarding(call: CallNode, tree: TreeIndex): SiteFacts {
  const isReaction = call.type === 'CallExpression' && is(call.arguments[0], 'Identifier');
  const creation = isReaction ? closest(tree.pathOf(call), isFunction)?.parent?.node : call;
  const reaction = creation && findForwardingCall(creation, tree);
  return reaction !== undefined && (call === creation || call === reaction) ? { forwarding: creation!.start + 1 } : {};
}

function findForwardingCall(creation: Node, tree: TreeIndex): Node | undefined {
  if (!is(creation, 'NewExpression') || lastNameOfNode(creation.callee) !== 'Promise' || creation.arguments.length !== 1) return undefined;
  const executor = unwrap(creation.arguments[0]!);
  if (!isFunction(executor) || executor.async || !executor.params.every((each) => is(each, 'Identifier'))) return undefined;

  const [resolve, reject] = executor.params.map(lastNameOfNode);
  const names = inSubtree(tree.all('Identifier'), tree.pathOf(creation)!).filter(({ node }) => contains(executor.body, node));
  const [use, ...further] = names.filter(({ node }) => node.name === resolve);
  const reaction = use?.parent?.node;
  if (further.length > 0 || !is(reaction, 'CallExpression') || lastNameOfNode(reaction.callee) !== 'then') return undefined;

  const runsOnce = closest(use, (node) => isFunction(node) || isLoop(node))!.node === executor;
  const isInChain = (path: Path): boolean => is(path.parent!.node, 'CallExpression') && statementOf(path) === statementOf(use!);
  const rejectsOnlyThere = names.every((path) => path.node.name !== reject || isInChain(path));
  return reaction.arguments[0] === use!.node && runsOnce && rejectsOnlyThere ? reaction : undefined;
}
