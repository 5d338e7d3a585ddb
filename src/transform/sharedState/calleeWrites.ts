// Treats the call of a function from the same file as the assignment that the function makes.

import { hasWord } from '../../model/words.ts';
import { is } from '../syntax.ts';
import { isCall, readAt, type Write, writeAt } from './accesses.ts';
import { startsWork } from './classify.ts';
import { isAnyIn, usesOfParameters } from './dataFlow.ts';
import { calleeName, type Flow, lastName, receiverOf, suspends } from './flows.ts';
import { type FlowsByName, findLateResult } from './overwrites.ts';
import { type Path, scopeOf } from './paths.ts';
import { isSamePlace } from './places.ts';
import { checksSharedState, findStaleRead, type Hazard, stepsBefore } from './staleReads.ts';

/** Longer functions are no simple initializers or setters. */
const maxCalleeSteps = 100;
const maxWrites = 3;

/** `if (!this.token) await this.refresh();` and `const hits = await search(text); show(hits);` */
export function findCalleeWrite(index: number, flow: Flow, functions: FlowsByName): readonly Hazard[] {
  const path = flow.steps[index]!;
  const call = is(path.node, 'AwaitExpression') ? path.node.argument : path.node;
  if (!is(path.parent?.node, 'ExpressionStatement') || !is(call, 'CallExpression')) return [];
  const [callee, receiver] = [functions.get(calleeName(call)), receiverOf(call.callee)];
  if (!callee || callee === flow || callee.steps.length > maxCalleeSteps || (receiver && !is(receiver, 'ThisExpression'))) return [];
  const isVisible = (write: Write): boolean => (is(write.owner, 'ThisExpression') ? receiver !== undefined : isInScope(write, path));
  for (const write of blindWrites(callee).filter(isVisible).slice(0, maxWrites)) {
    const steps = stepsBefore(index, flow);
    if (call !== path.node && followsWork(write, callee)) {
      const value = write.value?.type.endsWith('Literal') ? write.value : undefined;
      const hazard = findStaleRead({ ...write, path, value }, [...steps, path], flow);
      if (hazard?.kind === 'act') return [hazard];
    } else if (isSetter(write, callee) && !checksSharedState(steps, write, flow))
      return findLateResult({ ...write, path, value: call }, steps, flow);
  }
  return [];
}

const writesByFlow = new WeakMap<Flow, readonly Write[]>();

/** The assignments of a function that checks no shared state. */
function blindWrites(flow: Flow): readonly Write[] {
  if (!writesByFlow.has(flow)) {
    const writes = flow.steps.flatMap((step) => writeAt(step) ?? []).filter((write) => !isCall(write));
    const isBlind = writes.every((write) => !/^[?|]{2}=/.test(write.operator) && !checksSharedState(flow.steps, write, flow));
    writesByFlow.set(flow, isBlind ? writes.filter(({ operator, keys }) => operator === '=' && keys.length === 0) : []);
  }
  return writesByFlow.get(flow)!;
}

function isInScope({ owner, name, path }: Write, at: Path): boolean {
  const variable = owner === undefined ? name : lastName(owner);
  const scope = scopeOf(variable, path);
  return (owner === undefined || is(owner, 'Identifier')) && scope !== undefined && scope === scopeOf(variable, at);
}

function followsWork({ path }: Write, { steps }: Flow): boolean {
  return steps.slice(0, steps.indexOf(path)).some((step) => is(step.node, 'AwaitExpression') && startsWork(step));
}

function isSetter(write: Write, { root, steps }: Flow): boolean {
  if (hasWord(write.name, 'lastWins') || steps.some((step) => suspends(step) || isSamePlace(readAt(step), write))) return false;
  return isAnyIn(usesOfParameters(root, steps), write.value);
}
