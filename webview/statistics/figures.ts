// The figures of the statistics: the data of each chart and table, and the selection for a click.

import type { Distribution, Statistics } from '../../src/protocol/timelineSource.ts';
import { formatBytes, formatCount, formatDuration, formatInstant } from '../../src/text/format.ts';
import { fixed, rounded } from '../../src/text/numberFormat.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import type { PanelActions } from '../panels/dataPanel.ts';
import type { ChartData } from './charts.ts';

export interface Figure {
  readonly id: string;
  readonly title: string;
  /** A summary of the most important numbers. */
  readonly facts: string;
  /** Null if there is no data; `facts` then contains a message. */
  readonly chart: ChartData | null;
  readonly wide: boolean;
  readonly table: { readonly head: readonly string[]; readonly rows: readonly FigureRow[] };
}

export interface FigureRow {
  readonly cells: readonly string[];
  /** Selects what the row represents; null if there is nothing to select. */
  readonly choose: (() => void) | null;
}

/** Functions in the chart. The table contains all of them. */
const maxFunctions = 12;

export function createFigures(statistics: Statistics, actions: PanelActions): readonly Figure[] {
  return [
    runningFigure(statistics, actions),
    functionsFigure(statistics, actions),
    distributionFigure(
      'latency',
      t('Message latency'),
      t('No message has both a known sender and a known receiver.'),
      statistics.messageLatency,
      actions,
    ),
    distributionFigure('loop', t('Event loop delay'), t('No task had to wait for the event loop.'), statistics.eventLoopDelay, actions),
    transportsFigure(statistics, actions),
  ];
}

function runningFigure({ runningOverTime }: Statistics, actions: PanelActions): Figure {
  const { stepNs, series } = runningOverTime;
  const columns = series[0]?.values.length ?? 0;
  const choose = (index: number): void => actions.show({ fromNs: index * stepNs, toNs: (index + 1) * stepNs });
  const labels = Array.from({ length: columns }, (_, index) => formatDuration(index * stepNs));
  return {
    id: 'running',
    title: t('Running tasks over time'),
    facts:
      columns === 0
        ? t('No tasks ran.')
        : t('Each column covers {0}. A value of 1 means that one thread was always busy.', formatDuration(stepNs)),
    wide: true,
    chart:
      columns === 0
        ? null
        : {
            kind: 'bars',
            labels,
            columnNs: stepNs,
            series: series.map(({ name, hue, values }) => ({ name, hue, values: [...values] })),
            stacked: true,
            format: (value) => rounded(value, 2),
            choose,
          },
    table: {
      head: [t('from'), ...series.map(({ name }) => name)],
      rows: labels.map((_, index) => ({
        cells: [formatInstant(index * stepNs), ...series.map(({ values }) => fixed(values[index], 2))],
        choose: () => choose(index),
      })),
    },
  };
}

function functionsFigure({ functions }: Statistics, actions: PanelActions): Figure {
  const ranked = [...functions].sort((a, b) => b.waitingNs - a.waitingNs);
  const shown = ranked.slice(0, maxFunctions);
  return {
    id: 'functions',
    title: t('Waiting time by function'),
    facts:
      functions.length === 0
        ? t('No functions ran.')
        : functions.length > shown.length
          ? t('top {0} of {1} functions', String(shown.length), formatCount(functions.length))
          : translateCount(functions.length, 'function', 'functions'),
    wide: false,
    chart:
      shown.length === 0
        ? null
        : {
            kind: 'horizontalBars',
            labels: shown.map(({ name }) => (name.length > 24 ? `${name.slice(0, 23)}…` : name)),
            series: [
              { name: t('waiting'), hue: 5, values: shown.map(({ waitingNs }) => waitingNs) },
              { name: t('ready'), hue: 4, values: shown.map(({ readyNs }) => readyNs) },
              { name: t('running'), hue: 2, values: shown.map(({ runningNs }) => runningNs) },
            ],
            stacked: true,
            format: formatDuration,
            choose: (index) => actions.select(shown[index].select),
          },
    table: {
      head: [t('function'), t('tasks'), t('running'), t('waiting'), t('ready'), t('pending')],
      rows: ranked.map((each) => ({
        cells: [
          each.name,
          formatCount(each.tasks),
          formatDuration(each.runningNs),
          formatDuration(each.waitingNs),
          formatDuration(each.readyNs),
          formatCount(each.pending),
        ],
        choose: () => actions.select(each.select),
      })),
    },
  };
}

function distributionFigure(id: string, title: string, emptyText: string, distribution: Distribution, actions: PanelActions): Figure {
  const { boundsNs, counts, examples } = distribution;
  const total = counts.reduce((sum, count) => sum + count, 0);
  // Skips empty buckets at both ends.
  const first = Math.max(
    0,
    counts.findIndex((count) => count > 0),
  );
  const end = counts.findLastIndex((count) => count > 0) + 1;
  const label = (bucket: number): string =>
    bucket < boundsNs.length ? `≤ ${formatDuration(boundsNs[bucket])}` : `> ${formatDuration(boundsNs.at(-1) ?? 0)}`;
  const buckets = Array.from({ length: Math.max(0, end - first) }, (_, index) => first + index);
  const choose = (bucket: number): (() => void) | null => {
    const example = examples[bucket] ?? null;
    return example === null ? null : () => actions.select(example);
  };
  return {
    id,
    title,
    facts:
      total === 0
        ? emptyText
        : `${t('median')} ${formatDuration(distribution.medianNs)} · p95 ${formatDuration(distribution.p95Ns)} · p99 ${formatDuration(distribution.p99Ns)} · max ${formatDuration(distribution.maxNs)}`,
    wide: false,
    chart:
      total === 0
        ? null
        : {
            kind: 'bars',
            labels: buckets.map(label),
            series: [
              {
                name: id === 'latency' ? t('messages') : t('tasks'),
                hue: id === 'latency' ? 0 : 1,
                values: buckets.map((bucket) => counts[bucket]),
              },
            ],
            stacked: false,
            format: formatCount,
            choose: (index) => choose(buckets[index])?.(),
          },
    table: {
      head: [t('up to'), t('count')],
      rows: buckets.map((bucket) => ({ cells: [label(bucket), formatCount(counts[bucket])], choose: choose(bucket) })),
    },
  };
}

function transportsFigure({ transports }: Statistics, actions: PanelActions): Figure {
  const choose = (index: number): (() => void) | null => {
    const { select } = transports[index];
    return select === null ? null : () => actions.select(select);
  };
  return {
    id: 'transports',
    title: t('Messages by transport'),
    facts:
      transports.length === 0
        ? t('No messages were sent.')
        : translateCount(
            transports.reduce((sum, { messages }) => sum + messages, 0),
            'message',
            'messages',
          ),
    wide: false,
    chart:
      transports.length === 0
        ? null
        : {
            kind: 'horizontalBars',
            labels: transports.map(({ transport }) => transport),
            series: [
              { name: t('matched'), hue: 2, values: transports.map(({ messages, unmatched }) => messages - unmatched) },
              { name: t('unmatched'), hue: 1, values: transports.map(({ unmatched }) => unmatched) },
            ],
            stacked: true,
            format: formatCount,
            choose: (index) => choose(index)?.(),
          },
    table: {
      head: [t('transport'), t('messages'), t('unmatched'), t('bytes')],
      rows: transports.map((each, index) => ({
        cells: [each.transport, formatCount(each.messages), formatCount(each.unmatched), formatBytes(each.bytes)],
        choose: choose(index),
      })),
    },
  };
}
