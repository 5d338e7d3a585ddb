// Compares an object of Node.js with the members that privateParts.ts lists for it.

import { getPrototypeOf } from './intrinsics.ts';
import { isObject, symbolOf } from './properties.ts';

/** @throws TypeError that names each member that is missing or has another type */
export function checkShape(name: string, owner: unknown, members: string): void {
  const changed = members.split(/(?<=\S)\s+(?![^[]*\])/).filter((member) => !member.split('|').some((path) => hasPath(owner, path)));
  if (changed.length > 0) throw new TypeError(`Node.js ${process.versions.node} has changed or removed ${changed.join(', ')} of ${name}`);
}

function hasPath(owner: unknown, path: string): boolean {
  const isFunction = path.endsWith('()');
  const steps = path.replace('()', '').split(/\.(?![^[]*\])/);
  let value = owner;
  for (let at = 0; at < steps.length; at++) {
    if (!isObject(value)) return false;
    const step = steps[at]!;
    const key = findKey(value, step.replace('?', ''));
    if (key === undefined) return step.endsWith('?');
    // Reading a property could run a getter of the program.
    if (at === steps.length - 1 && !isFunction) return true;
    value = (value as Record<PropertyKey, unknown>)[key];
  }
  return typeof value === 'function';
}

function findKey(owner: object, name: string): PropertyKey | undefined {
  if (!name.startsWith('[')) return name in owner ? name : undefined;
  for (let at: object | null = owner; at !== null; at = getPrototypeOf(at)) {
    const symbol = symbolOf(at, name.slice(1, -1));
    if (symbol !== undefined) return symbol;
  }
  return undefined;
}
