// Looks up names and paths such as `order.items[0].price` in the records. No code runs.

import { unescapePreview } from '../../model/texts/previewEscapes.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { membersOf, stateOf } from './currentPreview.ts';
import { type Moment, type NamedValue, textOf } from './moment.ts';
import { isExact, isPlainKey } from './parsePreview.ts';
import { scopesAt } from './scopes.ts';

export interface Path {
  readonly name: string;
  /** A path among them is a variable that holds the key. */
  readonly keys: readonly (string | Path)[];
}

const name = String.raw`[\p{ID_Start}_$][\p{ID_Continue}$]*`;
const start = new RegExp(`^${name}`, 'u');
const member = new RegExp(String.raw`[?!]?\.(#?${name})|(?:\?\.)?\[(?:(\d+)|'([^'\\]*)'|"([^"\\]*)"|(${name}))\]`, 'guy');

/** Null for any other expression. */
export function parsePath(text: string): Path | null {
  const [first] = start.exec(text) ?? [];
  if (first === undefined) return null;
  const members = [...text.slice(first.length).matchAll(member)];
  if (first + members.map(([all]) => all).join('') !== text) return null;
  return { name: first, keys: members.map((each) => each[1] ?? each[2] ?? each[3] ?? each[4] ?? { name: each[5], keys: [] }) };
}

/** Null if the value has no record. `row`: the position within the call whose variables are meant. */
export function lookUp(moment: Moment, row: ValueIndex, path: Path): NamedValue | null {
  let value: NamedValue | null = null;
  for (const { variables } of scopesAt(moment, row, path.name)) {
    value = variables[0] ?? null;
    if (value !== null) break;
  }
  for (const each of path.keys) {
    const key = typeof each === 'string' ? each : keyOf(moment, lookUp(moment, row, each));
    const inner: NamedValue | null = value === null || key === null ? null : fieldOf(moment, value, key);
    value = inner && { ...inner, doubt: inner.doubt ?? value!.doubt };
  }
  return value;
}

function keyOf({ log }: Moment, value: NamedValue | null): string | null {
  return value?.doubt === null && isPlainKey(textOf(log, value)) ? textOf(log, value).replace(/^'(.*)'$/, '$1') : null;
}

function fieldOf(moment: Moment, holder: NamedValue, key: string): NamedValue | null {
  const text = textOf(moment.log, holder);
  if (key === 'length' && text.startsWith("'") && isExact(text))
    return { ...holder, name: key, place: null, part: String(unescapePreview(text.slice(1, -1)).length) };
  const state = stateOf(moment, holder);
  if (state === null) return null;
  const [{ parsed, seen }, found] = [state, state.member(`.${key}`)];
  const derived = (part: string): NamedValue => ({ name: key, place: null, row: seen.row, part, doubt: state.doubt });
  if (parsed === null) return found;
  if (parsed.kind === 'object')
    return (
      found ?? (parsed.name === '' && state.isComplete && !(key in {}) && !parsed.members.has(`.${key}`) ? derived('undefined') : null)
    );
  if (key !== (parsed.kind === 'array' ? 'length' : 'size') || found?.doubt === null) return found;
  if (!state.isChanged || state.doubt !== null) return derived(String(parsed.size));
  if (!state.isComplete) return found;
  const members = membersOf(state, Infinity);
  return parsed.kind !== 'array' || members.every((each, at) => each.name === String(at)) ? derived(String(members.length)) : found;
}
