// Finds data of a request that a middleware puts into a module-level variable, and that other functions read after an `await`.

import { is, isFunction } from '../syntax.ts';
import { type Write, writeAt } from './accesses.ts';
import { isAnyIn, usesOfParameters } from './dataFlow.ts';
import { calledAs, calleeName, type Flow, lastName, suspends } from './flows.ts';
import { type FlowsByName, findReadBack, lastWinsName, perCallName } from './overwrites.ts';
import { scopeOf } from './paths.ts';
import { describeExpression } from './places.ts';
import { type Hazard, maxSteps } from './staleReads.ts';

/** Each one costs a search of the whole file. */
const maxWrites = 4;
/** Of a middleware without `next`, or of the method that registers it. A route may change a variable for all requests on purpose. */
const hookName = /^\.?(?:use|ext|onRequest|pre(?:Handler|Validation)|auth(?:enticate|orize)?|canActivate)$|(?:Hook|[mM]iddleware)$/;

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

function isMiddleware({ root, steps }: Flow): boolean {
  if (!isFunction(root.node) || steps.length > maxSteps) return false;
  const parameters = root.node.params.map(lastName).join();
  const name = calledAs(root) || (root.parent ? calleeName(root.parent.node) : '');
  return /^(?:req|request|ctx|context|c)\b/.test(parameters) && (/,(?:next|done)$/.test(parameters) || hookName.test(name));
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
