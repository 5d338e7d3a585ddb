// The symbols of the timeline and their meanings, by section.

import type { Tile } from '../../../src/layout/geometry.ts';
import { t } from '../../../src/text/translate.ts';
import type { CauseShapes } from '../../draw/focus/drawCauses.ts';
import type { Focus } from '../../draw/focus/drawFocus.ts';
import type { Scale } from '../../draw/scale.ts';
import { activities, bar, counter, failure, lines, mark, shortSlices, slice, span, states, strip, wait } from './sampleTiles.ts';

export interface LegendEntry extends Partial<Tile> {
  readonly meaning: string;
  /** By default, one row in the middle. */
  readonly rows?: Scale['rows'];
  readonly causes?: Partial<CauseShapes>;
  readonly focus?: Partial<Omit<Focus, 'causes'>>;
  /** The number of a finding, which is no part of the canvas. */
  readonly flag?: string;
}

const twoRows = [0, 1].map((row) => ({ y: row * 18, height: 18, barTop: row * 10, barHeight: 8 }));
const twoStrips = [0, 1].map((row) => ({ ...strip(), row, hue: row }));
const shares = [0, 0.5, 1, 1, 0.25, 0, 0.75, 0];
const starved = [0.25, 0.5, 0.25, 0.4];
const blocked = [0, 1, 1, 0];

export function legendSections(): readonly (readonly [heading: string, entries: readonly LegendEntry[]])[] {
  return [
    [t('Threads'), threadEntries()],
    [t('Messages'), messageEntries()],
    [t('Your functions'), functionEntries()],
    [t('Selection'), selectionEntries()],
  ];
}

function threadEntries(): readonly LegendEntry[] {
  const loading = { ...strip([1]), labels: [{ from: 10, to: 90, texts: [t('load')], isUserCode: true }] };
  return [
    {
      meaning: t('A thread: taller columns mean more time running. If there are many threads, those that run the same file share a color.'),
      threads: [strip(shares)],
    },
    { meaning: t('Gray: Node.js, libraries, and untraced callbacks that they call.'), threads: [strip(shares, [0, 0, 0.5, 0])] },
    {
      meaning: t('Hatched: waiting for a CPU, as a mean over 50 ms or more. Only Linux measures it.'),
      threads: [{ ...strip([1]), states: states(starved, starved, [1, 1, 1, 1]) }],
    },
    {
      meaning: t('Dotted: blocked in a call, such as execSync or Atomics.wait.'),
      threads: [{ ...strip([1]), states: states([1, 0, 0, 1], [1, 1, 1, 1], [1, 1, 1, 1]) }],
    },
    {
      meaning: t('Pale: not on a CPU. It is unknown whether the thread waited for one or was blocked in a call.'),
      threads: [{ ...strip([1]), states: states([1, 0, 0, 1], [1, 0, 0, 1], [1, 1, 1, 1], [1, 1, 1, 1]) }],
    },
    { meaning: t('The process was stopped, for example by Ctrl+Z.'), ...span('stopped') },
    {
      meaning: t(
        'Faint: the thread was busy, but the recording level “watch” leaves out these calls. The height is a mean over 100 ms or more.',
      ),
      threads: [strip([0, 0.25, 0, 0.5, 0, 0], undefined, [0.5, 1, 0.75])],
    },
    { meaning: t('Loading modules, including their top-level code.'), threads: [loading] },
    { meaning: t('Event loop blocked: nothing else could run on this thread.'), ...span('stall', blocked) },
    { meaning: t('Garbage collection.'), ...span('gc', blocked) },
    { meaning: t('Console line, output, signal or performance.mark.'), ...mark('console') },
    { meaning: t('Interval marked with performance.measure.'), ...span('performance.measure') },
    { meaning: t('Work of the tracer itself, such as instrumenting a file.'), ...span('tracer') },
    { meaning: t('Uncaught error or unhandled rejection.'), ...mark('uncaughtException') },
    { meaning: t('Gap: events were dropped or lost here.'), ...span('gap') },
    {
      meaning: t('Paused in the debugger: not counted in durations. If no other thread kept running, the axis skips this time.'),
      ...span('paused'),
    },
    { meaning: t('Level watch: requests and long calls were recorded, but only samples of the short ones.'), ...span('watch') },
    { meaning: t('Temporarily recorded in full detail, like the parts without dots.'), ...span('look') },
  ];
}

