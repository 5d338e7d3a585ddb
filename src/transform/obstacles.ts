// Probes the functions that must finish something: request handlers, and the `write` and `transform` methods of streams.

import type { FactProbe } from '../model/source/factProbes.ts';
import { startOf } from './locks/leases.ts';
import { planProbe } from './locks/lockProbes.ts';
import { lastSegment } from './names.ts';
import { type FunctionParts, forEachChild, is, type Node } from './syntax.ts';
import type { Walk } from './walk.ts';

type FunctionNode = Node & FunctionParts;

const handlerParameters = /^(?:_?e\w*,)?(?:_|_?req(?:uest)?),(_?(?:res|response|reply))(?:,\w+)?$/;
const takesHandler = /^(?:get|post|put|patch|delete|all|use|create(?:Secure)?Server)$/;
const streamMethod = /^_?(?:write|transform)$/;
const stores = /^(?:push|unshift|add|set|on|once|subscribe|then|setTimeout|setInterval)$/;

export function planObstacleProbe(node: FunctionNode, parent: Node, walk: Walk): void {
  if (node.params.length < 2) return;
  const parameters = node.params.map((each) => (is(each, 'Identifier') ? each.name : '?'));
  const response = handlerParameters.exec(parameters.join())?.[1] ?? responseOfRoute(node, parent, parameters);
  const key = is(parent, 'ObjectProperty') && is(node, 'FunctionExpression') ? parent.key : node.key;
  const name = is(key, 'Identifier') ? key.name : '';
  const plan = (kind: FactProbe, subject: string): void => {
    const start = name === 'constructor' || walk.isLibrary(node) ? null : startOf(node.body);
    if (start) planProbe(start, kind, walk.edits.site('call', name, node), `[${subject}]`, walk);
  };
  if (response !== undefined) plan(isKept(node, response, false) ? 'responseKept' : 'unansweredRequest', response);
  else if (parameters.length === 3 && streamMethod.test(name)) plan('unfinishedWrite', 'this');
}

/** The second parameter of a function that is passed to a router or a server. The probe ignores a value that is not a response. */
function responseOfRoute(node: FunctionNode, parent: Node, parameters: readonly string[]): string | undefined {
  if (!is(parent, 'CallExpression') || parent.callee === node) return undefined;
  const [first] = parent.arguments;
  const isListener = is(first, 'StringLiteral') && first.value === 'request';
  if (!isListener && !takesHandler.test(lastSegment(parent.callee)?.name ?? '')) return undefined;
  const response = parameters[parameters.length === 4 ? 2 : 1];
  return response === '?' ? undefined : response;
}

/** Whether the response is kept for a later answer, as in long polling or after a delay. The listeners of the request itself don't count. */
function isKept(node: Node, response: string, isStored: boolean): boolean {
  if (is(node, 'Identifier')) return isStored && node.name === response;
  if (is(node, 'AssignmentExpression')) return isKept(node.right, response, true);
  // Under another name, it can't be followed.
  if (is(node, 'VariableDeclarator') && is(node.init, 'Identifier') && node.init.name === response) return true;
  const callee = is(node, 'CallExpression') ? node.callee : null;
  const owner = is(callee, 'MemberExpression') ? (lastSegment(callee.object)?.name ?? '') : '';
  const isOwn = owner === response || /^(?:req|request|res|response)$/.test(owner);
  const isStore = callee !== null && !isOwn && stores.test(lastSegment(callee)?.name ?? '');
  let found = false;
  forEachChild(node, (child) => {
    found ||= isKept(child, response, isStored || (isStore && child !== callee));
  });
  return found;
}
