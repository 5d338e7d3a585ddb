// Notices when an invariant looks up a node that is not among the states that it got.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { Invariant } from './nodes.ts';

const maxListed = 20;

/** Such a lookup reaches the prototype of `nodes`. So `nodes` itself needs no proxy, which `structuredClone` would refuse. */
export function watchMissedNames({ name, holds }: Invariant, onMiss: (name: string) => void): Invariant {
  const note = (target: object, key: string | symbol): object => {
    if (typeof key === 'string' && key !== 'toJSON' && !(key in target)) onMiss(key);
    return target;
  };
  const traps: ProxyHandler<object> = {
    get: (target, key) => Reflect.get(note(target, key), key),
    has: (target, key) => key in note(target, key),
  };
  const prototype = new Proxy({}, traps);
  return { name, holds: (nodes) => holds(Object.freeze(Object.setPrototypeOf({ ...nodes }, prototype))) };
}

export function describeUnknownName(invariant: string, unknown: string, names: readonly string[]): TranslatableText {
  const listed = names.slice(0, maxListed).map((name) => JSON.stringify(name));
  if (names.length > maxListed) listed.push('…');
  return translatableText(
    '{0} reads the node {1}, but no node has that name. Use one of these names: {2}.',
    invariant,
    JSON.stringify(unknown),
    listed.join(', '),
  );
}