function messageEntries(): readonly LegendEntry[] {
  const between = { rows: twoRows, threads: twoStrips };
  const dense = lines(...[14, 17, 22, 24, 31, 40, 43, 45, 52, 63, 66, 74, 77, 85].map((x) => [x, x % 2, x, 1 - (x % 2)] as const));
  return [
    {
      meaning: t('Message, in the color of its sender. The flatter the line, the longer it took.'),
      ...between,
      messages: lines([20, 0, 60, 1], [72, 1, 76, 0]),
    },
    { meaning: t('Many messages. Where there are too many, only the slowest are drawn.'), ...between, messages: dense },
    { meaning: t('Message within a thread, or within a group of threads.'), threads: [strip()], messages: lines([25, 0, 75, 0]) },
    {
      meaning: t('Unmatched message: only its sender or its receiver is known.'),
      threads: [strip()],
      messages: lines([35, -1, 35, 0], [65, 0, 65, -1]),
    },
    {
      meaning: t('Dotted: a thread starts another one, or learns of its end. This orders events as a message does.'),
      ...between,
      lifeLines: lines([15, 0, 35, 1], [70, 1, 85, 0]),
    },
  ];
}

function selectionEntries(): readonly LegendEntry[] {
  const [start, turn, end] = [
    { x: 20, y: 8 },
    { x: 50, y: 8 },
    { x: 70, y: 28 },
  ];
  const segments = [
    { from: start, to: turn, texts: [] },
    { from: turn, to: end, texts: [] },
  ];
  const boxes = [{ x: 30, y: 8, width: 45, height: 20, texts: [] }];
  const origin = { from: start, to: end, edgeY: start.y, name: '1', isCurrent: true, isHistory: false, isLate: false };
  return [
    { meaning: t('The selected item.'), slices: slice(30, 70), focus: { selected: { interval: { fromNs: 30, toNs: 70 }, row: 0 } } },
    { meaning: t('The selected area.'), threads: [strip()], focus: { range: { area: { fromNs: 30, toNs: 70, rows: null }, rows: [] } } },
    { meaning: t('A finding, with its number in the panel.'), threads: [strip()], flag: '1' },
    { meaning: t('An origin of a value, with its number in the panel.'), focus: { origins: [origin] } },
    {
      meaning: t('The chain of causes that led to the selection.'),
      rows: twoRows,
      threads: twoStrips,
      causes: { segments, markers: [{ ...end, name: '' }] },
    },
    {
      meaning: t('Events that have no order with the selection: they could happen before or after it.'),
      threads: [strip()],
      causes: { boxes },
    },
  ];
}

function functionEntries(): readonly LegendEntry[] {
  const chart = { row: 0, hue: 0, from: Float32Array.of(10, 30, 50, 70, 90), count: Uint32Array.of(10, 25, 40, 15), peak: 40, label: '' };
  const belowChart = [{ y: 0, height: 36, barTop: 32, barHeight: 3 }];
  return [
    { meaning: t('Running. Fainter while a function that it called runs.'), slices: slice(10, 90), calls: bar(40, 75) },
    { meaning: t('Calls that are narrower than a pixel.'), strips: shortSlices(20, 21, 35, 36, 37, 50, 64, 65, 80) },
    { meaning: t('Waiting: for a timer, a response or another task.'), ...wait(0) },
    {
      meaning: t('Ready: the task was only waiting for its busy thread. A result from outside may have arrived later than shown.'),
      ...wait(1),
    },
    { meaning: t('Error: the task was rejected.'), ...failure(80) },
    { meaning: t('Request, test, command or outgoing call. Red: it has failed.'), spans: activities() },
    { meaning: t('Number of concurrent calls, if there are too many to draw each one.'), charts: [chart], rows: belowChart },
    {
      meaning: t('Counter, such as CPU usage. Hatched: waiting for a CPU, or queued.'),
      counters: counter([0.3, 0.5, 0.6, 0.4], [0.3, 0.8, 1, 0.6]),
    },
  ];
}
