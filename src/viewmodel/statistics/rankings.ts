// Ranks functions by their running time, and source lines by the time that was waited there.

import { familyKey, threadName } from '../../analysis/threadNames.ts';
import { grayHue } from '../../layout/hue.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { LaneIndex, SourceIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Phrase } from '../../protocol/selection.ts';
import type { Ranking } from '../../protocol/statistics.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { waitTargetPhrases } from '../detail/waitTarget.ts';
import { plainText, sourcePhrases, taskName } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';
import type { WaitSite } from './laneTimes.ts';

export const maxEntries = 5;

/** The same for a function, or a line of it, in all threads. */
export function functionKey({ lanes, sources }: Trace, lane: LaneIndex, source: SourceIndex = lanes[lane].source): string {
  return `${sources.file[source]} ${sources.line[source]} ${sources.column[source]} ${lanes[lane].name}`;
}

export function lanePhrase({ lanes }: Trace, lane: LaneIndex): Phrase {
  return { text: displayName(lanes[lane].name), select: { kind: 'lane', index: lane } };
}

export function rankRunning(index: TraceIndex, runningNs: Float64Array, lanes: readonly LaneIndex[]): Ranking {
  const { trace, isUserLane: isUser } = index;
  const parts = lanes.map((lane) => ({ lane, ns: runningNs[lane] }));
  const keyOf = (lane: LaneIndex): string =>
    isUser[lane] === 0 ? '' : `${familyKey(trace, trace.lanes[lane].thread)} ${functionKey(trace, lane)}`;
  const { top, ...totals } = rank(parts, ({ lane }) => keyOf(lane));
  const entries = top.map(({ members, ns }) => {
    const [{ lane }] = members;
    if (isUser[lane] === 0) return { label: [{ text: t('Node and libraries') }], note: [], ns, hue: grayHue };
    const { source, thread } = trace.lanes[lane];
    const threads = members.length > 1 ? t('{0} threads', formatCount(members.length)) : source === 0 ? threadName(trace, thread) : '';
    const label = [lanePhrase(trace, lane), ...sourcePhrases(trace, source), { text: threads && ` · ${threads}` }];
    return { label, note: [], ns, hue: index.hueOfLane[lane] };
  });
  return { title: t('Running'), state: 'running', entries, ...totals };
}

export function rankWaiting(index: TraceIndex, sites: readonly WaitSite[]): Ranking {
  const { trace } = index;
  const { top, ...totals } = rank(sites, ({ lane, source }) => functionKey(trace, lane, source));
  const entries = top.map(({ members, ns }) => {
    const { lane, source, longest, longestNs } = members.reduce((one, other) => (other.longestNs > one.longestNs ? other : one));
    const count = sumOf(members, (site) => site.count);
    const duration: Phrase = { text: formatDuration(longestNs), select: { kind: 'wait', index: longest } };
    const awaited = trace.waits.awaited[longest];
    const target = trace.tasks.source[awaited] > 0 ? t('for {0}', taskName(index, awaited)) : plainText(waitTargetPhrases(index, longest));
    const note =
      count === 1
        ? translatePhrases('waited {0} {1}', duration, target)
        : translatePhrases('longest of {0}: {1} {2}', formatCount(count), duration, target);
    return { label: [lanePhrase(trace, lane), ...sourcePhrases(trace, source)], note, ns, hue: index.hueOfLane[lane] };
  });
  return { title: t('Waiting, summed over all calls'), state: 'waiting', entries, ...totals };
}

/** Adds up the parts with the same key. Groups and their members are ordered by time, longest first. */
function rank<Part extends { readonly ns: number }>(parts: readonly Part[], keyOf: (part: Part) => string) {
  const ordered = parts.filter(({ ns }) => ns > 0).sort((a, b) => b.ns - a.ns);
  const total = (items: readonly { readonly ns: number }[]): number => sumOf(items, ({ ns }) => ns);
  const groups = Array.from(Map.groupBy(ordered, keyOf).values(), (members) => ({ members, ns: total(members) }));
  groups.sort((a, b) => b.ns - a.ns);
  return { top: groups.slice(0, maxEntries), restNs: total(groups.slice(maxEntries)), aside: formatDuration(total(groups)) };
}
