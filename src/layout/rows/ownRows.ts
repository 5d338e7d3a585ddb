// Builds a row list from chosen calls and activities, each on a row of its own.

import { giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import type { EventIndex, MessageIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Row, RowItem } from '../geometry.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { addBandHead, addSlimThreadRow } from './addThreadRows.ts';
import { compactSize, normalSize, RowBuilder, type RowSize } from './rowBuilder.ts';
import { itemKey } from './rowKey.ts';
import type { FindingMarks, LaneCalls, RowLayout, RowOptions, SwimLanes, ViewHeight } from './rowLayout.ts';

export type ChosenRow =
  | { readonly kind: 'heading'; readonly label: string; readonly facts?: string; readonly note?: string; readonly startsBlock?: boolean }
  | { readonly kind: 'thread'; readonly thread: ThreadIndex }
  | ChosenSend
  | ChosenItem;

/** The send of a job or a message. Its caption draws its time in the queue. */
interface ChosenSend
  extends Pick<Row, 'label' | 'facts' | 'level' | 'where' | 'location' | 'result' | 'caption' | 'key' | 'message'>,
    Partial<Pick<Row, 'collapsible'>> {
  readonly kind: 'send';
  /** The call that has sent it, which a click selects if it has no message. */
  readonly sender: TaskIndex;
}

/** A row that is `collapsible` is collapsed unless the user has toggled it. The caller leaves out the rows that it then hides. */
interface ChosenItem
  extends Pick<Row, 'label' | 'facts' | 'level' | 'location' | 'startsBlock' | 'where' | 'result' | 'caption'>,
    Partial<Pick<Row, 'key' | 'collapsible'>> {
  readonly kind: 'item';
  readonly item: RowItem;
  /** The calls of a swim-lane, or the outermost ones of a request or test. */
  readonly calls?: LaneCalls;
  /** All of the equal calls or commands that it stands for. */
  readonly sharedBy?: readonly RowItem[];
}

export interface ChosenRows {
  readonly rows: readonly ChosenRow[];
  /** An end without a row is on the strip of its thread, if that is shown. */
  readonly messages: readonly {
    readonly message: MessageIndex;
    readonly from: RowItem | null;
    readonly to: RowItem | null;
    readonly name?: string;
  }[];
  /** Set if each thread is a band with its calls. */
  readonly swimLanes?: SwimLanes;
  /** Those of the calls in the swim-lanes. */
  readonly steps?: readonly Step[];
  /** Set if the steps are only those that matter to a finding. */
  readonly finding?: FindingMarks;
}

/** The usual height of the lanes in a view, and the heights that a swim-lane can have. There are few, so that a live run rarely changes it. */
const viewPixels: Readonly<Record<ViewHeight, number>> = { low: 380, normal: 640, tall: 1300 };
const laneHeights = [30, 24, 20, 17];
/** A few lanes get a gap that holds the names of arrows, if they then fill at most this share of the usual height. */
const spacious = { heights: [60, 44], share: 0.6 };

/** O(lanes + rows + messages). `earlier` passes its choices on, for the time when all rows are shown again. */
export function layoutChosenRows(index: TraceIndex, chosen: ChosenRows, options: RowOptions, earlier?: RowLayout): RowLayout {
  const { trace } = index;
  const builder = new RowBuilder(index, options, earlier?.choices);
  const rowsOf = { task: new Map<number, number>(), span: new Map<number, number>() };
  const calls = new Map<number, LaneCalls>();
  // While a program runs, each new lane could move the others.
  const maySpread = trace.header.ended !== null && options.subject === undefined;
  const areSwimLanes = chosen.swimLanes !== undefined && chosen.swimLanes.activities === undefined;
  const sizes = areSwimLanes ? swimLaneSizes(chosen.rows, maySpread, options.viewHeight) : undefined;
  const plainSize = options.viewHeight === 'low' ? compactSize : normalSize;
  for (const row of chosen.rows) {
    if (row.kind === 'thread' && sizes !== undefined) addBandHead(builder, index, row.thread, sizes.strip);
    else if (row.kind === 'thread') addSlimThreadRow(builder, index, row.thread);
    else if (row.kind === 'heading') builder.add({ lane: -1, startsBlock: true, height: 18, barTop: 0, barHeight: 18, ...row }, 'nothing');
    else if (row.kind === 'send') addSendRow(builder, index, row, plainSize);
    else {
      const drawn = callsOnRow(row);
      for (const { kind, index: item } of row.sharedBy ?? [row.item]) rowsOf[kind].set(item, builder.rows.length);
      for (const task of drawn?.tasks ?? []) rowsOf.task.set(task, builder.rows.length);
      if (drawn !== undefined) calls.set(builder.rows.length, drawn);
      addItemRow(builder, index, row, sizes?.lane ?? plainSize);
    }
  }
  // The builder has noted the last row of each function and route, which shows only one of its calls.
  const rowOfLane = builder.rowOfLane.map((row) => (builder.rows[row]?.kind === 'thread' ? row : -1));
  const rowOfEnd = (item: RowItem | null, event: EventIndex): number =>
    event < 0 ? -1 : ((item && rowsOf[item.kind].get(item.index)) ?? rowOfLane[trace.threads[threadOfEvent(trace, event)].lane]);
  const messages = chosen.messages
    .map(({ message, from, to, ...named }) => ({
      ...named,
      message,
      fromRow: rowOfEnd(from, trace.messages.send[message]),
      toRow: rowOfEnd(to, trace.messages.receive[message]),
    }))
    .filter(({ fromRow, toRow }) => fromRow >= 0 || toRow >= 0);
  const { rows, contents, hiddenBy } = builder;
  const own = { rowOfTask: rowsOf.task, rowOfSpan: rowsOf.span, messages, calls, swimLanes: chosen.swimLanes };
  return { rows, contents, hiddenBy, rowOfLane, options, choices: earlier?.choices ?? builder.choices, own };
}

function callsOnRow({ item, calls, sharedBy }: ChosenItem): LaneCalls | undefined {
  return sharedBy !== undefined && item.kind === 'task' ? { tasks: sharedBy.map(({ index }) => index as TaskIndex), fromNs: 0 } : calls;
}

function swimLaneSizes(
  rows: readonly ChosenRow[],
  maySpread: boolean,
  viewHeight: ViewHeight = 'normal',
): Readonly<Record<'strip' | 'lane', RowSize>> {
  const height = laneHeights.find((each) => each * rows.length <= viewPixels[viewHeight]) ?? laneHeights.at(-1)!;
  const [stripHeight, barHeight] = [Math.min(height, 26), Math.max(14, Math.round(height * 0.66))];
  const lanes = rows.filter(({ kind }) => kind === 'item').length;
  const room = maySpread ? spacious.share * viewPixels[viewHeight] - (rows.length - lanes) * stripHeight : 0;
  const laneHeight = spacious.heights.find((each) => each * lanes <= room) ?? height;
  return {
    strip: { height: stripHeight, barTop: (stripHeight - 6) >> 1, barHeight: 6 },
    lane: { height: laneHeight, barTop: (laneHeight - barHeight) >> 1, barHeight },
  };
}

function addSendRow(builder: RowBuilder, { trace }: TraceIndex, { sender, ...row }: ChosenSend, size: RowSize): void {
  const item = { kind: 'task', index: sender } as const;
  builder.add({ ...row, ...size, item, kind: 'activity', lane: trace.tasks.lane[sender], collapsed: true }, 'nothing');
  builder.endCollapsed(0);
}

function addItemRow(builder: RowBuilder, { trace }: TraceIndex, { calls, sharedBy: _, ...row }: ChosenItem, size: RowSize): void {
  const { item } = row;
  const marks = giveUpMarksOf(trace);
  const own = item.kind === 'span' ? marks.span.get(item.index) : marks.task.get(item.index);
  const mark = own ?? calls?.tasks.map((task) => marks.task.get(task)).find(Boolean);
  const gaveUp = mark && { gaveUp: { fromNs: mark.fromNs, toNs: mark.toNs } };
  const shared = { key: itemKey(item), ...row, ...size, ...gaveUp, collapsed: true };
  if (item.kind === 'task') {
    const callKeys = calls?.tasks.map((index) => itemKey({ kind: 'task', index }));
    builder.add(
      { ...shared, ...(callKeys && { callKeys }), kind: 'tasks', lane: trace.tasks.lane[item.index], task: item.index },
      'oneTask',
    );
  } else builder.add({ ...shared, kind: 'activity', lane: trace.spans.lane[item.index] }, calls === undefined ? 'nothing' : 'oneTask');
  builder.endCollapsed(0);
}
