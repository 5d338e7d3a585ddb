// Turns the work of a request or test into rows. Equal calls in a row share one, and so does what they have called. Equal commands and
// outgoing calls of one caller share a row even if others are between them.
//
//     listOrders #1            listOrders #1
//     itemsOf #1               3 × itemsOf
//       SELECT items    →        3 × SELECT items
//     itemsOf #2               exchangeRate #1
//       SELECT items
//     …

import { namesItsRequest } from '../../analysis/activities/operations.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { causesOfActivity, sendsOf } from '../../analysis/attribution/handoffs.ts';
import { groupRepeats, isCommandOrCall, timeOfRepeats } from '../../analysis/attribution/repeats.ts';
import type { Branch } from '../../analysis/attribution/waterfall.ts';
import { whyNoHandler } from '../../analysis/flows/openParts.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import type { RowItem } from '../../layout/geometry.ts';
import type { ChosenRow } from '../../layout/rows/ownRows.ts';
import { repeatKey } from '../../layout/rows/rowKey.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { Column, SpanIndex } from '../../model/trace/indexes.ts';
import { functionOfHandler, titleOfSend, whereOf } from '../../report/flowParts.ts';
import { captionOfRepeats, nameOfRepeats, titleOfRepeats } from '../../report/repeats.ts';
import { displayName } from '../../text/displayName.ts';
import { formatDuration } from '../../text/format.ts';
import { streamCaption } from '../activities/captionOf.ts';
import { showsFlows } from '../activities/listActivities.ts';
import { timeOf } from '../locate.ts';
import { durationText } from '../table/cells.ts';
import { inFlow, levelInFlow, resultInFlow, sendRow } from './flowRows.ts';
import type { SendRow } from './rowParts.ts';
import { type ItemRow, itemRow, threadOfItem, withBasis } from './rowParts.ts';

type Work = Branch & { readonly item: RowItem };

interface Node extends Branch {
  readonly children: Node[];
}

/**
 * `work` is in preorder. `toggled`: as in the row options, where the key of a fold shows its calls one by one. `count` includes the rows
 * beyond `maxRows`. O(work).
 */
export function workRows(
  index: TraceIndex,
  work: readonly Branch[],
  toggled: readonly number[],
  maxRows: number,
): { readonly rows: readonly ChosenRow[]; readonly count: number } {
  const rows: ChosenRow[] = [];
  const isFlow = showsFlows(index.trace);
  const trees = treesOf(work);
  let count = 0;
  // A chain of calls can be deeper than the stack of this thread.
  const pending = runsOf(index, withoutNamingOperation(index, trees), trees[0]?.depth ?? 0).reverse();
  for (let equal = pending.pop(); equal !== undefined; equal = pending.pop()) {
    const key = equal.canUnfold ? repeatKey(equal.nodes[0].item) : undefined;
    const isUnfolded = key !== undefined && toggled.includes(key);
    if (++count <= maxRows) rows.push({ ...rowOfEqual(index, equal, isFlow), ...(key !== undefined && { key, collapsible: true }) });
    for (const next of below(index, equal, isUnfolded).reverse()) pending.push(next);
  }
  return { rows, count };
}

function rowOfEqual(index: TraceIndex, { nodes, depth }: Equal, isFlow: boolean): ItemRow | SendRow {
  const [first] = nodes;
  if (!isWork(first)) return sendRow(index, nodes, depth);
  const isAlone = nodes.length === 1;
  const row = isAlone ? rowOfWork(index, { ...first, depth }) : sharedRow(index, nodes.filter(isWork), depth);
  if (!isFlow) return row;
  const handler = soleCallOf(index, first);
  const calls = handler?.item.kind === 'task' ? [handler.item.index] : [];
  return isAlone ? inFlow(index, row, { ...first, depth }, calls) : { ...row, level: levelInFlow(depth) };
}

function isWork(node: Node): node is Node & Work {
  return node.item.kind !== 'send';
}

/** The function of a job or a handler is drawn on the row of that activity, which has its name. */
function soleCallOf({ trace }: TraceIndex, { item, send, children }: Node): Node | undefined {
  const [call, other] = send === undefined ? [] : children.filter((child) => child.item.kind === 'task');
  if (item.kind !== 'span' || call?.item.kind !== 'task' || other !== undefined || call.basis !== 'recorded') return undefined;
  return trace.strings[trace.tasks.name[call.item.index]] === functionOfHandler(trace, item.index) ? call : undefined;
}

function childrenOf(index: TraceIndex, node: Node): readonly Node[] {
  const handler = soleCallOf(index, node);
  return handler === undefined
    ? withoutNamingOperation(index, node.children)
    : node.children.flatMap((child) => (child === handler ? child.children : [child]));
}

/** The row of a request stands for the operation whose name it has. */
function withoutNamingOperation({ trace }: TraceIndex, siblings: readonly Node[]): readonly Node[] {
  const isReplaced = ({ item, children }: Node): boolean =>
    item.kind === 'span' && children.length > 0 && namesItsRequest(trace, item.index);
  return siblings.flatMap((node) => (isReplaced(node) ? node.children : [node]));
}

