// The status bar: the number of items in the trace, the length of the selection and the time under the pointer.

import type { Overview } from '../../src/protocol/timelineSource.ts';
import { formatCount, formatDuration, formatInstant } from '../../src/text/format.ts';
import { t, translateCount } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { spanOf } from '../state/timeWindow.ts';
import type { ViewState } from '../state/viewState.ts';
import type { LiveState } from '../view/followLiveTrace.ts';

export interface StatusBar {
  readonly element: HTMLElement;
  show(state: ViewState): void;
  showCounts(overview: Overview): void;
  /** @param state - null if the trace is not live */
  showRecordingState(state: LiveState | null): void;
}

/** For example `recording 4.2 s · 81,204 events`. The numbers also change while live updates are paused. */
function recordingText({ live, paused, change }: LiveState): string {
  const state =
    live || !paused
      ? t('recording {0} · {1}', formatDuration(change.durationNs), translateCount(change.events, 'event', 'events'))
      : t('the program has ended');
  return paused ? t('updates paused · {0}', state) : state;
}

function countsText({ counts, level }: Overview): string {
  const parts = [
    counts.machines > 1 ? translateCount(counts.machines, 'machine', 'machines') : null,
    translateCount(counts.processes, 'process', 'processes'),
    translateCount(counts.threads, 'thread', 'threads'),
    translateCount(counts.tasks, 'task', 'tasks'),
    translateCount(counts.messages, 'message', 'messages'),
    translateCount(counts.events, 'event', 'events'),
    level === 'light' ? t('recording level: light') : null,
    lossText(counts),
  ];
  return parts.filter((part) => part !== null).join(' · ');
}

export function createStatusBar(help: () => void): StatusBar {
  const counts = element('span', { class: 'counts' });
  const recording = element('span', { class: 'recording', hidden: true });
  const cursor = element('span', { class: 'cursor' });
  const selected = element('span', { class: 'selected' });
  const bar = element(
    'footer',
    { class: 'status', 'aria-label': t('Status bar') },
    recording,
    counts,
    selected,
    cursor,
    button({ title: t('Keyboard shortcuts (?)') }, help, t('? Shortcuts')),
  );
  return {
    element: bar,
    showRecordingState(state) {
      recording.hidden = state === null;
      recording.textContent = state === null ? '' : recordingText(state);
    },
    showCounts(overview) {
      counts.textContent = countsText(overview);
      counts.title = counts.textContent;
    },
    show({ cursorNs, range, position }) {
      cursor.textContent = cursorNs === null ? '' : t('cursor {0}', formatInstant(cursorNs));
      const interval = range ?? position;
      selected.textContent =
        interval === null
          ? ''
          : range === null
            ? t('selection {0}', formatDuration(spanOf(interval)))
            : t('range {0}', formatDuration(spanOf(interval)));
    },
  };
}

function lossText(counts: Overview['counts']): string | null {
  if (counts.lostAtMost > counts.lost) return t('up to {0} records lost', formatCount(counts.lostAtMost));
  return counts.lost > 0 ? t('{0} records lost', formatCount(counts.lost)) : null;
}
