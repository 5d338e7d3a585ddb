// Finds the variables and fields of a file that may be the state of a node, without looking at what they are called.
//
//   let role = 'follower';  …  role = Role.Leader;                 a place whose values are all spelled
//   this.state = next;  …  this.state.type === 'leader'            a field of an object that is replaced as a whole

import { is, unwrap } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import type { AssignedNames } from './assignedNames.ts';
import { type Choice, choicesOf } from './spelledValues.ts';
import type { StateWrite } from './stateProbes.ts';
import { findWrites, isInConstructor, isSameTarget, isState, keyOf, lastName, mayBeObject, targetOf, type Write } from './writes.ts';

export interface SpelledWrite extends StateWrite {
  readonly choices: readonly Choice[];
}

const isSpelled = ({ kind }: Choice): boolean => kind === 'text' || kind === 'constant';
const textsOf = (choices: readonly Choice[]): ReadonlySet<string> => new Set(choices.filter(isSpelled).map(({ text }) => text));

/** O(assignments + comparisons + writes of one name²). */
export function findSpelledPlaces({ all, maybeSpelled }: AssignedNames, walk: Walk): readonly SpelledWrite[] {
  const program = walk.tree.root.node;
  const compared = findComparedFields(all, walk);
  const wanted = new Set([...maybeSpelled, ...Array.from(compared.keys(), (path) => path.split('.').at(-1)!.replace('#', ''))]);
  if (wanted.size === 0) return [];

  const byName = Map.groupBy(
    findWrites(walk, (name) => wanted.has(name)),
    lastName,
  );
  const direct: SpelledWrite[] = [];
  for (const [field, named] of byName) {
    const assigned = named.map((write) => ({ write, field, isWhole: false, choices: choicesAt(write, walk) }));
    const isChange = ({ write }: SpelledWrite): boolean => !isInConstructor(write) && (write.keys.length === 0 || !!write.path.owner);
    const isKept = (each: SpelledWrite): boolean => isChange(each) && isState(each.write, named, program);
    if (!assigned.some(({ choices }) => choices.some(isSpelled))) continue;

    const places = [...Map.groupBy(assigned, ({ write }) => `${write.scope?.start} ${write.root} ${write.keys}`).values()];
    const spelled = places.filter((place) => place.every(({ choices }) => choices.every(({ kind }) => kind !== 'data' && kind !== 'flag')));
    const variables = spelled.filter((place) => place[0]!.write.keys.length === 0);
    const fields = spelled.filter((place) => place[0]!.write.keys.length > 0);
    // Without a first value, the variables of two calls can't be told apart.
    const isDistinct = ({ write }: SpelledWrite): boolean => write.isDeclaration || write.scope === program;
    direct.push(...variables.filter((place) => place.some(isKept) && place.some(isDistinct) && hasSeveralValues(place)).flat());
    // Other files may assign further values to an object of this file.
    const isShared = fields.some((place) => place.some((each) => each.write.scope === program && isChange(each)));
    const created = fields.flatMap((place) => creationsOf(place[0]!, byName, walk));
    if (isShared || (fields.flat().some(isChange) && hasSeveralValues([...fields.flat(), ...created]))) direct.push(...fields.flat());
  }
  return [...direct, ...findWholeWrites(direct, byName, compared, walk)];
}

function valuePathOf({ path, value }: Write): IndexedPath | undefined {
  return value && childOf(path, value);
}

function choicesAt(write: Write, walk: Walk): readonly Choice[] {
  const value = valuePathOf(write);
  return value ? choicesOf(value, walk) : [{ kind: 'data', path: write.path, text: '' }];
}

/** The object literals that give the field of a write its first value. */
function creationsOf({ write, field }: SpelledWrite, byName: ReadonlyMap<string, readonly Write[]>, walk: Walk): readonly SpelledWrite[] {
  const owner = { ...write, keys: write.keys.slice(0, -1) };
  return (byName.get(lastName(owner)) ?? [])
    .filter((other) => other.value && isSameTarget(other, owner))
    .map((other) => wholeWrite(other, field, walk));
}

function wholeWrite(write: Write, field: string, walk: Walk): SpelledWrite {
  const choices = fieldsOfLiteral(valuePathOf(write)!, walk).flatMap((each) => (each.field === field ? each.choice : []));
  return { write, field, isWhole: true, choices };
}

