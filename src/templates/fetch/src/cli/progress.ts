// Shows the progress of a run: a bar on a terminal, otherwise a line every ten seconds.

import type { Status } from '../fetchAll.ts';
import { type Counts, isFailure, outcomes, ranked, sum } from '../outcomes.ts';

const barWidth = 20;
const rateWindowMs = 10_000;

export const formatCount = (count: number): string => Math.round(count).toLocaleString('en-US');

/** Returns a function that removes the display. */
export function showProgress(status: () => Status, total: number | undefined): () => void {
  const { stderr } = process;
  const samples = [{ timeMs: performance.now(), done: sum(status().counts) }];

  function draw(): void {
    const current = status();
    const now = { timeMs: performance.now(), done: sum(current.counts) };
    while (samples.length > 1 && now.timeMs - samples[0].timeMs > rateWindowMs) samples.shift();
    const lines = formatProgress(current, total, (1000 * (now.done - samples[0].done)) / (now.timeMs - samples[0].timeMs));
    samples.push(now);
    if (!stderr.isTTY) return void stderr.write(`${lines.join('  ')}\n`);
    clearProgress();
    stderr.write(lines.map((line) => `${line.slice(0, (stderr.columns || 80) - 1)}\n`).join(''));
    // The cursor returns to the start, so the next text replaces this one.
    stderr.moveCursor(0, -lines.length);
  }

  const timer = setInterval(draw, stderr.isTTY ? 250 : 10_000);
  return () => {
    clearInterval(timer);
    clearProgress();
  };
}

export function clearProgress(): void {
  if (!process.stderr.isTTY) return;
  process.stderr.cursorTo(0);
  process.stderr.clearScreenDown();
}

export function formatProgress({ counts, inFlight, notice }: Status, total: number | undefined, perSecond: number): string[] {
  const done = sum(counts);
  const parts = [formatCount(done), `${perSecond < 10 ? perSecond.toFixed(1) : formatCount(perSecond)}/s`, `${inFlight} in flight`];
  if (total) {
    parts[0] = `${'█'.repeat(barWidth * Math.min(1, done / total)).padEnd(barWidth, '░')} ${parts[0]}/${formatCount(total)}`;
    if (perSecond > 0 && done < total) parts.splice(2, 0, `${formatDuration((total - done) / perSecond)} left`);
  }
  const failures = ranked(counts).flatMap(([outcome, count]) => (isFailure(outcome) ? `${outcome} ${formatCount(count)}` : []));
  // The progress comes last, because a status bar shows only the last line.
  return [notice ?? '', failures.join(', '), parts.join('  ')].filter((line) => line !== '');
}

export function formatCounts(counts: Counts): string {
  return ranked(counts)
    .map(([outcome, count]) => `${formatCount(count).padStart(11)}  ${outcome.padEnd(17)} ${outcomes[outcome].text}`)
    .join('\n');
}

export function formatDuration(seconds: number): string {
  if (seconds < 120) return `${seconds.toFixed(seconds < 10 ? 1 : 0)} s`;
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}
