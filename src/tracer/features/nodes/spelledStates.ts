// The policy of `stateFollower.ts` without `--node-state`: records the states that the source spells, which spelledPlaces.ts has found.
//
// A place is a variable, or a field of one class or object, such as `Node.role`. It can have several holders, and `addSpelledStates.ts`
// later decides which node each belongs to. A place ends at its first value that the source does not spell, at too many holders, or if it
// changes too fast. Its probes then become idle.

import { attempt } from '../../../model/attempt.ts';
import { maxSeenFields, type SpelledStep } from '../../../model/trace/nodes.ts';
import { Budget } from '../../base/budget.ts';
import { createObject, SafeWeakMap, SafeWeakRef } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import type { Spelling } from '../messages/names/nameTexts.ts';
import { namesOf } from '../messages/names/naming.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { SpelledValues } from './spelledValues.ts';
import {
  type AssignedOperands,
  type ConstantOperands,
  hasField,
  readField,
  readHolder,
  readValue,
  type StatePolicy,
} from './stateFollower.ts';

/** `keeper` is the variable or object that has the holder, if the assignment replaces the holder or is to a variable. */
type AssignedFacts = [owner: string, keeper: unknown, isLiteral: boolean];
/** An object in a variable of the file, which may not be initialized yet. */
type FileObject = readonly [field: string, owner: string, read: () => Operand];
type FileOperands = readonly [result: null, objects: readonly FileObject[], flags: string, counters: string];

interface Field {
  readonly name: string;
  readonly values: SpelledValues;
  /** By owner. */
  readonly places: Record<string, Place>;
  readonly holders: WeakMap<object, Holder>;
}

interface Place {
  readonly field: Field;
  readonly owner: string;
  readonly holders: Holder[];
  readonly changes: Budget;
  end?: SpelledStep;
}

interface Holder {
  readonly place: Place;
  readonly id: number;
  /** Undefined for a variable. */
  object: WeakRef<object> | undefined;
  keeper: WeakRef<object> | 'variable' | undefined;
  value: unknown;
  text: string | undefined;
}

/** More objects with a field are records, and no nodes. */
const maxHolders = 16;
/** A thread keeps at most this many holders. */
const maxAllHolders = 256;
const readingsAmongNodes = new Budget(20_000, 1e5);
/** The only thread of a run has bands only if its trace is merged with others. */
const readingsAlone = new Budget(2000, 2e6);

export const spelledStatesOf: (tracer: Tracer) => SpelledStates | undefined = shared((tracer) => {
  const { recorder, contract, launch } = tracer;
  const names = contract.stateFields || contract.instances ? undefined : namesOf(tracer);
  const isFirstThread = launch.contract.externalPipes === undefined && launch.parentThreadId === null;
  const isAlone = isFirstThread && contract.start === undefined && contract.scheduler === undefined;
  return names && new SpelledStates(recorder, names.spelling, contract.scheduler !== undefined, isAlone);
});

class SpelledStates implements StatePolicy {
  readonly #recorder: Recorder;
  readonly #spelling: Spelling;
  /** Each reading of the clock advances that of a simulation. */
  readonly #isSimulated: boolean;
  readonly #fields: Record<string, Field> = createObject(null);
  readonly #holders: Holder[] = [];
  /** Reading one holder again takes about a microsecond. */
  #readings: Budget;
  #fileObjects: FileObject[] = [];
  #offers = 0;

  constructor(recorder: Recorder, spelling: Spelling, isSimulated: boolean, isAlone: boolean) {
    this.#readings = isAlone ? readingsAlone : readingsAmongNodes;
    this.#recorder = recorder;
    this.#spelling = spelling;
    this.#isSimulated = isSimulated;
  }

  /** To be called when the thread starts a worker or a child process. */
  readonly noteOtherThread = (): void => {
    this.#readings = readingsAmongNodes;
  };

  shouldReadAgain(): boolean {
    return this.#holders.length + this.#fileObjects.length > 0 && this.#readings.hasRoom(this.#recorder.clock.time);
  }

  repeat(): void {
    for (let at = 0; at < this.#holders.length; at++) {
      const holder = this.#holders[at]!;
      this.#record(holder, holder.place.end ?? 'value', 0);
    }
  }