function hasSeveralValues(writes: readonly SpelledWrite[]): boolean {
  const choices = writes.flatMap((each) => each.choices);
  return textsOf(choices).size > (choices.some(({ kind }) => kind === 'passed') ? 0 : 1);
}

/** The assignments of the objects that have a spelled field: one that is assigned directly, or that has several texts in literals and comparisons. */
function findWholeWrites(
  direct: readonly SpelledWrite[],
  byName: ReadonlyMap<string, readonly Write[]>,
  compared: ReadonlyMap<string, readonly FieldChoice[]>,
  walk: Walk,
): readonly SpelledWrite[] {
  const assigned = Map.groupBy(direct, ({ write }) => [write.root, ...write.keys].slice(0, -1).join('.'));
  return [...byName.values()].flatMap((named) => {
    const objects = named.filter(mayBeObject);
    return [...Map.groupBy(objects, ({ scope, root, keys }) => `${scope?.start} ${root} ${keys}`).values()].flatMap((place) => {
      const [first] = place as [Write];
      const path = [first.root, ...first.keys].join('.');
      const isReplaced = place.some((write) => !isInConstructor(write));
      if (!isReplaced && !assigned.has(path)) return [];

      const inLiterals = place.map((write) => fieldsOfLiteral(valuePathOf(write)!, walk));
      const known = Map.groupBy([...inLiterals.flat(), ...(compared.get(path) ?? [])], ({ field }) => field);
      const isSpelledField = (field: string): boolean => {
        const choices = known.get(field)!.map(({ choice }) => choice);
        return textsOf(choices).size > 1 && choices.every(({ kind }) => kind !== 'data' && kind !== 'flag');
      };
      const own = (assigned.get(path) ?? []).filter(({ write, field }) => isSameTarget(write, { ...first, keys: [...first.keys, field] }));
      const ofWhole = isReplaced ? [...known.keys()].filter(isSpelledField) : [];
      const isKept = ofWhole.length > 0 && isState(first, named, walk.tree.root.node);
      const fields = new Set([...own.map(({ field }) => field), ...(isKept ? ofWhole : [])]);
      return [...fields].flatMap((field) => place.map((write) => wholeWrite(write, field, walk)));
    });
  });
}

interface FieldChoice {
  readonly field: string;
  readonly choice: Choice;
}

function fieldsOfLiteral(wrapped: IndexedPath, walk: Walk): readonly FieldChoice[] {
  const literal = innermost(wrapped);
  return (is(literal.node, 'ObjectExpression') ? childrenOf(literal) : []).flatMap((path) => {
    const { node } = path;
    if (!is(node, 'ObjectProperty') || node.computed || keyOf(node.key) === '') return [];
    const choices: readonly Choice[] = node.shorthand ? [{ kind: 'data', path, text: '' }] : choicesOf(childOf(path, node.value), walk);
    return choices.map((choice) => ({ field: keyOf(node.key), choice }));
  });
}

/** By the path of an object that is assigned to, as `this.state`: the literals with which its fields are compared. */
function findComparedFields(assigned: ReadonlySet<string>, { tree }: Walk): ReadonlyMap<string, readonly FieldChoice[]> {
  const found = new Map<string, FieldChoice[]>();
  for (const path of tree.all('BinaryExpression', 'SwitchStatement')) {
    const { node } = path;
    const [subject, tests] = is(node, 'SwitchStatement')
      ? [node.discriminant, node.cases.map(({ test }) => test)]
      : [node.left, [node.right]];
    for (const test of tests) {
      const literal = test && unwrap(test);
      const target = is(literal, 'StringLiteral') ? targetOf(subject) : undefined;
      if (!is(literal, 'StringLiteral') || !target?.keys.length) continue;
      if (!assigned.has(lastName({ ...target, keys: target.keys.slice(0, -1) }))) continue;
      const object = [target.root, ...target.keys.slice(0, -1)].join('.');
      if (!found.has(object)) found.set(object, []);
      found.get(object)!.push({ field: target.keys.at(-1)!, choice: { kind: 'text', path, text: literal.value } });
    }
  }
  return found;
}
