// Names the waits and slices of a tile that have room for a label: what was awaited, and for how long.

import { awaitedText } from '../../analysis/blocks/awaitedCalls.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { keywordOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import type { Tile, WaitLabel } from '../geometry.ts';
import type { RowLayout } from '../rows.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import { barLabels } from './callInputs.ts';

const minWidth = 36;
const minHeight = 14;

/** O(waits of the tile). */
export function labelWaits(trace: Trace, { rows }: RowLayout, { stepNs }: TileWindow, shown: Tile['waits']): readonly WaitLabel[] {
  const { from, to, row, hue, ready, wait } = shown;
  const labels: WaitLabel[] = [];
  for (let at = 0; at < wait.length; at++) {
    if (ready[at] === 1 || to[at] - from[at] < minWidth * stepNs || rows[row[at]].barHeight < minHeight) continue;
    if (rows[row[at]].caption !== undefined) continue;
    const texts = textsOfWait(trace, wait[at], minWidth * stepNs);
    if (texts.length === 0) continue;
    const calls = barLabels(trace, trace.waits.task[wait[at]]);
    const all = calls.length === 0 ? texts : [`${calls[0]}  ·  ${texts[0]}`, ...calls, ...texts];
    labels.push({ from: from[at], to: to[at], row: row[at], hue: hue[at], texts: all });
  }
  return labels;
}

/** The lengths of the slices in swim-lanes. */
export function labelRuns(trace: Trace, { rows, own }: RowLayout, { stepNs }: TileWindow, shown: Tile['slices']): readonly WaitLabel[] {
  const { startNs, endNs } = trace.slices;
  return Array.from(shown.slice).flatMap((slice, at) => {
    const [from, to, row, hue] = [shown.from[at], shown.to[at], shown.row[at], shown.hue[at]];
    const ns = endNs.at(slice) - Math.max(startNs.at(slice), own?.calls.get(row)?.fromNs ?? 0);
    return ns >= minWidth * stepNs && rows[row].caption === undefined ? [{ from, to, row, hue, texts: [formatDuration(ns)] }] : [];
  });
}

/** Alternatives, longest first. @param minNs - a shorter wait is only one of many in its bar */
export function textsOfWait(trace: Trace, wait: WaitIndex, minNs: number): readonly string[] {
  const { waits } = trace;
  const source = sourceLocation(trace, waits.source[wait]);
  const ns = waits.endNs.at(wait) - waits.startNs.at(wait);
  const reason = waitReasons[waits.reason[wait]];
  if (source === null || ns < minNs || !['await', 'for await', 'Atomics.wait'].includes(reason)) return [];
  if (Number.isNaN(ns) && keywordOfWait(trace, wait) === 'yield')
    return [t('suspended at {0}', shortLocation(source)), shortLocation(source)];
  if (Number.isNaN(ns)) return textsOfOpenWait(trace, wait, shortLocation(source));
  const target = awaitedText(trace, wait) ?? shortLocation(source);
  const duration = formatDuration(waitLength(trace, wait));
  const spelled = `${keywordOfWait(trace, wait)} ${target}`;
  return reason === 'await' ? [`${spelled}  ${duration}`, spelled, target, duration] : [`${reason}  ${duration}`, reason, duration];
}

/** Has the start instead of the length, which grows while the label is shown. */
function textsOfOpenWait(trace: Trace, wait: WaitIndex, place: string): readonly string[] {
  const { event } = factsAt(trace, trace.waits.source[wait]);
  const target = event ? t('the event "{0}"', event) : awaitedText(trace, wait);
  const short = t('still waiting at {0}', place);
  const state = target === null ? short : t('still waiting for {0} at {1}', target, place);
  const withStart = t('{0}, since {1} into the run', state, formatInstant(trace.waits.startNs.at(wait)));
  return [...new Set([withStart, state, short, place])];
}