  readAgain(): void {
    const objects = this.#fileObjects;
    if (objects.length > 0) this.#fileObjects = [];
    for (let at = 0; at < objects.length; at++) {
      const { 0: field, 1: owner, 2: read } = objects[at]!;
      const holder = attempt(read) ?? [];
      if (hasField(evaluate(holder), field)) this.assign(0, [null, field, holder, 'field', owner, null, false]);
    }
    for (let at = 0; at < this.#holders.length; at++) {
      const holder = this.#holders[at]!;
      const { end, field } = holder.place;
      this.#readings.take(this.#recorder.clock.time);
      const object = end === undefined ? holder.object?.deref() : undefined;
      if (hasField(object, field.name)) this.#set(holder, readField(object, field.name), false, 0);
    }
  }

  noteFile({ 1: objects, 2: flags, 3: counters }: FileOperands): void {
    for (let at = 0; at < objects.length; at++) this.#fileObjects[this.#fileObjects.length] = objects[at]!;
    if (flags + counters !== '' && this.#offers++ < maxSeenFields) this.#recorder.observe('changingData', 0, { flags, counters }, true);
  }

  noteConstant({ 0: value, 1: field, 2: name, 3: group }: ConstantOperands): 'idle' {
    this.#fieldOf(field).values.noteConstant(value, name, evaluate(group));
    return 'idle';
  }

  assign(site: number, operands: AssignedOperands<AssignedFacts>): 'idle' | undefined {
    const { 1: name, 3: valuePath, 4: owner, 5: keeper, 6: isLiteral } = operands;
    const field = this.#fieldOf(name);
    field.places[owner] ??= { field, owner, holders: [], changes: new Budget(1000, 1e7) };
    const place = field.places[owner];
    if (place.end !== undefined) return 'idle';

    const object = readHolder(operands);
    if (object === undefined || (valuePath === 'field' && !hasField(object, name))) return undefined;
    const known = object === 'variable' ? undefined : field.holders.get(object);
    const holder = known ?? this.#findByKeeper(place, keeper) ?? this.#addHolder(place, keeper);
    if (holder === undefined) return undefined;
    if (object !== 'variable' && (keeper !== null || known !== holder)) {
      field.holders.set(object, holder);
      holder.object = new SafeWeakRef(object);
    }
    this.#set(holder, readValue(operands, object), isLiteral, site);
    return undefined;
  }

  #findByKeeper({ holders }: Place, keeper: unknown): Holder | undefined {
    for (let at = 0; keeper !== null && at < holders.length; at++) {
      const known = holders[at]!.keeper;
      if ((typeof known === 'object' ? known.deref() : known) === keeper) return holders[at];
    }
    return undefined;
  }

  /** The assignments to a variable don't say which call has declared it, so a place can have only one variable. */
  #addHolder(place: Place, keeper: unknown): Holder | undefined {
    const { holders } = place;
    const isVariable = typeof keeper === 'string';
    if (holders.length >= (isVariable ? 1 : maxHolders) || this.#holders.length === maxAllHolders) {
      place.end = 'data';
      if (holders.length > 0) this.#record(holders[0]!, 'data', 0);
      return undefined;
    }
    const kept = isVariable ? 'variable' : isObject(keeper) ? new SafeWeakRef(keeper) : undefined;
    const holder: Holder = { place, id: holders.length, object: undefined, keeper: kept, value: place, text: undefined };
    holders[holders.length] = holder;
    this.#holders[this.#holders.length] = holder;
    return holder;
  }

  #set(holder: Holder, value: unknown, isLiteral: boolean, site: number): void {
    const { place } = holder;
    if (value === holder.value || place.end !== undefined) return;
    const text = place.field.values.textOf(value, isLiteral);
    // Data is neither recorded nor kept alive.
    holder.value = text === undefined ? undefined : value;
    if (text !== undefined && text === holder.text) return;
    holder.text = text;
    if (text === undefined) place.end = 'data';
    else if (!place.changes.take(this.#recorder.clock.time)) place.end = 'tooFast';
    this.#record(holder, place.end ?? 'value', site);
  }

  #record({ place: { field, owner }, id, text = '' }: Holder, step: SpelledStep, site: number): void {
    const fields = { step, field: field.name, owner, holder: id, text: step === 'value' ? text : '' };
    this.#recorder.observe('spelledState', site, fields, this.#isSimulated);
  }

  #fieldOf(name: string): Field {
    this.#fields[name] ??= { name, values: new SpelledValues(this.#spelling), places: createObject(null), holders: new SafeWeakMap() };
    return this.#fields[name];
  }
}
