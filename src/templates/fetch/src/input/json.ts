// Reads a JSON array or JSON Lines as rows. The fields of objects are the columns.

import { Tokenizer, TokenParser } from '@streamparser/json';
import { ListError, peek, type Row, type Rows } from './rows.ts';

const maxLineLength = 10_000_000;
const { rawJSON, isRawJSON } = JSON as unknown as { rawJSON(text: string): unknown; isRawJSON(value: unknown): boolean };

/** A number would turn a long ID into another one, the versions 1.0 and 1.10 into 1 and 1.1, 0.0000001 into 1e-7, and 1e3 into 1000. */
const isFragile = /[\d.]{15}|\.0{6}|\.\d*0\b|\b\d+e[-+]?\d+\b|-0\b/i;
const toNumber = (text: string): unknown => (isFragile.test(text) ? rawJSON(text) : Number(text));

type ToRow = (line: number, value: unknown) => Row;

export async function readJson(isArray: boolean, texts: AsyncIterable<string>): Promise<Rows> {
  const names: string[] = [];
  const indexes = new Map<string, number>();
  const toCell = (value: unknown) => (typeof value === 'string' ? value.trim() : value === null ? '' : JSON.stringify(value));

  function toRow(line: number, value: unknown): Row {
    if (Array.isArray(value)) return { line, cells: value.map(toCell) };
    if (typeof value !== 'object' || value === null || isRawJSON(value)) return { line, cells: [toCell(value)] };
    const cells: string[] = [];
    for (const [name, field] of Object.entries(value)) {
      if (!indexes.has(name)) indexes.set(name, names.push(name) - 1);
      cells[indexes.get(name)!] = toCell(field);
    }
    return { line, cells: Array.from(cells, (cell) => cell ?? '') };
  }

  const { head, all } = await peek((isArray ? readArray : readLines)(texts, toRow), (groups) => groups.at(-1)!.length > 0);
  return { format: isArray ? 'a JSON array (each item counts as a line)' : 'JSON Lines', names, sample: head.flat(), groups: all };
}

async function* readArray(texts: AsyncIterable<string>, toRow: ToRow): AsyncGenerator<Row[]> {
  const tokenizer = Object.assign(new Tokenizer(), { parseNumber: toNumber }) as Tokenizer;
  const parser = new TokenParser({ paths: ['$.*'], keepStack: false });
  const rows: Row[] = [];
  let count = 0;
  tokenizer.onToken = (token) => parser.write(token);
  parser.onValue = ({ value }) => void rows.push(toRow(++count, value));
  for await (const text of texts) {
    try {
      tokenizer.write(text);
    } catch {
      if (parser.isEnded) throw new Error('text follows the JSON array. Expected one array, or one object on each line.');
      throw new ListError(count + 1, 'the array is not valid JSON at this item. Expected one array, without comments or a last comma.');
    }
    yield rows.splice(0);
  }
  if (!parser.isEnded) throw new ListError(count + 1, 'the JSON array is cut off at this item.');
}

async function* readLines(texts: AsyncIterable<string>, toRow: ToRow): AsyncGenerator<Row[]> {
  const keepLong = (_: string, value: unknown, context?: { source: string }) =>
    typeof value === 'number' ? toNumber(context!.source) : value;
  let [rest, line] = ['', 0];
  function read(text: string): Row | [] {
    line++;
    if (/^\s*(#|\/\/|```|$)/.test(text)) return [];
    try {
      return toRow(line, JSON.parse(text, isFragile.test(text) ? keepLong : undefined));
    } catch {
      throw new ListError(line, 'this is not valid JSON. Expected one array, or one complete object on each line, as from jq -c.');
    }
  }
  for await (const text of texts) {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    yield lines.flatMap(read);
    if (rest.length > maxLineLength) throw new ListError(line + 1, 'the line is too long. Expected one array, or one object on each line.');
  }
  yield [rest].flatMap(read);
}
