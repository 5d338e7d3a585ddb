// Knows which constants the values of one field stand for, such as `Leader` for 2.

import { createObject, SafeWeakMap } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { someField } from '../instances/contents.ts';

export interface NamingRules {
  mayName(value: unknown): boolean;
  /** The most numbers and symbols that get a name. */
  readonly maxNames: number;
  /** Chooses between two names of one value. `isMember`: the later one was only found in the group of another constant. */
  choose(earlier: string, later: string, isMember: boolean): string;
}

export class ConstantNames {
  readonly #rules: NamingRules;
  readonly #names: Record<number | symbol, string> = createObject(null);
  readonly #objectNames = new SafeWeakMap<object, string>();
  readonly #groups = new SafeWeakMap<object, true>();
  #count = 0;

  constructor(rules: NamingRules) {
    this.#rules = rules;
  }

  nameOf(value: number | symbol | object): string | undefined {
    return isObject(value) ? this.#objectNames.get(value) : this.#names[value];
  }

  add(value: unknown, name: string, isMember: boolean = false): void {
    if (!this.#rules.mayName(value)) return;
    if (isObject(value)) this.#objectNames.set(value, name);
    if (typeof value !== 'number' && typeof value !== 'symbol') return;
    const earlier = this.#names[value];
    if (earlier === undefined && this.#count++ >= this.#rules.maxNames) return;
    this.#names[value] = earlier === undefined || earlier === name ? name : this.#rules.choose(earlier, name, isMember);
  }

  /** Names all members of an enum, because other files can pass those that this one never mentions. */
  addMembers(group: unknown): void {
    if (!isObject(group) || this.#groups.has(group)) return;
    this.#groups.set(group, true);
    someField(group, (member, key) => {
      if (typeof key === 'string') this.add(member, key, true);
      return false;
    });
  }
}
