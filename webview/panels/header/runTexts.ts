// What the header and the footer say about a run: its recording state, its counts, and what the timeline lacks.

import type { RunExcerpt } from '../../../src/model/contract/launch.ts';
import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { formatDuration, formatInstant } from '../../../src/text/format.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import type { LiveState } from '../../view/live/followLiveTrace.ts';

/**
 * For example `recording 4.2 s · 81,204 events`. The numbers also change while live updates are paused.
 * @param durationNs - replaces that of the change, which includes the stops in a debugger
 */
export function recordingText({ live, paused, change }: LiveState, durationNs: number = change.durationNs): string {
  const state =
    live || !paused
      ? t('recording {0} · {1}', formatDuration(durationNs), translateCount(change.events, 'event', 'events'))
      : t('the program has ended');
  return paused ? t('updates paused · {0}', state) : state;
}

export function mainCounts({ counts }: Overview): string[] {
  return [
    ...(counts.machines > 1 ? [translateCount(counts.machines, 'machine', 'machines')] : []),
    ...(counts.processes > 1 ? [translateCount(counts.processes, 'process', 'processes')] : []),
    translateCount(counts.threads, 'thread', 'threads'),
    translateCount(counts.tasks, 'task', 'tasks'),
  ];
}

export function otherCounts({ counts }: Overview): string[] {
  const texts = [translateCount(counts.messages, 'message', 'messages'), translateCount(counts.events, 'event', 'events')];
  // Losses are counted in records, which are not the same number as events.
  if (counts.lost > 0) return [...texts, t('some events are lost')];
  return counts.lostAtMost > 0 ? [...texts, t('some events may be lost')] : texts;
}

/** Why the timeline does not show the whole run, one sentence for each reason. */
export function missingDataTexts({ isPartial, excerpt, ended, gaps }: Overview): readonly string[] {
  if (isPartial) return [t('Loading the rest of the trace…')];
  return excerpt === null ? gaps : [excerptText(excerpt, ended !== null)].concat(gaps);
}

function excerptText({ fromNs, toNs, runNs }: RunExcerpt, hasEnded: boolean): string {
  const [from, to] = [fromNs, toNs].map((ns) => formatInstant(ns, toNs - fromNs));
  // While the program runs, earlier parts can't be loaded.
  if (!hasEnded && toNs === runNs) return t('Only the part after {0} of this long run is loaded.', from);
  return t(
    'Only the part from {0} to {1} of this long run is loaded. Other parts are loaded when you go to their time, if the file contains them.',
    from,
    to,
  );
}
