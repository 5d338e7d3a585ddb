// Decides whether a method acquires or releases a lock: by its verb, or by its code if that is in the same file.

import { startsWithWord } from '../../model/words.ts';
import { isFunction } from '../syntax.ts';
import type { Walk } from '../walk.ts';

interface OwnMethods {
  readonly acquiring: ReadonlySet<string>;
  readonly releasing: ReadonlySet<string>;
}

const maxMethodLength = 600;
const methodsByWalk = new WeakMap<Walk, OwnMethods>();

export function acquires(method: string, walk: Walk): boolean {
  if (/^[#_]?(?:wait|enter|down|connect)$|\wLock$/.test(method) || startsWithWord(method, 'acquire')) return true;
  return ownMethodsOf(walk).acquiring.has(method);
}

export function releases(method: string, walk: Walk): boolean {
  if (/^[#_]?(?:signal|leave|up|free)$|\wUnlock$/.test(method) || startsWithWord(method, 'release')) return true;
  return ownMethodsOf(walk).releasing.has(method);
}

function ownMethodsOf(walk: Walk): OwnMethods {
  if (!methodsByWalk.has(walk)) methodsByWalk.set(walk, findOwnMethods(walk));
  return methodsByWalk.get(walk)!;
}

/** One adds the resolver of a promise to a list, and the other takes the first one out. With parameters, they would pass items. */
function findOwnMethods({ source, bindings }: Walk): OwnMethods {
  const methods = [...(source.includes('.shift()') ? bindings.values : [])].flatMap(([name, [value]]) => {
    if (!isFunction(value!) || value.params.length > 0 || value.end - value.start > maxMethodLength) return [];
    const code = source.slice(value.start, value.end);
    const joined = /\bPromise\b/.test(code) ? /([\w$#]+)\.push\(/.exec(code)?.[1] : undefined;
    return { name, joined, served: /([\w$#]+)\.shift\(\)/.exec(code)?.[1] };
  });
  const [joined, served] = [new Set(methods.map((each) => each.joined)), new Set(methods.map((each) => each.served))];
  const namesOf = (found: typeof methods): ReadonlySet<string> => new Set(found.map(({ name }) => name));
  return {
    acquiring: namesOf(methods.filter((each) => each.joined && !each.served && served.has(each.joined))),
    releasing: namesOf(methods.filter((each) => each.served && !each.joined && joined.has(each.served))),
  };
}
