// Lists the first matches of a query, with their names and facts.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { outcomeLabel } from '../../layout/activityRows.ts';
import { spanName } from '../../layout/spanName.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { SearchResult, Selection } from '../../protocol/timelineSource.ts';
import { displayName } from '../../text/displayName.ts';
import { formatDuration } from '../../text/format.ts';
import { t, translatable, translateCount } from '../../text/translate.ts';
import { eventKindLabel, spanKindLabel } from '../kindLabels.ts';
import { messageTitle, taskTitle, transportLabel } from '../labels.ts';
import { timeOf } from '../locate.ts';
import { BoundedHeap } from './boundedHeap.ts';
import type { MatchList } from './findMatches.ts';

type Match = SearchResult['matches'][number];

/** Lanes first, then the other items in order of time. O(matches). */
export function listMatches(index: TraceIndex, lists: readonly MatchList[], limit: number): Omit<SearchResult, 'problem'> {
  const first = new BoundedHeap<Selection>(limit);
  for (const { kind, items } of lists) {
    for (let at = 0; at < items.length; at++) {
      const selection = { kind, index: items[at] };
      first.offer(kind === 'lane' ? at - items.length : startOf(index, selection), () => selection);
    }
  }
  return { total: first.total, matches: first.take().map((selection) => toMatch(index, selection)) };
}

/** Most matches are tasks, whose ends take longer to find. */
function startOf(index: TraceIndex, selection: Selection): number {
  return selection.kind === 'task' ? index.trace.tasks.createdNs.at(selection.index) : timeOf(index, selection)[0];
}

function toMatch(index: TraceIndex, selection: Selection): Match {
  // The duration of a lane is not shown, and depends on all its tasks.
  const [startNs, endNs] = selection.kind === 'lane' ? [0, 0] : timeOf(index, selection);
  return { selection, ...describeMatch(index, selection, formatDuration(endNs - startNs)) };
}

function describeMatch(index: TraceIndex, selection: Selection, duration: string): { readonly title: string; readonly facts: string } {
  const { trace } = index;
  const { strings, slices, waits, messages, events, spans, lanes } = trace;
  const at: number = selection.index;
  switch (selection.kind) {
    case 'task':
      return { title: taskTitle(index, at), facts: `${t('call')} · ${duration}` };
    case 'slice':
      return { title: taskTitle(index, slices.task[at], at), facts: t('ran {0}', duration) };
    case 'wait':
      return { title: taskTitle(index, waits.task[at]), facts: t('waited {0}', duration) };
    case 'message':
      return { title: messageTitle(trace, at), facts: `${transportLabel(messages.transport[at])} · ${duration}` };
    case 'event': {
      const label = eventKindLabel(trace, at);
      return { title: strings[events.name[at]] || label, facts: `${label} · ${threadName(trace, threadOfEvent(trace, at))}` };
    }
    case 'span': {
      const kind = spanKindLabel(spans.kind[at]);
      const outcome = spans.lane[at] < 0 ? '' : ` · ${outcomeLabel(trace, at)}`;
      return { title: (spans.lane[at] < 0 ? spanName : exactNameOf)(trace, at) || kind, facts: `${kind}${outcome} · ${duration}` };
    }
    case 'counter':
      return { title: lanes[at].name, facts: t('counter') };
    case 'lane': {
      const tasks = index.groups.get(at)?.tasks.length;
      return {
        title: displayName(lanes[at].name),
        facts:
          tasks === undefined
            ? t(index.counters.has(at) ? translatable('counter') : lanes[at].kind)
            : `${t('function')} · ${translateCount(tasks, 'call', 'calls')}`,
      };
    }
  }
}
