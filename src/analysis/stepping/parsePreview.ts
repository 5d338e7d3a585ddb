// Takes the preview of an object apart. See tracer/features/values/previews.ts for its forms.

import { mask } from '../../model/texts/secrets.ts';

export interface ParsedPreview {
  readonly kind: 'object' | 'array' | 'map' | 'set';
  /** The name of its class; empty for a plain object or an array. */
  readonly name: string;
  /** The previews of its members, by the keys of their places. Those that start with `?` have a key that a preview does not identify. */
  readonly members: ReadonlyMap<string, string>;
  readonly isComplete: boolean;
  /** Of an array, a map or a set. */
  readonly size: number | null;
}

const quoted = String.raw`'(?:[^'\\]|\\.)*'`;
const tokens = new RegExp(String.raw`${quoted}|[[\]{}()]|, | => |: `, 'g');
/** The tracer writes none that is nearly as long. */
const maxLength = 2000;

/** Whether two values with this preview are equal: it is a primitive that is neither shortened nor masked. */
export function isExact(preview: string): boolean {
  return (
    /^(?:-?\d[\d.]*(?:e[+-]\d+|n)?|-?Infinity|NaN|true|false|null|undefined|'(?:[^\\…]|\\.)*')$/.test(preview) && !preview.includes(mask)
  );
}

/** Whether it names a place. The place of an escaped key also has the identity of that text. */
export function isPlainKey(preview: string): boolean {
  return isExact(preview) && !preview.includes('\\');
}

export function isPrimitive(preview: string): boolean {
  return isExact(preview) || /^(?:'|Symbol\(|string\(|…n)/.test(preview);
}

/** Null if it lists no members, as that of a primitive, a function or a promise. */
export function parsePreview(preview: string): ParsedPreview | null {
  if (preview.length > maxLength || preview.startsWith("'")) return null;
  if (preview.startsWith('[')) return parseArray(split(preview.slice(1, -1), ', '));
  const [, name = '', size, body] = /^([^\s({]*)(?:\((\d+)\))? ?(?:\{ (.*) \}|\{\})?$/.exec(preview) ?? [];
  if (body === undefined && preview !== '{}' && !/^\w*(?:Map|Set)\(0\)$/.test(preview)) return null;
  const all = split(body ?? '', ', ');
  const pairs = all.filter((each) => each !== '…').map((each) => split(each, size === undefined ? ': ' : ' => '));
  const kind = size === undefined ? 'object' : pairs[0]?.length === 2 || name.endsWith('Map') ? 'map' : 'set';
  const members = new Map(pairs.map(([key = '', value = key], at) => [keyOf(kind, key, at), value]));
  return { kind, name, members, isComplete: pairs.length === all.length, size: size === undefined ? null : Number(size) };
}

function keyOf(kind: ParsedPreview['kind'], key: string, position: number): string {
  if (kind === 'object' && !key.startsWith("'")) return `.${key}`;
  return !isPlainKey(key) ? `?${key} ${position}` : kind === 'object' ? `.${key.slice(1, -1)}` : `=${key} 0`;
}

function parseArray(parts: readonly string[]): ParsedPreview {
  const more = Number(/^… (\d+) more$/.exec(parts.at(-1) ?? '')?.[1] ?? 0);
  const members = new Map((more > 0 ? parts.slice(0, -1) : parts).map((each, at) => [`.${at}`, each]));
  return { kind: 'array', name: '', members, isComplete: more === 0, size: members.size + more };
}

/** Only outside of quotes and brackets. */
function split(text: string, separator: string): readonly string[] {
  const parts: string[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if (token.length === 1) depth += '[{('.includes(token) ? 1 : -1;
    if (depth !== 0 || token !== separator) continue;
    parts.push(text.slice(start, index));
    start = index + token.length;
  }
  return text === '' ? [] : [...parts, text.slice(start)];
}
