// Finds the separator and the header of a table from its first lines, and refuses what can be read in two ways.

import { isUrl } from '../urls.ts';
import { findColumn, ListError, type Row } from './rows.ts';

export const noSeparator = '\x1f';
export const separators = { tab: '\t', semicolon: ';', comma: ',', pipe: '|', space: ' ', none: noSeparator };
const common = ['\t', ';', ',', '|'];

export interface LayoutOptions {
  /** A character, or a name in `separators`. */
  readonly separator?: string | undefined;
  /** The column of the URLs. */
  readonly column?: string | undefined;
  /** The columns that a pattern needs. Without them, the table must contain URLs. */
  readonly wanted: readonly string[];
  readonly isNamedCsv: boolean;
  readonly asIs?: boolean | undefined;
}

export interface Layout {
  readonly separator: string;
  readonly header: Row | undefined;
  /** Titles and the header are above it. */
  readonly firstLine: number;
  readonly width: number;
}

/** Fences of code, and the rules and the footer that PowerShell, psql and Markdown put around a table. */
const decoration = /^(```|:?[-=][-=+: ]+$|\(\d+ rows?\)$)/;

/** In a row with all its cells, `#17` is a value. */
export function isComment({ cells, isQuoted }: Row, width: number): boolean {
  const [first] = cells;
  if (isQuoted) return false;
  if (decoration.test(first || cells.join('')) && (first[0] === '`' || decoration.test(cells.join('')))) return true;
  if (first[0] !== '#' && !first.startsWith('//')) return false;
  return width === 1 || cells.length !== width || /^(\/\/|#+\s|#+https?:)/i.test(first);
}

const hasUrl = ({ cells }: Row) => cells.some(isUrl);
const countFilled = ({ cells }: Row) => cells.filter(Boolean).length;

export function findLayout(start: string, options: LayoutOptions, parse: (separator: string) => Row[]): Layout {
  const declared = /^"?sep=(.)"?[,;\t]*\n/i.exec(start)?.[1];
  const chosen = (separators as Record<string, string>)[options.separator ?? ''] ?? options.separator ?? declared;
  if (chosen !== undefined && !/^[^"\n]$/.test(chosen))
    throw new Error(`--separator: expected a character, or ${Object.keys(separators)}.`);
  const tables = (chosen === undefined ? [...common, noSeparator] : [chosen]).map((separator) => {
    const rows = parse(separator).filter((row) => countFilled(row) > 0 && !(declared && row.line === 1));
    const width = rows.findLast((row) => !isComment(row, 1))?.cells.length ?? rows.at(-1)?.cells.length ?? 1;
    return { separator, rows: rows.filter((row) => !isComment(row, width)) };
  });
  if (tables.every(({ rows }) => rows.length === 0)) throw new Error('the list is empty.');
  return options.wanted.length > 0 ? layoutOfValues(tables, options, start) : layoutOfUrls(tables, options);
}

interface Table {
  readonly separator: string;
  readonly rows: readonly Row[];
}

function toLayout({ separator, rows }: Table, header: Row | undefined, first = rows[0]): Layout {
  return { separator, header, firstLine: header ? header.line + 1 : first.line, width: (header ?? first).cells.length };
}

function layoutOfUrls(tables: readonly Table[], options: LayoutOptions): Layout {
  const readings = tables.filter(({ rows }) => rows.some(hasUrl)).map((table) => readUrls(table, options));
  if (readings.length === 0) {
    const hint = "For IDs, add a pattern such as 'https://example.com/items/{id}'. Save a table that is aligned with spaces as CSV.";
    throw new ListError(tables.at(-1)!.rows[0]?.line ?? 1, `no value here or in the next lines starts with https:// or http://. ${hint}`);
  }
  if (tables.length === 1) return readings[0].layout;
  const [best, second] = readings.sort((a, b) => b.evidence - a.evidence);
  const isTie = second?.evidence === best.evidence && best.layout.separator !== '\t';
  if (best.evidence !== doubtful && !isTie) return best.layout;
  throw twoReadings(best.line, best.layout.separator.replace(noSeparator, ' '), 'the URL');
}

export function twoReadings(line: number, separator: string, whole: string): ListError {
  const flag = `--separator '${separator.replace('\t', 'tab')}'`;
  return new ListError(line, `"${separator}" can separate columns or be part of ${whole}. Use ${flag} or --separator none.`);
}

/** How much speaks for a separator. */
const [against, plain, doubtful, likely, certain] = [0, 1, 2, 3, 4];

function readUrls(table: Table, { column, isNamedCsv }: LayoutOptions): { layout: Layout; evidence: number; line: number } {
  const { separator, rows } = table;
  const data = rows.filter(hasUrl);
  const index = data[0].cells.findIndex(isUrl);
  // A mistyped URL in the first row is not a title.
  const address =
    separator === noSeparator ? /^\S*(:\/|\w:\d|\.[a-z]{2,}(\/|$))|https?:\/\//i : /^\S*(ht+ps?:|:\/|www\.|\.[a-z]{2,}\/|:\d+\/)/i;
  const first = rows.find((row) => hasUrl(row) || address.test(row.cells[index] ?? ''))!;
  const header = findHeader(rows.slice(0, rows.indexOf(first)), index, column);
  if (separator === noSeparator) {
    // A few spaces are part of URLs. In most lines, they can separate columns.
    const spaced = data.filter(({ cells }) => /^\S+ +(?!#|\/\/)\S/.test(cells[0]));
    const isPlain = spaced.length <= data.length / 2 || /^\S+$/.test(header?.cells[0] ?? '');
    return { layout: toLayout(table, header, first), evidence: isPlain ? plain : doubtful, line: (spaced[0] ?? first).line };
  }
  const { line } = data.find(({ cells }) => cells.length > 1) ?? first;
  // A title without separators is not the header of a table.
  const layout = toLayout(table, header?.cells.length === 1 ? undefined : header, first);
  return { layout, evidence: weigh(separator, header, data, isNamedCsv), line };
}

function weigh(separator: string, header: Row | undefined, data: readonly Row[], isNamedCsv: boolean): number {
  const split = data.filter(({ cells }) => cells.length > 1);
  if (split.length === 0) return against;
  const isMostlySplit = split.length > data.length / 2;
  if (header !== undefined && header.cells.length > 1) {
    if (!isMostlySplit) return doubtful;
    return header.cells.length === data[0].cells.length ? certain : likely;
  }
  // Tabs around a URL are only white space.
  if (split.every((row) => countFilled(row) === 1)) return separator === '\t' ? against : isMostlySplit ? likely : doubtful;
  if (isMostlySplit && (separator === '\t' || !isUrl(data[0].cells[0]))) return likely;
  const isInQuery = split.every(({ cells }) => cells[0].includes('?'));
  if (/^\S*(url|link)s?$/i.test(header?.cells[0] ?? '')) return isMostlySplit && !isInQuery ? doubtful : against;
  // Such as coordinates at the end of a path.
  const isInNumbers = split.every(({ cells }) => /\d$/.test(cells[0]) && cells.slice(1).every((cell) => /^-?[\d.]+$/.test(cell)));
  if (isNamedCsv) return split.length === data.length && !isInQuery && !isInNumbers ? likely : doubtful;
  return isMostlySplit ? doubtful : against;
}

function findHeader(above: readonly Row[], index: number, column: string | undefined): Row | undefined {
  const named = above.findLast(({ cells }) => cells.some((cell) => cell.toLowerCase() === column?.toLowerCase()));
  const widest = above.filter((row) => countFilled(row) === Math.max(...above.map(countFilled)));
  const likeliest = widest.findLast(({ cells }) => /url|uri|link|href/i.test(cells[index] ?? ''));
  // Rows that directly follow a header are data, even without a URL.
  const top = widest.findLast((row, position) => countFilled(row) === 1 || widest[position - 1]?.line !== row.line - 1);
  return (Number(column) ? undefined : named) ?? likeliest ?? top;
}

/** The first two values have a digit, and the first is not the only one with another shape. */
function startsWithIds(rows: readonly Row[]): boolean {
  const shapeOf = (text: string) => text.replace(/\d+|[a-z]+|[A-Z]+/g, ([start]) => (start <= '9' ? '0' : start <= 'Z' ? 'A' : 'a'));
  const [first, ...others] = rows.map(({ cells }) => shapeOf(cells.join()));
  const isOdd = others.length > 1 && new Set(others).size === 1 && others[0] !== first;
  return !isOdd && [first, others[0] ?? first].every((shape) => /^[^\s,;|]*0[^\s,;|]*$/.test(shape));
}

const usualName = /^(user ?name|user|login|handle|slug|e-?mail|sku|isbn|uuid|domain|(\w+[ _])?(id|key|code|name))s?$/i;
/** A digit, punctuation, only capitals, no capitals. */
const traits = [/\d/, /[@./-]/, /^\P{Ll}+$/u, /^\P{Lu}+$/u];
const standsOut = ([first, ...others]: readonly string[], trait: RegExp): boolean =>
  !trait.test(first) && others.every((value) => trait.test(value));

function mayHaveHeader(values: readonly string[]): boolean {
  if (usualName.test(values[0].replace(/([a-z])([A-Z])/, '$1 $2')) || standsOut(values, /^\d+$/)) return true;
  // Among a few values, one often differs by chance.
  return values.length > 4 && traits.some((trait) => standsOut(values, trait));
}

function layoutOfValues(tables: readonly Table[], { wanted, asIs }: LayoutOptions, start: string): Layout {
  const names = wanted.filter((name) => !/^\d+$/.test(name));
  const isHeader = ({ cells }: Row) => names.length > 0 && names.every((name) => findColumn(cells, name) !== -1);
  const headed = tables.filter(({ rows }) => rows.some(isHeader)).map((table) => toLayout(table, table.rows.find(isHeader)));
  // With one column, there is no separator.
  if (headed.length > 0) return headed.reduce((best, next) => (next.width > best.width || best.width === 1 ? next : best));
  const [table = tables.at(-1)!, rival] = tables.filter(({ rows }) => rows.length > 0 && rows.every(({ cells }) => cells.length > 1));
  const [first, ...others] = table.rows;
  // A comma before a space is part of a text.
  const isTie = rival && table.separator !== '\t' && (rival.separator !== ',' || /,\S/.test(start));
  if (names.length === 0 && isTie) throw twoReadings(first.line, table.separator, 'a value');
  if (tables.length > 1 && others.length === 0 && first.cells.length > 1 && wanted.join() === '1') {
    throw new ListError(first.line, `this can be one row or a list. Put each value on its own line, or name the --separator of the row.`);
  }
  if (names.length === 0 && others.length > 0) {
    const columns = wanted.map((number) => table.rows.map(({ cells }) => cells[Number(number) - 1] ?? ''));
    if (standsOut(columns[0], /^\d+$/) && !/\d/.test(first.cells.join())) return toLayout(table, first);
    const hint = 'If it is a header, use its names in the pattern, or remove it. Use --as-is to read it as a row.';
    if (!asIs && columns.some(mayHaveHeader)) throw new ListError(first.line, `this can be a header or a row. ${hint}`);
  }
  // A list of IDs needs no header, but a header with another name must not be taken for an ID.
  if (names.length === 0 || (wanted.length === 1 && startsWithIds(table.rows))) return toLayout(table, undefined);
  throw new ListError(first.line, `expected a header with ${names.join(' and ')}. Without a header, {1} is the first column.`);
}
