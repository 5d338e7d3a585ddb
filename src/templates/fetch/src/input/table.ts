// Reads plain lists, CSV and TSV as rows.

import Papa from 'papaparse';
import { isUrl } from '../urls.ts';
import { doubtRow } from './doubts.ts';
import { findLayout, isComment, type Layout, type LayoutOptions, noSeparator, separators, twoReadings } from './layout.ts';
import { ListError, Notes, type Row, type Rows } from './rows.ts';

const maxRowLength = 1_000_000;

export function readTable(start: string, texts: AsyncIterable<string>, options: LayoutOptions): Rows {
  const layout = findLayout(start, options, (separator) => parse(start, separator, 1, true).rows);
  const { separator, header, firstLine } = layout;
  const kind = Object.entries(separators).find(([, character]) => character === separator)?.[0] ?? `"${separator}"`;
  const sample = parse(start, separator, 1, true).rows.filter((row) => isData(row, layout, options));
  // Nothing tells every header from a value, so the user has to see it.
  const firstValue = options.wanted.length > 0 && sample[0]?.cells[(Number(options.wanted[0]) || 1) - 1];
  const noHeader = firstValue ? `no header (so ${JSON.stringify(firstValue.slice(0, 50))} is requested too)` : 'no header';
  const format = [
    separator === noSeparator ? 'one value on each line' : `a table (separator: ${kind})`,
    header === undefined ? noHeader : `header in line ${header.line}`,
    ...(firstLine > (header === undefined ? 1 : 2) ? [`data from line ${firstLine}`] : []),
  ].join(', ');
  const notes = new Notes();
  return { format, names: header?.cells ?? [], sample, groups: readGroups(texts, layout, options, notes), notes };
}

/** Unless the text is complete, its last row is returned as `rest`. */
function parse(text: string, delimiter: string, firstLine: number, isComplete: boolean) {
  const parser = new Papa.Parser({ delimiter, newline: '\n' });
  const { data, errors, meta } = parser.parse(text, 0, !isComplete) as Papa.ParseResult<string[]>;
  let [nextLine, lineAt] = [firstLine, 0];
  const rows = data.map((cells): Row => {
    const row = { line: nextLine, cells, isQuoted: text[lineAt] === '"' };
    let lines = 1;
    for (let index = 0; index < cells.length; index++) {
      if (cells[index].includes('\n')) lines += cells[index].split('\n').length - 1;
      cells[index] = unquote(cells[index]);
    }
    for (nextLine += lines; lines > 0; lines--) lineAt = text.indexOf('\n', lineAt) + 1;
    return row;
  });
  const broken = errors.map(({ row }) => rows[row!]).find(Boolean);
  return { rows, broken, nextLine, rest: text.slice(meta.cursor) };
}

/** The parser keeps quotes that follow a space, as in `1, "text"`. */
const unquote = (cell: string): string => (cell[0] === ' ' ? cell.trim().replace(/^"([^"]*)"$/, '$1') : cell.trim());

function isData(row: Row, { firstLine, width, header }: Layout, { wanted, asIs }: LayoutOptions, notes?: Notes): boolean {
  const { line, cells } = row;
  if (line <= (header?.line ?? 0) || !cells.some(Boolean)) return false;
  if (isComment(row, width)) {
    const hasUrl = line >= firstLine && !cells[0].includes('://') && cells.some(isUrl);
    const isFull = width > 1 && cells.length === width && cells[0][0] === '#';
    const mayBeId = line < firstLine ? /^#\d/.test(cells[0]) : isFull || /^#[^\s#]+$/.test(cells[0]);
    const mayBeRow = hasUrl || (wanted.length > 0 && mayBeId);
    if (mayBeRow && !asIs) throw new ListError(line, 'this can be a comment or a row. Remove it, or use --as-is to read it as a row.');
    if (!mayBeRow) notes?.add('skipped comments', line);
    return mayBeRow;
  }
  // Files that were joined repeat their header.
  const isRepeated = header?.cells.every((name, index) => name === cells[index]);
  if (isRepeated) notes?.add('skipped headers', line);
  return line >= firstLine && !isRepeated;
}

function checkRow(row: Row, before: Row | undefined, layout: Layout, options: LayoutOptions, notes: Notes): void {
  const isUndecided = layout.separator === noSeparator && options.separator === undefined && !row.isQuoted;
  const separator = isUndecided && /[,;|\t]/.exec(row.cells[0])?.[0];
  if (separator && options.wanted.length > 0) throw twoReadings(row.line, separator, 'a value');
  if (separator) notes.add(`lines with "${separator}" that are read as one URL`, row.line);
  const doubt = !options.asIs && doubtRow(row, before, layout, options);
  if (doubt) throw new ListError(row.line, `${doubt}, or use --as-is to read it as it is.`);
  if (options.wanted.length > 0 && row.cells.length < layout.width) notes.add('rows with too few cells', row.line);
}

async function* readGroups(texts: AsyncIterable<string>, layout: Layout, options: LayoutOptions, notes: Notes): AsyncGenerator<Row[]> {
  let [rest, line] = ['', 1];
  let before: Row | undefined;
  function read(text: string, isComplete: boolean): Row[] {
    const parsed = parse(text, layout.separator, line, isComplete);
    if (parsed.broken) throw new ListError(parsed.broken.line, 'a quote is not closed, or text follows it. Write a quote in a cell as "".');
    [rest, line] = [parsed.rest, parsed.nextLine];
    if (rest.length > maxRowLength) throw new ListError(line, 'the row does not end. Check its quotes.');
    const rows = parsed.rows.filter((row) => isData(row, layout, options, notes));
    for (const row of rows) checkWidth(row, layout.width, isComplete);
    for (let at = 0; at < rows.length; at++) checkRow(rows[at], at > 0 ? rows[at - 1] : before, layout, options, notes);
    before = rows.at(-1) ?? before;
    if (isComplete && rows.length > 0) notes.add('lines without a line end, which may be cut off', rows[0].line);
    return rows;
  }
  for await (const text of texts) yield read(rest + text, false);
  yield read(rest, true);
}

function checkWidth({ line, cells }: Row, width: number, lacksLineEnd: boolean): void {
  if (cells.length > width && cells.slice(width).some(Boolean)) {
    throw new ListError(line, `expected ${width} cells, found ${cells.length}. Put quotes around a cell that contains the separator.`);
  }
  if (lacksLineEnd && cells.length < width && (isUrl(cells.at(-1)!) || !cells.some(isUrl))) {
    throw new ListError(line, `the file ends after ${cells.length} of ${width} cells, so it may be cut off. Complete or remove the line.`);
  }
}
