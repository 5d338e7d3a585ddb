// Lays out a comparison as a tree of elements. The editor turns it into HTML, and the exported page into DOM nodes.

import type { Place, RunName } from '../analysis/diff/difference.ts';
import { type SourceLocation, shortLocation } from '../model/trace/sourceLocation.ts';
import type { ComparisonReport, OperationRow, ShownDifference } from '../protocol/comparison.ts';
import { formatCount } from '../text/format.ts';
import { t, translateText } from '../text/translate.ts';
import {
  columnOfPlace,
  columnsFor,
  type OperationColumn,
  showsCount,
  titleOfDifferences,
  titleOfFolded,
  toneOf,
} from './operationTable.ts';

interface PageElement {
  readonly tag: 'h2' | 'h3' | 'p' | 'div' | 'ol' | 'li' | 'details' | 'summary' | 'table' | 'thead' | 'tbody' | 'tr' | 'th' | 'td';
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly PageNode[];
}

export interface PageLink {
  readonly label: string;
  readonly follow: () => unknown;
}

/** A string is plain text, which can come from a trace. */
export type PageNode = string | PageElement | PageLink;

/** Each function returns null if its host can't go there. */
export interface ComparisonLinks<ShownPlace> {
  /** Says which runs A and B are. */
  readonly runs: readonly PageNode[];
  readonly toTimeline: (place: ShownPlace) => PageLink['follow'] | null;
  readonly toSource: (location: SourceLocation, run: RunName) => PageLink['follow'] | null;
}

type AnyPlace = Omit<Place, 'evidence'>;

/** A suite can have thousands of tests. */
const maxRows = 100;

export function comparisonPage<Shown extends AnyPlace>(
  report: ComparisonReport<Shown>,
  links: ComparisonLinks<Shown>,
): readonly PageNode[] {
  const { headline, summary, leading, operations, differences, folded, omitted, missing } = report;
  const head = [node('h2', '', headline), node('p', 'dim', ...links.runs), ...missing.map((text) => node('p', 'dim', text))];
  const [before, after] = [differences.slice(0, leading), differences.slice(leading)];
  return [
    ...head,
    ...(before.length === 0 ? [] : [listOf(before, links), ...restOf(after.length === 0 ? omitted : 0)]),
    ...(summary === null || summary === headline ? [] : [node('h3', '', summary)]),
    ...tableOf(operations, links),
    ...(after.length === 0 ? [] : [disclosure(titleOfDifferences(report), [listOf(after, links), ...restOf(omitted)])]),
    ...(folded.length === 0 ? [] : [disclosure(titleOfFolded(folded), [listOf(folded, links)])]),
  ];
}

function tableOf<Shown>(operations: readonly OperationRow[], links: ComparisonLinks<Shown>): readonly PageNode[] {
  if (operations.length === 0) return [];
  const rows = operations.slice(0, maxRows);
  const columns = columnsFor(rows);
  const titles = node('tr', '', ...columns.map((column) => node('th', classOf(column), column.title)));
  const body = rows.map((row) => node('tr', '', ...columns.map((column) => cellOf(row, column, links))));
  const table = node('table', '', node('thead', '', titles), node('tbody', '', ...body));
  // A narrow table scrolls, also with the keyboard.
  const attributes = { class: 'operations', role: 'region', tabindex: '0', 'aria-label': t('Operations') };
  return [{ tag: 'div', attributes, children: [table] }, ...restOf(operations.length - rows.length)];
}

function cellOf<Shown>(row: OperationRow, column: OperationColumn, links: ComparisonLinks<Shown>): PageElement {
  const { id, textOf } = column;
  if (id === 'change') return node('td', `${classOf(column)} ${toneOf(row)}`, textOf(row));
  const place = row.part !== null && id === columnOfPlace(row) ? sourceOf(row.part.place, row.part.run, links) : [];
  return node('td', classOf(column), textOf(row), ...place);
}

function classOf({ id, isNumeric }: OperationColumn): string {
  return isNumeric ? 'figure' : `operation-${id}`;
}

function listOf<Shown extends AnyPlace>(differences: readonly ShownDifference<Shown>[], links: ComparisonLinks<Shown>): PageElement {
  const items = differences.map((difference) => {
    const times = showsCount(difference) ? ` ×${formatCount(difference.count)}` : '';
    return node('li', '', translateText(difference.message) + times, ...difference.places.flatMap((place) => placeOf(place, links)));
  });
  return node('ol', '', ...items);
}

function placeOf<Shown extends AnyPlace>(place: Shown, links: ComparisonLinks<Shown>): readonly PageNode[] {
  const follow = links.toTimeline(place);
  if (follow === null) return [];
  const label = `${place.run}: ${translateText(place.message)}`;
  const canOpenSource = place.location !== null && links.toSource(place.location, place.run) !== null;
  return [node('p', 'dim', { label, follow }, ...(canOpenSource ? [' ·', ...sourceOf(place.location, place.run, links)] : []))];
}

function sourceOf<Shown>(location: SourceLocation | null, run: RunName, links: ComparisonLinks<Shown>): readonly PageNode[] {
  if (location === null) return [];
  const label = shortLocation(location);
  const follow = links.toSource(location, run);
  return [' ', follow === null ? `(${label})` : { label, follow }];
}

function restOf(count: number): readonly PageNode[] {
  return count > 0 ? [node('p', 'dim', t('and {0} more', formatCount(count)))] : [];
}

function disclosure(title: string, content: readonly PageNode[]): PageElement {
  return node('details', '', node('summary', '', title), ...content);
}

function node(tag: PageElement['tag'], style: string, ...children: readonly PageNode[]): PageElement {
  return { tag, attributes: style === '' ? {} : { class: style }, children };
}
