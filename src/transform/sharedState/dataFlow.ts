// Follows a value through the variables of a flow.

import { boundNames } from '../declarations.ts';
import { closest, contains, type Path } from '../paths.ts';
import { is, isFunction, type Node } from '../syntax.ts';
import { isAssigned } from './accesses.ts';
import { suspends } from './flows.ts';

/** `origin`, and the variables among the later `steps` whose values derive from it. */
export function usesOf(origin: Path, steps: readonly Path[]): readonly Path[] {
  const uses = [origin];
  const names = new Set(is(origin.node, 'ObjectProperty') ? boundNames(origin.node) : definitionAt(origin).targets);
  let hasSuspended = false;
  for (const step of steps.slice(steps.indexOf(origin) + 1)) {
    hasSuspended ||= suspends(step);
    if (is(step.node, 'Identifier') && names.has(step.node.name) && !isAssigned(step)) uses.push(step);
    const { targets, value } = definitionAt(step);
    if (targets.length === 0) continue;
    const derives = uses.some((use) => contains(value, use.node) && !isSentAway(use, value!, isFunction(step.node)));
    for (const name of targets) {
      if (derives) names.add(name);
      else if (hasSuspended) names.delete(name);
    }
  }
  return uses;
}

/** The variables among `steps` whose values derive from the parameters of a function, also through awaited calls. */
export function usesOfParameters({ node }: Path, steps: readonly Path[]): readonly Path[] {
  const uses: Path[] = [];
  const names = new Set(isFunction(node) ? node.params.flatMap(boundNames) : []);
  for (const step of steps) {
    if (is(step.node, 'Identifier') && names.has(step.node.name)) uses.push(step);
    const { targets, value } = definitionAt(step);
    if (targets.length > 0 && isAnyIn(uses, value)) for (const name of targets) names.add(name);
  }
  return uses;
}

export function isAnyIn(paths: readonly Path[], outer: Node | null | undefined): boolean {
  return paths.some(({ node }) => contains(outer, node));
}

/** The variables that get a value at a step. The parameters of a callback get theirs from the call that it is passed to. */
export function definitionAt({ node, parent }: Path): { readonly targets: readonly string[]; readonly value?: Node | null | undefined } {
  if (is(node, 'VariableDeclarator')) return { targets: boundNames(node.id), value: node.init };
  if (is(node, 'AssignmentExpression')) return { targets: boundNames(node.left), value: node };
  if (is(node, 'UpdateExpression')) return { targets: boundNames(node.argument), value: node };
  return isFunction(node) ? { targets: node.params.flatMap(boundNames), value: parent?.node } : { targets: [] };
}

/** The answer to `await request(token)` is new data, not a copy of `token`. */
function isSentAway(use: Path, value: Node, isCallback: boolean): boolean {
  const call = closest(use.parent, (node) => is(node, 'CallExpression') && node.arguments.some((each) => contains(each, use.node)));
  const awaited = isCallback ? call : closest(call, (node) => is(node, 'AwaitExpression', 'YieldExpression'));
  return awaited !== undefined && contains(value, awaited.node);
}
