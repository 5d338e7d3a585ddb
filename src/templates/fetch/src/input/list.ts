// Reads a list from bytes: text → rows → requests.

import { type Entry, type Ranges, rangeSize } from '../urls.ts';
import { keyColumns, type Pattern } from './pattern.ts';
import { planRequests, type RequestOptions } from './requests.ts';
import { peek } from './rows.ts';
import { readTable } from './table.ts';
import { type Bytes, Text } from './text.ts';

export interface ListOptions extends RequestOptions {
  readonly separator?: string | undefined;
  readonly encoding?: string | undefined;
}

export interface List {
  readonly ranges: Ranges;
  /** How the list is read, as far as it has been read. */
  describe(): string;
  /** What was skipped or is unusual so far. */
  notes(): string[];
}

const sampleLength = 60_000;

export async function readList(name: string, bytes: Bytes, pattern: Pattern | undefined, options: ListOptions): Promise<List> {
  const explain = (error: NodeJS.ErrnoException): never => {
    throw new Error(`Can't use ${name}: ${error.code?.startsWith('Z_') ? `its gzip data is cut off or damaged.` : error.message}`);
  };
  try {
    const text = new Text(options.encoding);
    const rows = await readRows(name, text.read(bytes), pattern, options);
    const { addEntries, source } = planRequests(rows, pattern, options);
    async function* readRanges() {
      try {
        const entries: Entry[] = [];
        for await (const group of rows.groups) {
          for (const row of group) {
            addEntries(row, entries);
            while (entries.length >= rangeSize) yield entries.splice(0, rangeSize);
          }
          yield entries.splice(0);
        }
      } catch (error) {
        explain(error as Error);
      }
    }
    const notes = () => Array.from(rows.notes ?? [], ([what, { count, line }]) => `${what}: ${count} (first in line ${line})`);
    const describe = () => [rows.format, source, ...notes(), text.encoding, text.isPacked && 'gzip'].filter(Boolean).join(', ');
    return { ranges: readRanges(), describe, notes };
  } catch (error) {
    return explain(error as Error);
  }
}

/** The content decides the format, because names of files are often wrong. */
async function readRows(name: string, texts: AsyncIterable<string>, pattern: Pattern | undefined, options: ListOptions) {
  // A program that writes its URLs slowly does not have to fill the sample first.
  const isEnough = (text: string) => text.length >= sampleLength || (name === 'standard input' && /:\/\/.*\n/.test(text));
  const { head, all } = await peek(texts, (chunks) => isEnough(chunks.join('')));
  const start = head.join('');
  const content = start.replace(/^\s*((#|\/\/|```).*\n\s*)*/, '');
  if (/^<(\?xml|urlset|!doctype|html)/i.test(content)) throw new Error('XML and HTML are not read. Put each URL on its own line.');
  const isArray = /^\[\s*(["{[\]]|-?\d+\s*(,|\]\s*$))/.test(content);
  if (isArray || /^\{\s*"/.test(content)) return (await import('./json.ts')).readJson(isArray, all);
  const wholeLines = isEnough(start) ? start.slice(0, start.lastIndexOf('\n') + 1) || start : start;
  return readTable(wholeLines, all, {
    ...options,
    wanted: pattern ? keyColumns(pattern, options) : [],
    isNamedCsv: /\.csv(\.gz)?$/i.test(name),
  });
}
