// The section "Threads": one strip for each thread of each process, or for a band of similar threads.

import { cpuTime, timeByState } from '../../analysis/account/threadStates.ts';
import { threadHas } from '../../analysis/coverage.ts';
import { launchersOf } from '../../analysis/launchers.ts';
import { familyName, livesOf, threadFile, threadName } from '../../analysis/threadNames.ts';
import { recordedTime } from '../../analysis/time/recordedTime.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatPercent } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';
import type { Row } from '../geometry.ts';
import { earlierStartsOf } from '../threads/earlierStarts.ts';
import { foldThreads } from '../threads/foldThreads.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { NewRow, RowBuilder, RowSize } from './rowBuilder.ts';
import { rowKey } from './rowKey.ts';
import type { ViewHeight } from './rowLayout.ts';

/** The space above and below a strip is for messages. There are few sizes, so that rows rarely move while a program starts threads. */
const sizes = {
  huge: { height: 104, barTop: 24, barHeight: 56 },
  large: { height: 68, barTop: 15, barHeight: 38 },
  medium: { height: 48, barTop: 12, barHeight: 26 },
  small: { height: 34, barTop: 10, barHeight: 18 },
  tiny: { height: 30, barTop: 8, barHeight: 17 },
  /** Its label has one line. */
  slim: { height: 20, barTop: 4, barHeight: 14 },
} as const satisfies Record<string, RowSize>;

export function addThreadRows(builder: RowBuilder, index: TraceIndex): void {
  builder.startSection(t('Threads'), legendOf(index.trace));
  const bands = foldThreads(index.trace);
  const size = sizeOf(bands.length, builder.options.viewHeight);
  for (const threads of bands) {
    if (threads.length === 1) builder.add({ ...threadRow(index, threads[0]), ...size }, 'nothing');
    else addBand(builder, index, threads, size);
  }
}

function sizeOf(strips: number, viewHeight?: ViewHeight): RowSize {
  if (viewHeight === 'tall') return strips > 8 ? sizes.medium : strips > 4 ? sizes.large : sizes.huge;
  if (viewHeight === 'low') return strips > 2 ? sizes.slim : sizes.tiny;
  return strips > 8 ? sizes.small : strips > 4 ? sizes.medium : sizes.large;
}

function addBand(builder: RowBuilder, index: TraceIndex, threads: readonly ThreadIndex[], size: RowSize): void {
  const { trace } = index;
  const { lane, threadId } = trace.threads[threads[0]];
  const key = rowKey('band', lane);
  const names = [...new Set(threads.map((thread) => familyName(trace, thread)))];
  const isOneNode = threads.every((thread) => livesOf(trace)[thread].first === threads[0]);
  const count =
    threadId === 0 ? translateCount(threads.length, 'process', 'processes') : translateCount(threads.length, 'worker', 'workers');
  const families = names.length > 2 ? `${names[0]}, ${names[1]}, …` : names.join(', ');
  const texts = {
    label: isOneNode ? threadName(trace, threads[0]) : (roleOfBand(trace, threads) ?? count),
    subtitle: isOneNode ? translateCount(threads.length - 1, 'restart', 'restarts') : families,
    facts: busyShare(index, threads),
  };
  const memberSize = size.height < sizes.small.height ? size : sizes.small;
  const ownSize = builder.isCollapsed(key, true) ? size : memberSize;
  builder.add({ kind: 'thread', lane, key, collapsible: true, collapsed: true, ...texts, ...ownSize }, 'nothing');
  for (const thread of threads) builder.add({ ...threadRow(index, thread), level: 1, ...memberSize }, 'nothing');
}

function roleOfBand(trace: Trace, threads: readonly ThreadIndex[]): string | null {
  if (threads.every((thread) => launchersOf(trace).has(thread))) return t('Launchers');
  return threads.every((thread) => earlierStartsOf(trace).has(thread)) ? t('Earlier starts') : null;
}

/** A low strip, for lists that are about calls. */
export function addSlimThreadRow(builder: RowBuilder, index: TraceIndex, thread: ThreadIndex): void {
  builder.add({ ...threadRow(index, thread), ...(builder.options.viewHeight === 'low' ? sizes.slim : sizes.small) }, 'nothing');
}

/** The head of a band of swim-lanes. Its label has one line, and so room for only one word about the thread. */
export function addBandHead(builder: RowBuilder, index: TraceIndex, thread: ThreadIndex, size: RowSize): void {
  const subtitle = index.trace.threads[thread].threadId !== 0 ? t('worker') : thread === 0 ? t('main thread') : t('process');
  builder.add({ ...threadRow(index, thread), ...size, subtitle, startsBlock: true }, 'nothing');
}

/** Imported and simulated threads have no states. */
function legendOf({ header }: Trace): Pick<Row, 'legend'> {
  if (header.imported !== undefined || isSimulated(header)) return {};
  return { legend: header.sampler === null ? 'unsampled' : 'threads' };
}

function threadRow(index: TraceIndex, thread: ThreadIndex): NewRow {
  const { trace } = index;
  const label = threadName(trace, thread);
  return { kind: 'thread', lane: trace.threads[thread].lane, label, subtitle: roleOf(trace, thread), facts: busyShare(index, [thread]) };
}

function roleOf(trace: Trace, thread: ThreadIndex): string {
  const { threadId, pid, creator } = trace.threads[thread];
  if (threadId === 0 && trace.header.merged !== undefined) return `${runOf(trace, thread).machine.hostname} · pid ${pid}`;
  if (threadId === 0) return thread === 0 ? t('main thread') : `${t('process')} · pid ${pid}`;
  if (creator > 0 || (creator === 0 && trace.header.merged !== undefined)) return t('worker of {0}', threadName(trace, creator));
  const file = threadFile(trace, thread);
  return file === null || file === threadName(trace, thread) ? t('worker') : `${t('worker')} · ${file}`;
}

/** The share of their recorded time in which the threads ran. It is a lower bound at level `watch`, and unknown for imported threads. */
function busyShare(index: TraceIndex, threads: readonly ThreadIndex[]): string {
  const { trace } = index;
  if (threads.some((thread) => runOf(trace, thread).imported)) return '';
  const busyNs = threads.reduce((sum, thread) => sum + cpuTime(timeByState(trace, thread, 0, Infinity)), 0);
  const share = busyNs / (threads.reduce((sum, thread) => sum + recordedTime(trace, [thread]), 0) || 1);
  return threads.every((thread) => threadHas(trace, thread, 'level full'))
    ? formatPercent(share)
    : `≥ ${formatPercent(Math.floor(share * 100) / 100)}`;
}
