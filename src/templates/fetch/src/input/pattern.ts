// Patterns of URLs: ranges such as {1..100} and {0..900..100}, lists such as {a,b}, and columns such as {id}.

import { fromIterable, type Input, type Request } from '../urls.ts';

/** The name of a column, or its number. */
export const placeholder = /\{([\p{L}\d_](?:[\p{L}\d_ -]|\.(?!\.))*)\}/gu;

interface Choice {
  readonly count: number;
  at(index: number): string;
}

export interface Pattern extends Choice {
  /** Their placeholders remain in the results of `at`. */
  readonly columns: readonly string[];
}

export const columnsIn = (text: string): string[] => Array.from(text.matchAll(placeholder), ([, name]) => name);

type Details = Pick<Request, 'headers'> & { readonly body?: string | undefined };

/** The columns that tell the requests of a list apart: those of the URL, or else of the body, or else of the headers. */
export function keyColumns({ columns }: Pattern, { body = '', headers = {} }: Details): readonly string[] {
  return [columns, columnsIn(body)].find(({ length }) => length > 0) ?? Object.values(headers).flatMap(columnsIn);
}

/** Several ranges and lists give all their combinations. The last one changes fastest. */
export function parsePattern(pattern: string): Pattern {
  const parts = pattern.split(/(\{[^{}]*\})/).map(parsePart);
  const count = parts.reduce((product, part) => product * part.count, 1);
  function at(index: number): string {
    let [text, rest] = ['', index];
    for (let position = parts.length - 1; position >= 0; position--) {
      text = parts[position].at(rest % parts[position].count) + text;
      rest = Math.floor(rest / parts[position].count);
    }
    return text;
  }
  return { count, at, columns: columnsIn(pattern) };
}

function parsePart(text: string): Choice {
  const [, first, last, step = '1'] = /^\{(\d+)\.\.(\d+)(?:\.\.([1-9]\d*))?\}$/.exec(text) ?? [];
  if (first !== undefined && BigInt(first) <= BigInt(last)) {
    const [start, stride] = [BigInt(first), BigInt(step)];
    const count = Number((BigInt(last) - start) / stride) + 1;
    return { count, at: (index) => String(start + BigInt(index) * stride).padStart(first.length, '0') };
  }
  const items = text.slice(1, -1).split(',');
  if (/^\{[^"]*,[^"]*\}$/.test(text) && !text.includes('..')) return { count: items.length, at: (index) => items[index].trim() };
  const unknown = /\{[^{}]*\}|[{}]|\[(\d+-\d+|[a-z]-[a-z])(:\d+)?\]/i.exec(text.replace(placeholder, ''))?.[0];
  if (unknown === undefined) return { count: 1, at: () => text };
  const known = 'Expected an ascending range such as {1..100} or {0..900..100}, a list such as {a,b}, or a column such as {id}.';
  throw new Error(`Unknown pattern ${unknown}. ${known} To send it as it is, write ${encodeURI(unknown)}.`);
}

export function fromPattern(text: string, details?: Omit<Request, 'url'>): Input {
  const { count, at, columns } = parsePattern(text);
  if (columns.length > 0) throw new Error(`{${columns[0]}} is a column, so name a file after the pattern. A range looks like {1..100}.`);
  function* generate() {
    for (let index = 0; index < count; index++) yield details ? { ...details, url: at(index) } : at(index);
  }
  return fromIterable(generate(), count);
}
