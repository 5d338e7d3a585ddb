// Turns what the program keeps in a field of `--node-state` into a value of a state, and knows the names of its constants.

import { isRoleName } from '../../../model/source/factProbes.ts';
import type { NodeState } from '../../../model/trace/nodes.ts';
import { apply, getOwnPropertyDescriptor, hasOwn, isProxy } from '../../base/intrinsics.ts';
import { classNameOf, dataProperty, getterOf, isObject } from '../../base/properties.ts';
import { ConstantNames, type NamingRules } from './constantNames.ts';
import { scalarOf } from './readAnnotation.ts';

/** A value that two constants have gets no name. */
const naming: NamingRules = { mayName: () => true, maxNames: 256, choose: () => '' };
const descriptionOf = getterOf<string | undefined>(Symbol.prototype, 'description');

/** All nodes of a thread share it. */
export class ChosenValues {
  /** As the user has written it: `Node.role`. */
  readonly option: string;
  readonly field: string;
  readonly #isRole: boolean;
  readonly #constants = new ConstantNames(naming);

  constructor(option: string) {
    this.option = option;
    this.field = option.slice(option.indexOf('.') + 1);
    this.#isRole = isRoleName(this.field);
  }

  /** `group`: the object of which the constant is a member. An enum of TypeScript also maps its numbers back to their names. */
  noteConstant(value: unknown, name: string, group: unknown, isNamedAsEnum: boolean): void {
    const isEnum = isNamedAsEnum || (typeof value === 'number' && dataProperty(group, value) === name);
    if (isEnum || this.#isRole) this.#constants.add(value, name);
    if (isEnum) this.#constants.addMembers(group);
  }

  /** Empty unless the value is a number that one constant stands for. */
  nameOf(value: unknown): string {
    return typeof value === 'number' ? (this.#constants.nameOf(value) ?? '') : '';
  }

  read(value: unknown): NodeState[string] {
    const scalar = scalarOf(value);
    if (scalar !== undefined) return scalar;
    if (typeof value === 'symbol') return scalarOf(this.#constants.nameOf(value) || apply(descriptionOf, value, [])) || '?';
    return (isObject(value) && !isProxy(value) && scalarOf(this.#constants.nameOf(value) || this.#kindOf(value))) || '?';
  }

  /** What to follow instead of a plain object; empty for any other value. It names no key, because keys may be data. */
  adviseField(value: unknown): string {
    if (!isObject(value) || isProxy(value) || classNameOf(value) !== 'Object') return '';
    return `The state ${this.option} is unknown, because it is an object. Name one of its fields, as in ${this.field}.FIELD.`;
  }

  /** Two peers or two ballots have the same class, and an invariant must not take them for equal. */
  #kindOf(value: object): unknown {
    if (typeof value === 'function') return getOwnPropertyDescriptor(value, 'name')?.value;
    const name = classNameOf(value);
    return (this.#isRole || isRoleName(name)) && !hasOwn(globalThis, name) ? name : '';
  }
}
