// A distribution in the panel: its percentiles, and a histogram with a button over each bar for pointer, keyboard and screen reader.

import type { Bucket, Distribution } from '../../src/protocol/statistics.ts';
import { minCountForP99 } from '../../src/protocol/statistics.ts';
import { formatCount, formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import type { Theme } from '../theme/theme.ts';
import { formatLimit } from './bucketLimits.ts';
import { figureList } from './summaryParts.ts';

interface HistogramOptions {
  readonly title: string;
  /** Says what a click on a bar does. */
  readonly hint: string;
  readonly hue: number;
  choose(bucket: Bucket): void;
}

const charts = new WeakMap<HTMLCanvasElement, { readonly buckets: readonly Bucket[]; readonly hue: number }>();

/** Null without durations. Call {@link paintHistograms} when it is on the page. */
export function histogramSection({ count, buckets, medianNs, p99Ns, maxNs }: Distribution, options: HistogramOptions): HTMLElement | null {
  if (buckets.length === 0) return null;
  const canvas = element('canvas', { 'aria-hidden': 'true' });
  charts.set(canvas, { buckets, hue: options.hue });
  const figures = Object.entries({ p50: medianNs, ...(count >= minCountForP99 && { p99: p99Ns }), max: maxNs }).map(([name, ns]) => ({
    name,
    value: formatDuration(ns),
  }));
  const histogram = element('div', { class: 'histogram' }, canvas, barButtons(buckets, options));
  return section(options.title, options.hint, figureList(figures), histogram);
}

/** Draws all histograms in `container`. Loads Chart.js for the first one. */
export async function paintHistograms(container: HTMLElement, theme: Theme): Promise<void> {
  for (const canvas of container.querySelectorAll('canvas')) {
    const chart = charts.get(canvas);
    if (chart !== undefined) (await import('./charts.ts')).drawHistogram(canvas, chart.buckets, chart.hue, theme);
  }
}

/** One stop for the Tab key. The arrow keys move between the bars. */
function barButtons(buckets: readonly Bucket[], { title, choose }: HistogramOptions): HTMLElement {
  const buttons = buckets.map((bucket, at) => {
    const label = t('{0} to {1}: {2}', formatLimit(bucket.fromNs), formatLimit(bucket.toNs), formatCount(bucket.count));
    const state = { disabled: bucket.count === 0, tabindex: at === 0 ? 0 : -1 };
    return button({ 'aria-label': label, title: label, 'data-key': `${title} ${bucket.fromNs}`, ...state }, () => choose(bucket));
  });
  const enabled = buttons.filter(({ disabled }) => !disabled);
  const toolbar = element('div', { role: 'toolbar', 'aria-label': title }, ...buttons);
  toolbar.addEventListener('keydown', (event) => {
    const at = enabled.indexOf(event.target as HTMLButtonElement);
    const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: enabled.length - 1 }[event.key];
    if (next === undefined || event.altKey) return;
    enabled[next]?.focus();
    event.preventDefault();
  });
  toolbar.addEventListener('focusin', ({ target }) => {
    for (const each of enabled) each.tabIndex = each === target ? 0 : -1;
  });
  return toolbar;
}
