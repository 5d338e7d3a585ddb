// Turns the rows of a list into requests: takes the URL from a column or a pattern, and adds method, body and other columns.

import { type Entry, isUrl, type Request, toEntry } from '../urls.ts';
import { checkValue } from './doubts.ts';
import { columnsIn, keyColumns, type Pattern, placeholder } from './pattern.ts';
import { findColumn, isJson, ListError, type Row, type Rows } from './rows.ts';

export interface RequestOptions {
  /** The name or number of the column with the URLs. */
  readonly column?: string | undefined;
  readonly method?: string | undefined;
  /** Can contain columns such as {id}. */
  readonly body?: string | undefined;
  /** Their values can contain columns. Other text in braces stays as it is. */
  readonly headers?: Request['headers'];
  /** Whether the columns method, body and headers describe each request. */
  readonly requests?: boolean | undefined;
  readonly keepColumns?: boolean | undefined;
  /** Whether to accept the rows and values that `doubts.ts` refuses. */
  readonly asIs?: boolean | undefined;
}

/** Returns a function that adds the entries of a row, and where it takes their URLs from. */
export function planRequests(rows: Rows, pattern: Pattern | undefined, options: RequestOptions) {
  const { names } = rows;
  const index = pattern === undefined ? findUrlColumn(rows, options.column) : -1;
  const isGuessed = pattern === undefined && options.column === undefined;
  const keys = pattern ? keyColumns(pattern, options) : [];
  const inBody = columnsIn(options.body ?? '');
  const inHeaders = columnsIn(Object.values(options.headers ?? {}).join()).filter((name) => findColumn(names, name) !== -1);
  const fill = createFiller(rows, [...keys, ...inBody, ...inHeaders], keys.length === 1);
  const isKeyInHeaders = pattern?.columns.length === 0 && inBody.length === 0;
  const describe = planDetails(rows, index, options, fill);
  // Beside 1.1, the value 1.0 is a version.
  const valuesOf = (name: string) => rows.sample.map(({ cells }) => cells[Math.max(0, findColumn(names, name))] ?? '');
  const versions = pattern?.columns.filter((name) => valuesOf(name).some((value) => /^\d+\.(?!0$)\d/.test(value))) ?? [];
  const encode = (value: string, name: string) =>
    versions.includes(name) && /^\d+\.0$/.test(value) ? value : encodeForUrl(value, name, options);

  function addEntries(row: Row, entries: Entry[]): void {
    try {
      const other = isGuessed ? row.cells.findIndex((cell, at) => at !== index && isUrl(cell)) : -1;
      if (other !== -1) throw new Error(severalColumns(names, [index, other]));
      const details = describe(row);
      const key = isKeyInHeaders ? fill(keys.map((name) => `{${name}}`).join(), row, encodeURIComponent) : undefined;
      for (let variant = 0, count = pattern?.count ?? 1; variant < count; variant++) {
        const url = pattern ? fill(pattern.at(variant), row, encode) : cleanUrl(row.cells[index] ?? '');
        if (!pattern && !options.asIs && isUrl(url)) checkValue(url, true);
        entries.push(toEntry((row.line - 1) * count + variant + 1, details === undefined ? url : { url, ...details }, key));
      }
    } catch (error) {
      throw new ListError(row.line, (error as Error).message);
    }
  }
  const isTable = names.length > 1 || rows.sample[0]?.cells.length > 1;
  return { addEntries, source: index !== -1 && isTable ? `URLs in column ${nameOf(names, index)}` : undefined };
}

const nameOf = (names: readonly string[], index: number): string => (names[index] ? JSON.stringify(names[index]) : String(index + 1));
const severalColumns = (names: readonly string[], indexes: readonly number[]): string =>
  `the columns ${indexes.map((index) => nameOf(names, index)).join(' and ')} have URLs. Choose one with --column.`;

function requireColumn({ names, sample }: Rows, name: string): number {
  const index = findColumn(names, name);
  if (index !== -1 && (index < names.length || sample.some(({ cells }) => index < cells.length))) return index;
  const found = `Found ${names.map((_, i) => nameOf(names, i)).join(', ')}.`;
  throw new Error(`there is no column "${name}". ${names.length > 0 ? found : 'Without a header, columns have numbers from 1.'}`);
}