/** What shares a row. `canUnfold`: they are the calls of one caller. */
interface Equal {
  readonly nodes: readonly Node[];
  readonly canUnfold: boolean;
  readonly depth: number;
}

function below(index: TraceIndex, { nodes, depth }: Equal, isUnfolded: boolean): Equal[] {
  if (nodes.length === 1) return runsOf(index, childrenOf(index, nodes[0]), depth + 1);
  if (isUnfolded) return nodes.map((node) => alone(node, depth));
  const children = nodes.flatMap((node) => childrenOf(index, node));
  const byKind = Map.groupBy(children, (child) => kindOf(index, child));
  return Array.from(byKind.values(), (same) => ({ nodes: same, canUnfold: false, depth: depth + 1 }));
}

function alone(node: Node, depth: number): Equal {
  return { nodes: [node], canUnfold: false, depth };
}

function treesOf(work: readonly Branch[]): readonly Node[] {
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

function runsOf(index: TraceIndex, siblings: readonly Node[], depth: number): Equal[] {
  const kinds = siblings.map((node) => kindOf(index, node));
  let run = 0;
  const groups = groupRepeats(siblings, (node, at) => {
    if (kinds[at] !== kinds[at - 1]) run++;
    return isPlainCall(index, node) ? kinds[at] : `${run} ${kinds[at]}`;
  });
  return groups.map((nodes) => ({ nodes, canUnfold: nodes.length > 1, depth }));
}

/** A command, or an outgoing call whose server is not traced. */
function isPlainCall({ trace }: TraceIndex, { item, children }: Node): boolean {
  return item.kind === 'span' && children.length === 0 && isCommandOrCall(trace, item.index);
}

/** A call that has failed, or still waits, does not hide among others that have not. Each attempt of a job has its own row. */
function kindOf({ trace }: TraceIndex, { item, basis }: Branch): string {
  if (item.kind === 'send') {
    const send = sendsOf(trace)[item.index];
    return `send ${titleOfSend(send)} ${basis} ${whyNoHandler(trace, send)}`;
  }
  const attempt = item.kind === 'span' ? causesOfActivity(trace, item.index)[0]?.received.attempt : 0;
  const table: Readonly<Record<'lane' | 'outcome', Column<number>>> = item.kind === 'task' ? trace.tasks : trace.spans;
  const at: number = item.index;
  return `${item.kind} ${table.lane[at]} ${table.outcome[at]} ${basis} ${attempt}`;
}

export function rowOfWork(index: TraceIndex, work: Work): ItemRow {
  const { item, depth } = work;
  const duration = item.kind === 'span' ? durationText(index, item.index) : formatDuration(lengthOf(index, work));
  const caption = item.kind === 'span' && streamCaption(index, item.index);
  return { ...itemRow(index, item, depth, withBasis(work, duration)), ...(caption && { caption }) };
}

/** A click selects the longest. */
function sharedRow(index: TraceIndex, nodes: readonly Work[], depth: number): ItemRow {
  const { trace } = index;
  const [first] = nodes;
  const longest = nodes.reduce((most, node) => (lengthOf(index, node) > lengthOf(index, most) ? node : most));
  const sharedBy = nodes.map(({ item }) => item);
  if (first.item.kind === 'task' || !isCommandOrCall(trace, first.item.index)) {
    const { name } = trace.lanes[first.item.kind === 'task' ? trace.tasks.lane[first.item.index] : trace.spans.lane[first.item.index]];
    const row = itemRow(index, longest.item, depth, withBasis(first, formatDuration(extentOf(index, nodes))));
    return { ...row, label: titleOfRepeats(nodes.length, displayName(name)), sharedBy };
  }

  const spans = sharedBy.map((item) => item.index as SpanIndex);
  const time = timeOfRepeats(trace, spans);
  return {
    ...itemRow(index, longest.item, depth, withBasis(first, formatDuration(time.ns))),
    label: titleOfRepeats(spans.length, nameOfRepeats(trace, spans[0])),
    ...(commandOfSpan(trace).has(spans[0]) && { where: whereOf(trace, spans[0]), result: resultInFlow(trace, spans[0]) }),
    caption: { text: captionOfRepeats(trace, spans, time), bar: { fromNs: time.fromNs, toNs: time.toNs } },
    sharedBy,
  };
}

/** From the first start to the last end. */
function extentOf(index: TraceIndex, nodes: readonly Work[]): number {
  const [{ item }] = nodes;
  const endNs = nodes.reduce((latest, node) => Math.max(latest, timeOf(index, node.item)[1]), 0);
  return unheldTime(index.trace, threadOfItem(index, item), timeOf(index, item)[0], endNs);
}

function lengthOf(index: TraceIndex, { item }: Work): number {
  return unheldTime(index.trace, threadOfItem(index, item), ...timeOf(index, item));
}
