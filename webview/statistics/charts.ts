// Draws a histogram with Chart.js. Loaded on demand, with only the parts of Chart.js that are used.

import { BarController, BarElement, Chart, type ChartOptions, LinearScale, type Plugin } from 'chart.js';
import type { Bucket } from '../../src/protocol/statistics.ts';
import { formatCount } from '../../src/text/format.ts';
import type { Theme } from '../theme/theme.ts';
import { formatLimit } from './bucketLimits.ts';

Chart.register(BarController, BarElement, LinearScale);

/** Minimum distance of ticks, in CSS pixels, so that their labels don't overlap. */
const tickWidth = 66;

/** The buckets divide the whole width of the canvas equally. Replaces an earlier chart on it, and releases those that left the page. */
export function drawHistogram(canvas: HTMLCanvasElement, buckets: readonly Bucket[], hue: number, theme: Theme): void {
  for (const chart of Object.values(Chart.instances)) if (chart.canvas === canvas || !chart.canvas.isConnected) chart.destroy();
  const data = buckets.map(({ count }, at) => ({ x: at + 0.5, y: count || null }));
  // The minimum length keeps a single outlier visible.
  const bars = {
    data,
    backgroundColor: theme.hues[hue].fill,
    minBarLength: 3,
    borderRadius: 2,
    categoryPercentage: 1,
    barPercentage: 0.86,
  };
  new Chart(canvas, {
    type: 'bar',
    data: { datasets: [bars] },
    options: optionsFor(buckets, theme),
    plugins: [countLabels(buckets, theme)],
  });
}

function optionsFor(buckets: readonly Bucket[], theme: Theme): ChartOptions<'bar'> {
  const limits = [buckets[0].fromNs, ...buckets.map(({ toNs }) => toNs)];
  const font = { family: theme.font, size: 11 };
  return {
    maintainAspectRatio: false,
    animation: false,
    events: [],
    layout: { autoPadding: false, padding: { top: 16 } },
    scales: {
      y: { display: false, min: 0, max: Math.max(...buckets.map(({ count }) => count)) },
      x: {
        type: 'linear',
        min: 0,
        max: buckets.length,
        offset: false,
        border: { color: theme.dim },
        grid: { offset: false, drawOnChartArea: false, tickLength: 4, tickColor: theme.dim },
        ticks: {
          color: theme.dim,
          font,
          align: 'inner',
          maxRotation: 0,
          autoSkip: false,
          callback: (at) => formatLimit(limits[Number(at)]),
        },
        afterBuildTicks(scale) {
          const step = Math.ceil((buckets.length * tickWidth) / scale.chart.width);
          const hasTick = (at: number): boolean => at === buckets.length || (at % step === 0 && at + step <= buckets.length);
          scale.ticks = [...limits.keys()].filter(hasTick).map((value) => ({ value }));
        },
      },
    },
  };
}

/** Writes the count above each bar that is wide enough, and above the highest. */
function countLabels(buckets: readonly Bucket[], theme: Theme): Plugin<'bar'> {
  return {
    id: 'countLabels',
    afterDatasetsDraw(chart) {
      const { ctx, width, scales } = chart;
      ctx.font = `10px ${theme.font}`;
      ctx.fillStyle = theme.dim;
      chart.getDatasetMeta(0).data.forEach(({ x, y }, at) => {
        const text = formatCount(buckets[at].count);
        const textWidth = ctx.measureText(text).width;
        if (buckets[at].count === 0 || (textWidth > width / buckets.length && buckets[at].count < scales.y.max)) return;
        ctx.fillText(text, Math.max(0, Math.min(width - textWidth, x - textWidth / 2)), y - 4);
      });
    },
  };
}