function findUrlColumn(rows: Rows, column: string | undefined): number {
  if (column !== undefined) return requireColumn(rows, column);
  const indexes = [...new Set(rows.sample.flatMap(({ cells }) => cells.flatMap((cell, index) => (isUrl(cell) ? index : []))))];
  // In a saved answer of an API, the only plain URL is often its own address.
  const isNested = (cell: string, index: number) => /^[[{].*"https?:\/\//.test(cell) && !/^(body|headers)$/i.test(rows.names[index]);
  const nested = rows.sample.find(({ cells }) => cells.some(isNested));
  const areRecords = rows.sample.length > 1 && /^url$/i.test(rows.names[indexes[0]] ?? '');
  if (nested && !areRecords) throw new ListError(nested.line, 'nested values have URLs. Extract them, or choose a field with --column.');
  if (indexes.length === 1) return indexes[0];
  const line = rows.sample.find(({ cells }) => isUrl(cells[indexes[1]] ?? ''))?.line ?? rows.sample[0]?.line ?? 1;
  if (indexes.length === 0) throw new ListError(line, `no item or field of ${rows.format} is a URL. For IDs, add a pattern.`);
  throw new ListError(line, severalColumns(rows.names, indexes));
}

/** A parser of URLs would drop a tab, and so join two values to a third. */
function cleanUrl(cell: string): string {
  if (!/[\s,;|]/.test(cell) || !isUrl(cell)) return cell;
  const url = cell.replace(/\s+(#|\/\/)(\s.*)?$/, '');
  if (/\shttps?:\/\//i.test(url) || (/[,;|]https?:\/\//i.test(url) && !/=https?:/i.test(url))) {
    throw new Error('found several URLs. Put each on its own line, or percent-encode the one that is a part of the other.');
  }
  if (/[^\S ]| [ #]/.test(url)) throw new Error('text follows the URL. Remove it, start it with " # ", or write a space in a URL as %20.');
  return url;
}

type Fill = (text: string, row: Row, encode: (value: string, name: string, offset: number) => string) => string;

function createFiller(rows: Rows, columns: readonly string[], needsOneColumn: boolean): Fill {
  const isBareList = needsOneColumn && rows.names.length === 0 && rows.sample.every(({ cells }) => cells.length === 1);
  const indexes = new Map(
    columns.map((name) => [name, isBareList && name === columns[0] && !Number(name) ? 0 : requireColumn(rows, name)]),
  );
  return (text, { cells }, encode) =>
    text.replace(placeholder, (all, name, offset) => (indexes.has(name) ? encode(cells[indexes.get(name)!] ?? '', name, offset) : all));
}

function encodeForUrl(value: string, name: string, { asIs }: RequestOptions): string {
  if (/^\.{0,2}$/.test(value))
    throw new Error(`{${name}} is ${value === '' ? 'empty' : `"${value}"`}, which would request another resource.`);
  if (!asIs) checkValue(value, false);
  return encodeURIComponent(value);
}

/** The body shows whether it is one column, XML, JSON or form data. */
function encoderFor(body: string): Parameters<Fill>[2] {
  if (body.replace(placeholder, '') === '') return String;
  if (/^\s*</.test(body)) return (value) => value.replace(/[<>&"']/g, (character) => `&#${character.charCodeAt(0)};`);
  if (!/^\s*[[{]/.test(body.replace(placeholder, '0'))) return encodeURIComponent;
  return (value, name, offset) => {
    const isInQuotes = body.slice(0, offset).replace(/\\./g, '').split('"').length % 2 === 0;
    if (isInQuotes || isJson(value)) return isInQuotes ? JSON.stringify(value).slice(1, -1) : value;
    throw new Error(`{${name}} is ${JSON.stringify(value)}, which is not a JSON value. Correct it, or write "{${name}}" in --body.`);
  };
}

/** Returns a function that gives all of a request but its URL, or undefined for a plain GET. */
function planDetails({ names }: Rows, urlIndex: number, options: RequestOptions, fill: Fill) {
  const { method, body, requests, keepColumns } = options;
  const encode = encoderFor(body ?? '');
  const headers = Object.entries(options.headers ?? {});
  const fillHeaders = (row: Row) => Object.fromEntries(headers.map(([name, text]) => [name, fill(text, row, String)]));
  const isPlain = !requests && !keepColumns && method === undefined && body === undefined && headers.length === 0;
  let [known, indexes] = [-1, [-1, -1, -1]];
  return (row: Row): Omit<Request, 'url'> | undefined => {
    if (known !== names.length) [known, indexes] = [names.length, ['method', 'body', 'headers'].map((name) => findColumn(names, name))];
    if (indexes[0] === -1 && isPlain) return undefined;
    const cell = (position: number) => (indexes[position] === -1 ? undefined : row.cells[indexes[position]] || undefined);
    if (!requests && method === undefined && /^(POST|PUT|PATCH|DELETE)$/i.test(cell(0) ?? '')) {
      throw new Error(`the method is ${cell(0)}. Use --requests to send the columns method, body and headers, or --method GET.`);
    }
    if (isPlain) return undefined;
    const own = (position: number) => (requests ? cell(position) : undefined);
    const isKept = (index: number) => index !== urlIndex && !(requests && index === indexes[2]);
    return {
      method: own(0) ?? method,
      body: own(1) ?? (body && fill(body, row, encode)),
      headers: headers.length === 0 ? parseHeaders(own(2)) : { ...fillHeaders(row), ...parseHeaders(own(2)) },
      columns: keepColumns ? toColumns(names, row, isKept) : undefined,
    };
  };
}

function parseHeaders(text: string | undefined): Request['headers'] {
  try {
    return text === undefined ? undefined : (JSON.parse(/^\{.*/s.exec(text)![0]) as Request['headers']);
  } catch {
    throw new Error('expected a JSON object in the column headers.');
  }
}

/** A column without a name of its own has its number. */
function toColumns(names: readonly string[], { cells }: Row, isKept: (index: number) => boolean): Record<string, string> {
  const keyOf = (index: number) => (names[index] && names.indexOf(names[index]) === index ? names[index] : index + 1);
  return Object.fromEntries(cells.flatMap((cell, index) => (isKept(index) && (cell || names[index]) ? [[keyOf(index), cell]] : [])));
}
