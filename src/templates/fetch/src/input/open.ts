// Opens the sources that the command line names. A file is checked completely before its first request.
// Its requests then wait in a temporary file, so what is fetched is what was checked.

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { addOrigin } from '../features/headerOrigins.ts';
import { createSpool } from '../features/spool.ts';
import { fromIterable, type Input, isUrl, type Range, type Ranges } from '../urls.ts';
import { findDuplicates, isAscending } from './duplicates.ts';
import type { ListOptions } from './list.ts';
import { columnsIn, fromPattern, keyColumns, type Pattern, parsePattern } from './pattern.ts';
import { Notes } from './rows.ts';

export interface InputOptions extends ListOptions {
  /** Whether to drop duplicates. */
  readonly unique?: boolean | undefined;
}

export interface OpenInput extends Input {
  /** How the input is read. */
  readonly description: string;
  /** The number of duplicates so far. */
  duplicates(): number;
  /** For a list that can be read only once: what was skipped or is unusual so far. */
  notes?(): string[];
}

export const counted = (count: number, noun: string) => `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;

/** Opens a pattern, a list, a pattern with a list, or a module whose default export generates URLs. `-` is standard input. */
export async function openInput(sources: string | readonly string[], options: InputOptions = {}): Promise<OpenInput> {
  const { patterns = [], files = [] } = Object.groupBy([sources].flat(), (source) => (isUrl(source) ? 'patterns' : 'files'));
  if (patterns.length > 1 || files.length > 1) throw new Error('Expected one file, one pattern, or one of each. A pattern needs quotes.');
  const [[text], [path]] = [patterns, files];
  if (path === undefined) return openPattern(text, options);
  const pattern = text === undefined ? undefined : parsePattern(text);
  if (pattern && keyColumns(pattern, options).length === 0)
    throw new Error(`The pattern uses nothing of ${path}. Add a column such as {id} to it, to the body or to a header.`);
  if (!/\.m?[jt]s$/.test(path)) return openList(path, pattern, options);
  if (pattern || options.method || options.body) throw new Error(`${path} makes its own requests. Let it yield { url, method, body }.`);
  const { default: generate } = await import(pathToFileURL(path).href);
  if (typeof generate !== 'function') throw new Error(`${path}: expected a generator function as the default export.`);
  return openOnce(fromIterable(await generate()).ranges, `Reading the generator ${path}.`, options);
}

function openPattern(text: string, options: InputOptions): OpenInput {
  const { method, body } = options;
  if (columnsIn(body ?? '').length > 0) throw new Error('--body names a column, so name a file after the pattern.');
  const { ranges, total = 0 } = fromPattern(text, (method ?? body) === undefined ? undefined : { method, body });
  const description = `The pattern gives ${counted(total, 'URL')}.`;
  // Only a list in the pattern can repeat a URL.
  const opened = /\{[^{}]*,/.test(text) ? openOnce(ranges, description, options) : { ranges, description, duplicates: () => 0 };
  return { ...opened, total };
}

/** For what can be read only once. */
function openOnce(ranges: Ranges, description: string, { unique = false }: InputOptions): OpenInput {
  let duplicates = 0;
  return { ranges: findDuplicates(ranges, unique, (count) => (duplicates += count)), description, duplicates: () => duplicates };
}

async function openList(path: string, pattern: Pattern | undefined, options: InputOptions): Promise<OpenInput> {
  const { readList } = await import('./list.ts');
  const name = path === '-' ? 'standard input' : path;
  const explain = ({ code }: NodeJS.ErrnoException): never => {
    throw new Error(`Can't read ${path} (${code}). Expected a file, or a pattern that starts with https:// or http://.`);
  };
  const stats = path === '-' ? undefined : await stat(path).catch(explain);
  if (stats?.isDirectory()) throw new Error(`${path}: expected a file, found a folder.`);
  const list = await readList(name, path === '-' ? process.stdin : createReadStream(path), pattern, options);
  if (!stats?.isFile()) return { ...openOnce(list.ranges, `Reading ${name} as ${list.describe()}.`, options), notes: list.notes };
  // What is fetched is what was checked, even if the file changes.
  const checked = createSpool();
  const { rows, notes, isSorted, origins } = await check(list.ranges, name, checked.put);
  let duplicates = 0;
  // SQLite is synchronous, and Ctrl+C is noticed only in a turn of the event loop.
  if (!isSorted) for await (const _ of findDuplicates(checked.all(), false, (count) => (duplicates += count))) await setImmediate();
  if (duplicates > 0) notes.push(`${counted(duplicates, 'duplicate')} ${options.unique ? 'dropped' : 'kept (--unique drops them)'}`);
  const total = options.unique ? rows - duplicates : rows;
  const description = `Read ${name} as ${list.describe()}: ${[counted(total, 'URL'), ...notes].join(', ')}.`;
  const ranges = total < rows ? findDuplicates(checked.all(), true, () => {}) : checked.all();
  return { ranges, total, origins, description, duplicates: () => duplicates };
}

async function check(ranges: Ranges, name: string, keep: (range: Range) => void) {
  const [notes, invalid] = [new Notes(), 'without https:// or http://'];
  const origins: string[] = [];
  let [total, isSorted, last] = [0, true, [] as Range];
  for await (const range of ranges) {
    total += range.length;
    isSorted &&= isAscending([...last, ...range]);
    if (range.length > 0) last = range.slice(-1);
    keep(range);
    for (const { url, line } of range) {
      addOrigin(origins, url);
      if (!isUrl(url)) notes.add(invalid, line);
      else if (url.includes(' ')) notes.add('with a space, which is sent as %20', line);
    }
  }
  if (total === 0) throw new Error(`Can't use ${name}: it has a header and no rows.`);
  if (total === notes.get(invalid)?.count) throw new Error(`Can't use ${name}: no URL in it starts with https:// or http://.`);
  return {
    rows: total,
    isSorted,
    origins,
    notes: Array.from(notes, ([text, { count, line }]) => `${count} ${text} (first in line ${line})`),
  };
}
