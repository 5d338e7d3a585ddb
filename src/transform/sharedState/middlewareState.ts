// Finds data of a request that a middleware puts into a module-level variable, and that other functions read after an `await`.

import { hasWordPart } from '../../model/words.ts';
import { scopeOf } from '../scopes.ts';
import type { FunctionNode } from '../syntax.ts';
import { is, type Node } from '../syntax.ts';
import { type Write, writeAt } from './accesses.ts';
import { isAnyIn, usesOfParameters } from './dataFlow.ts';
import { calledAs, type Flow, lastNameOfNode, qualifiedCallee, suspends } from './flows.ts';
import { type FlowsByName, findReadBack, holdsNewest } from './overwrites.ts';
import { describeExpression } from './places.ts';
import { type Hazard, maxSteps } from './staleReads.ts';

/** Each one costs a search of the whole file. */
const maxWrites = 4;
/** In frameworks: a middleware without `next`, the method that registers it, or its event. A route may change a variable on purpose. */
const hookName = /^\.?(?:use|ext|addHook|onRequest|pre(?:Handler|Validation)|canActivate)$/;

export function findMiddlewareState(flows: readonly Flow[], functions: FlowsByName): readonly Hazard[] {
  const writes = flows.flatMap((flow) => globalWrites(flow).filter(() => isMiddleware(flow))).slice(0, maxWrites);
  return writes.flatMap((write): Hazard[] => {
    const uses = flows.flatMap((flow) => {
      const since = flow.steps.find(suspends);
      const use = since && !flow.assignments.includes(write.path) && findReadBack(write, flow, functions);
      return use ? [{ ...use, since }] : [];
    });
    return uses.length === 0 ? [] : [{ kind: 'lend', access: write }, ...uses];
  });
}

function isMiddleware({ root, calls, file }: Flow): boolean {
  const { params } = root.node as FunctionNode;
  const name = calledAs(root);
  const next = params.length > 1 && !/^\._?(?:write|transform)$/.test(name) ? lastNameOfNode(params.at(-1)) : '';
  // A callback, as opposed to `next`, gets a result or belongs to a stream.
  if (next !== '' && calls.some(({ node }) => qualifiedCallee(node) === next && node.arguments.length === 0)) return true;
  if (name === '') return registersHook(root.parent!.node);
  return hookName.test(name) || file.tree.all('Identifier').some(({ node, parent }) => node.name === name && registersHook(parent!.node));
}

function registersHook(call: Node): boolean {
  if (!is(call, 'CallExpression')) return false;
  const [event] = call.arguments;
  return hookName.test(qualifiedCallee(call)) || (is(event, 'StringLiteral') && hookName.test(event.value));
}

/** The assignments of data from the parameters to module-level variables. */
function globalWrites({ root, steps, assignments }: Flow): readonly Write[] {
  if (assignments.length === 0 || steps.length > maxSteps || (root.node as FunctionNode).params.length === 0) return [];
  return assignments
    .flatMap((step) => (is(step.parent?.node, 'ExpressionStatement') && writeAt(step)) || [])
    .filter(({ operator, keys, target, path, value }) => {
      const name = operator === '=' && keys.length === 0 ? describeExpression(target) : 'this';
      const variable = name.split('.', 1)[0];
      if (variable === 'this' || !is(scopeOf(variable!, path)?.node, 'Program')) return false;
      return isAnyIn(usesOfParameters(root, steps), value) && !hasWordPart(name, 'lastWins') && !holdsNewest(name, calledAs(root));
    });
}
