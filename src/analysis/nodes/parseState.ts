// Reads the JSON of a state. Predicates and exports get its numbers, and people see the names of the constants for them.

import { attempt } from '../../model/attempt.ts';
import { parseCleanJson } from '../../model/texts/cleanText.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { constantNamesKey, maxValueFields, type NodeState } from '../../model/trace/nodes.ts';

/** By field: the class or the object that has it. For a variable, this is no identifier. */
export type Owners = ReadonlyMap<string, string>;

const constantNames = new WeakMap<NodeState, NodeState>();
const spelledOrigins = new WeakMap<NodeState, { readonly source: SourceIndex; readonly owners: Owners }>();

/** A trace is untrusted. The result is frozen, because the user's predicates get it. */
export function parseState(json: string): NodeState {
  const parsed = Object(attempt(() => parseCleanJson(json)));
  const fields = Object.entries(parsed).filter(([, value]) => value === null || typeof value !== 'object');
  const state = Object.freeze(Object.fromEntries(fields.slice(0, maxValueFields))) as NodeState;
  const names = Object.entries(Object(parsed[constantNamesKey])).filter(
    ([field, name]) => typeof state[field] === 'number' && typeof name === 'string',
  );
  if (names.length > 0) constantNames.set(state, Object.fromEntries(names) as NodeState);
  return state;
}

/** By field: the constant that its number stands for. Undefined if no field has one. */
export function constantNamesOf(state: NodeState): NodeState | undefined {
  return constantNames.get(state);
}

/** Marks a state as one that the source spells. `source`: its assignment, or 0. */
export function spelledStateOf(state: NodeState, source: SourceIndex, owners: Owners): NodeState {
  spelledOrigins.set(state, { source, owners });
  return state;
}

/** Undefined unless the source spells the state. Any other one has an event with its line. */
export function sourceOfSpelled(state: NodeState | undefined): SourceIndex | undefined {
  return state && spelledOrigins.get(state)?.source;
}

/** Undefined unless the source spells the state. */
export function ownersOfSpelled(state: NodeState): Owners | undefined {
  return spelledOrigins.get(state)?.owners;
}

export function shownState(state: NodeState): NodeState {
  return constantNames.has(state) ? { ...state, ...constantNames.get(state) } : state;
}
