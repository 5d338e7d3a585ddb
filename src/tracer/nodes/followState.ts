// Turns the assignments that `--state` follows into the state of the thread's node: see transform/followedState.ts.

import { factProbes } from '../../model/source/factProbes.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { util } from '../patching/nodeUtil.ts';
import { guarded } from '../patching/patchMethod.ts';
import { type Path, valueAt } from '../synchronization/lockIds.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { scalarOf } from './readAnnotation.ts';

/**
 * The result of the assignment, the position in `--state`, the object with the field, the value, and whether the holder is new.
 * With 0 for that, the assignment only counts if its object is the known holder. With 2, also as long as no holder is certain.
 * With 3, the object takes the place of a holder that is not certain. With 4, it becomes the holder if its field changes while there is none.
 */
type Operands = readonly [
  result: unknown,
  position: number,
  holder: Path | 'result' | 'variable',
  value: Path | 'result' | 'field',
  isNew?: 0 | 1 | 2 | 3 | 4,
];

interface Followed {
  readonly name: string;
  /** The object that has the field, or the declaration of the variable. Undefined before the first value. */
  holder: WeakRef<object> | 'variable' | 'several' | undefined;
  /** Whether the holder is only presumed, because it was written to through a parameter or a local variable. */
  isPresumed?: boolean;
  /** Whether the value was last read from a property of the holder, which a private field is not. */
  isProperty?: boolean;
  /** The objects in variables of files that have such a field, each with its first value. */
  readonly candidates: { readonly object: WeakRef<object>; readonly first: unknown }[];
  /** Undefined before the first one. */
  value: NodeState[string] | undefined;
}

// Captured at startup, because the program may replace them.
const { create, getOwnPropertyDescriptor, hasOwn } = Object;
const { isProxy } = util.types;
const OriginalWeakRef = WeakRef;

/**
 * Extends the probe `l` by `stateAssigned`. `setState` gets all fields that have had a value, in the order of the option.
 * @param repeat - gets a function to call after each callback. It finds the changes without a probe, such as those of `Object.assign`.
 */
export function withFollowedState(
  other: LockProbe,
  fields: readonly string[],
  setState: (state: NodeState, site: number) => void,
  note: (text: string) => void,
  repeat?: (readAgain: () => void) => void,
): LockProbe {
  const followed = fields.map(
    (field): Followed => ({ name: field.slice(field.indexOf('.') + 1), holder: undefined, value: undefined, candidates: [] }),
  );

  function assign(site: number, { 0: result, 1: position, 2: holderPath, 3: valuePath, 4: isNew }: Operands): void {
    const field = followed[position]!;
    const holder = holderPath === 'variable' ? holderPath : holderPath === 'result' ? result : valueAt(holderPath);
    if (isNew === 4) {
      const first = scalarOf(readField(result as object, field.name));
      field.candidates[field.candidates.length] = { object: new OriginalWeakRef(result as object), first };
      return;
    }
    if (isNew === 3 && field.holder !== undefined && !field.isPresumed) return;
    if (field.isPresumed && isNew !== 0 && isNew !== 2) {
      field.holder = undefined;
      field.isPresumed = false;
    }
    if (field.holder === 'several' || (holder !== 'variable' && (!holder || typeof holder === 'string' || Object(holder) !== holder)))
      return;
    const isSame = typeof field.holder === 'object' ? field.holder.deref() === holder : field.holder === holder;
    field.isPresumed ||= (isNew === 2 || isNew === 3) && field.holder === undefined;
    if ((isNew === 0 || (isNew === 2 && !field.isPresumed)) && !isSame) return;
    // A variable that is declared again is another one, but an object can take the place of an earlier one.
    const isOther = holder === 'variable' ? isNew === 1 || !isSame : isNew !== 1 && !isSame;
    if (field.holder !== undefined && isOther) {
      field.holder = 'several';
      note(
        `--state ${fields[position]} is unknown, because a thread has several of them. Name the class or object, as in Node.${field.name}.`,
      );
    } else if (!isSame) field.holder = holder === 'variable' ? holder : new OriginalWeakRef(holder as object);
    const read = valuePath === 'field' ? readField(holder as object, field.name) : valuePath === 'result' ? result : valuePath[0];
    field.isProperty = valuePath === 'field';
    setValue(field, read, site);
  }

  function readAgain(): void {
    for (let position = 0; position < followed.length; position++) {
      const field = followed[position]!;
      for (let at = 0; field.holder === undefined && at < field.candidates.length; at++) {
        const object = field.candidates[at]!.object.deref();
        if (object && scalarOf(readField(object, field.name)) !== field.candidates[at]!.first)
          assign(0, [object, position, 'result', 'field', 3]);
      }
      const holder = typeof field.holder === 'object' ? field.holder.deref() : undefined;
      if (holder && (field.isProperty || (!isProxy(holder) && hasOwn(holder, field.name))))
        setValue(field, readField(holder, field.name), 0);
    }
  }

  function setValue(field: Followed, read: unknown, site: number): void {
    const scalar = field.holder === 'several' ? undefined : scalarOf(read);
    const value = scalar === undefined ? '?' : scalar;
    if (value === field.value) return;
    field.value = value;
    const state: Record<string, NodeState[string]> = create(null);
    for (let at = 0; at < followed.length; at++) if (followed[at]!.value !== undefined) state[followed[at]!.name] = followed[at]!.value!;
    setState(state, site);
  }

  repeat?.(() => guarded(readAgain));
  return (site, code, operands) => {
    if (factProbes[code] !== 'stateAssigned') return other(site, code, operands);
    guarded(() => assign(site, operands as unknown as Operands));
    return operands;
  };
}

/** NaN if only code of the program could tell. */
function readField(holder: object, name: string): unknown {
  const descriptor = isProxy(holder) ? undefined : getOwnPropertyDescriptor(holder, name);
  return descriptor !== undefined && hasOwn(descriptor, 'value') ? descriptor.value : Number.NaN;
}
