// Describes a lane: a machine, a process, a thread, a function or activities.

import { isLevel, spanName } from '../../layout/spanName.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { sourcePhrases, threadPhrase } from '../labels.ts';
import { describeSpan } from './describeSpan.ts';
import { type Description, fact, noHistory } from './description.ts';
import { machineFacts, memoryFacts, processFacts } from './machineFacts.ts';
import { lifeFacts } from './stateFacts.ts';

export function describeLane(index: TraceIndex, lane: LaneIndex): Description {
  const { lanes } = index.trace;
  const spans = index.activities.lanes.get(lane)?.spans;
  if (spans?.length === 1) return describeSpan(index, spans[0]);
  const kind = t(lanes[lane].kind === 'taskGroup' ? translatable('function') : lanes[lane].kind);
  return {
    title: displayName(lanes[lane].name),
    kind: kind,
    source: sourceLocation(index.trace, lanes[lane].source),
    facts: factsOf(index, lane),
    history: noHistory,
    messages: [],
  };
}

function factsOf(index: TraceIndex, at: number): Detail['facts'] {
  const { trace } = index;
  const lane = trace.lanes[at];
  if (lane.kind === 'taskGroup' || lane.kind === 'activity') return groupFacts(index, at);
  if (lane.kind === 'thread') return threadFacts(index, lane.thread);
  if (lane.kind === 'process')
    return [
      fact('pid', String(lane.pid)),
      fact(t('threads'), formatCount(index.children[at].filter((child) => trace.lanes[child].kind === 'thread').length)),
      ...processFacts(index, at),
    ];
  return lane.kind === 'machine' ? machineFacts(index, at) : [];
}

function groupFacts(index: TraceIndex, at: number): Detail['facts'] {
  const { trace } = index;
  const source = sourcePhrases(trace, trace.lanes[at].source, '');
  return [
    ...(source.length > 0 ? [{ name: t('source'), value: source }] : []),
    ...(trace.lanes[at].thread >= 0 ? [{ name: t('thread'), value: [threadPhrase(trace, trace.lanes[at].thread)] }] : []),
  ];
}

function threadFacts(index: TraceIndex, thread: ThreadIndex): Detail['facts'] {
  const { trace } = index;
  const { startNs, endNs, pid, threadId, exitCode, lost, complete, eventCount } = trace.threads[thread];
  const alive = (Number.isNaN(endNs) ? trace.header.durationNs : endNs) - startNs;
  return [
    fact('pid', `${pid} · ${t('thread {0}', String(threadId))}`),
    fact(t('lifetime'), t('{0}, starting at {1}', formatDuration(alive), formatInstant(startNs))),
    ...lifeFacts(trace, thread),
    ...memoryFacts(index, thread),
    ...levelFacts(index, thread),
    fact(t('events'), formatCount(eventCount)),
    ...(exitCode === null ? [] : [fact(t('exit code'), String(exitCode))]),
    ...(lost > 0 ? [fact(t('lost records'), formatCount(lost))] : []),
    ...(complete ? [] : [fact(t('end'), t('not recorded'))]),
  ];
}

const maxLevels = 10;

/** The last changes of the level, as text. */
function levelFacts({ trace, spans }: TraceIndex, thread: ThreadIndex): Detail['facts'] {
  const levels = [...spans[thread].items].filter((span) => isLevel(trace.spans.kind[span]));
  const texts = levels
    .slice(-maxLevels)
    .map((span) => t('{0}, starting at {1}', spanName(trace, span), formatInstant(trace.spans.startNs.at(span))));
  return texts.length === 0 ? [] : [fact(t('level'), [...(levels.length > maxLevels ? ['…'] : []), ...texts].join('; '))];
}
