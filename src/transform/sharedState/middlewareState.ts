// Finds data of a request that a middleware puts into a module-level variable, and that other functions read after an `await`.

import { is, isFunction } from '../syntax.ts';
import { type Write, writeAt } from './accesses.ts';
import { isAnyIn, usesOfParameters } from './dataFlow.ts';
import { type Flow, lastName, suspends } from './flows.ts';
import { type FlowsByName, findReadBack, lastWinsName, perCallName } from './overwrites.ts';
import { scopeOf } from './paths.ts';
import { describeExpression } from './places.ts';
import { type Hazard, maxSteps } from './staleReads.ts';

/** Each one costs a search of the whole file. */
const maxWrites = 4;

export function findMiddlewareState(flows: readonly Flow[], functions: FlowsByName): readonly Hazard[] {
  const writes = flows.filter(isMiddleware).flatMap(requestWrites).slice(0, maxWrites);
  return writes.flatMap((write): Hazard[] => {
    const uses = flows.flatMap((flow) => {
      const since = flow.steps.find(suspends);
      const use = since && !flow.steps.includes(write.path) && findReadBack(write, flow, functions);
      return use ? [{ ...use, since }] : [];
    });
    return uses.length === 0 ? [] : [{ kind: 'lend', access: write }, ...uses];
  });
}

function isMiddleware({ root: { node }, steps }: Flow): boolean {
  return (
    isFunction(node) && /^(?:req|request|ctx),(?:\w+,)?(?:next|done)$/.test(node.params.map(lastName).join()) && steps.length <= maxSteps
  );
}

function requestWrites({ root, steps }: Flow): readonly Write[] {
  const uses = usesOfParameters(root, steps);
  return steps
    .flatMap((step) => (is(step.parent?.node, 'ExpressionStatement') && writeAt(step)) || [])
    .filter(({ operator, keys, target, path, value }) => {
      const name = describeExpression(target);
      const isGlobal = is(scopeOf(name.split('.')[0]!, path)?.node, 'Program');
      return (
        operator === '=' && keys.length === 0 && isGlobal && perCallName.test(name) && !lastWinsName.test(name) && isAnyIn(uses, value)
      );
    });
}
