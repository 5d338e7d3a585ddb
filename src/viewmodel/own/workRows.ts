// Turns the work of a request or test into rows. Equal calls in a row share one, and so does what they have called.
//
//     listOrders #1            listOrders #1
//     itemsOf #1               itemsOf ×3
//       SELECT items    →        SELECT items ×3
//     itemsOf #2               exchangeRate #1
//       SELECT items
//     …

import type { Waterfall } from '../../analysis/attribution/waterfall.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import { repeatKey } from '../../layout/rows/rowKey.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { Column } from '../../model/trace/indexes.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { timeOf } from '../locate.ts';
import { durationText } from '../table/cells.ts';
import { type ItemRow, itemRow, threadOfItem } from './rowParts.ts';

type Work = Waterfall['work'][number];

interface Node extends Work {
  readonly children: Node[];
}

/** Two calls take no more room than their fold would save. */
const minRepeats = 3;

/** `work` is in preorder. `toggled`: as in the row options, where the key of a fold shows its calls one by one. O(work). */
export function workRows(index: TraceIndex, work: readonly Work[], toggled: readonly number[]): readonly ItemRow[] {
  const rows: ItemRow[] = [];
  // A chain of calls can be deeper than the stack of this thread.
  const pending = runsOf(index, treesOf(work)).reverse();
  for (let equal = pending.pop(); equal !== undefined; equal = pending.pop()) {
    const row = equal.nodes.length === 1 ? rowOfWork(index, equal.nodes[0]) : sharedRow(index, equal);
    const isUnfolded = row.key !== undefined && toggled.includes(row.key);
    rows.push(row);
    for (const next of below(index, equal, isUnfolded).reverse()) pending.push(next);
  }
  return rows;
}

/** What shares a row. `canUnfold`: they are the calls of one caller. */
interface Equal {
  readonly nodes: readonly Node[];
  readonly canUnfold: boolean;
}

function below(index: TraceIndex, { nodes }: Equal, isUnfolded: boolean): Equal[] {
  if (nodes.length === 1) return runsOf(index, nodes[0].children);
  if (isUnfolded) return nodes.map(alone);
  const children = nodes.flatMap((node) => node.children);
  const byKind = Map.groupBy(children, (child) => kindOf(index, child));
  return Array.from(byKind.values(), (same) => ({ nodes: same, canUnfold: false }));
}

function alone(node: Node): Equal {
  return { nodes: [node], canUnfold: false };
}

function treesOf(work: readonly Work[]): readonly Node[] {
  const roots: Node[] = [];
  const path: Node[] = [];
  for (const each of work) {
    while (path.length > 0 && path.at(-1)!.depth >= each.depth) path.pop();
    const node: Node = { ...each, children: [] };
    (path.at(-1)?.children ?? roots).push(node);
    path.push(node);
  }
  return roots;
}

function runsOf(index: TraceIndex, siblings: readonly Node[]): Equal[] {
  const runs: Node[][] = [];
  for (const node of siblings) {
    const run = runs.at(-1);
    if (run !== undefined && kindOf(index, run[0]) === kindOf(index, node)) run.push(node);
    else runs.push([node]);
  }
  return runs.flatMap((nodes) => (nodes.length < minRepeats ? nodes.map(alone) : [{ nodes, canUnfold: true }]));
}

/** A call that has failed, or still waits, does not hide among others that have not. */
function kindOf({ trace }: TraceIndex, { item, basis }: Work): string {
  const table: Readonly<Record<'lane' | 'outcome', Column<number>>> = item.kind === 'task' ? trace.tasks : trace.spans;
  const at: number = item.index;
  return `${item.kind} ${table.lane[at]} ${table.outcome[at]} ${basis}`;
}

export function rowOfWork(index: TraceIndex, work: Work): ItemRow {
  const { item, depth } = work;
  const duration = item.kind === 'span' ? durationText(index, item.index) : formatDuration(lengthOf(index, work));
  return itemRow(index, item, depth, withBasis(work, duration));
}

/** Its time is that from the first start to the last end. A click selects the longest. */
function sharedRow(index: TraceIndex, { nodes, canUnfold }: Equal): ItemRow {
  const { lanes, tasks, spans } = index.trace;
  const [first] = nodes;
  const longest = nodes.reduce((most, node) => (lengthOf(index, node) > lengthOf(index, most) ? node : most));
  const endNs = nodes.reduce((latest, { item }) => Math.max(latest, timeOf(index, item)[1]), 0);
  const ns = unheldTime(index.trace, threadOfItem(index, first.item), timeOf(index, first.item)[0], endNs);
  const name = lanes[first.item.kind === 'task' ? tasks.lane[first.item.index] : spans.lane[first.item.index]].name;
  return {
    ...itemRow(index, longest.item, first.depth, withBasis(first, formatDuration(ns))),
    label: `${displayName(name)} ×${formatCount(nodes.length)}`,
    sharedBy: nodes.map(({ item }) => item),
    ...(canUnfold && { key: repeatKey(first.item), collapsible: true }),
  };
}

function lengthOf(index: TraceIndex, { item }: Work): number {
  return unheldTime(index.trace, threadOfItem(index, item), ...timeOf(index, item));
}

function withBasis({ basis }: Work, duration: string): string {
  return basis === 'presumed' ? `${t('presumed')} · ${duration}` : duration;
}
