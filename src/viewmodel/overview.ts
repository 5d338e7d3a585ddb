// The overview of a trace: title, counts, how the program ended, and missing data.

import type { TraceMetadata } from '../layout/timelineIndex.ts';
import { baseName } from '../model/sourceLocation.ts';
import type { Trace } from '../model/trace.ts';
import { codeOf, eventKinds, markKinds } from '../model/vocabulary.ts';
import type { Overview } from '../protocol/timelineSource.ts';
import { t } from '../text/translate.ts';

export type Counts = Pick<Overview['counts'], 'tasks' | 'slices' | 'events' | 'messages'>;

export function countsOf({ tasks, slices, events, messages }: Trace): Counts {
  return { tasks: tasks.count, slices: slices.count, events: events.count, messages: messages.count };
}

const stopSignals: ReadonlySet<string> = new Set(['SIGINT', 'SIGTERM', 'SIGHUP']);

/** @param trace - the complete trace if the program has ended; metadata is enough while it runs */
export function overviewOf(trace: TraceMetadata | Trace, counts: Counts, damage: string | null): Overview {
  const { header, lanes } = trace;
  const lanesOf = (kind: string): number => lanes.filter((lane) => lane.kind === kind).length;
  return {
    title: header.command.map(baseName).join(' ') || header.runId,
    startedAt: header.startedAt,
    level: header.level,
    durationNs: header.durationNs,
    excerpt: header.excerpt,
    counts: {
      ...counts,
      machines: lanesOf('machine'),
      processes: lanesOf('process'),
      threads: trace.threads.length,
      lost: header.lost,
      lostAtMost: header.lostAtMost,
    },
    isPartial: false,
    ended: header.ended === null || !('events' in trace) ? null : describeEnd(trace),
    failed: hasFailed(header.ended),
    stopped: stopSignals.has(header.ended?.signal ?? ''),
    gaps: damage === null ? header.gaps : [t('The file is damaged: {0}.', damage), ...header.gaps],
  };
}

function hasFailed(ended: TraceMetadata['header']['ended']): boolean {
  if (ended === null) return false;
  return ended.signal === null ? ended.code !== 0 : !stopSignals.has(ended.signal);
}

function describeEnd(trace: Trace): string {
  const { ended } = trace.header;
  if (ended?.signal) return t('killed by {0}', ended.signal);
  const code = ended?.code ?? 0;
  if (code === 0) return t('ended normally');
  const error = uncaughtError(trace);
  return error === null ? t('exit code {0}', String(code)) : `${t('exit code {0}', String(code))}: ${error}`;
}

/** The last uncaught error in the trace; null if there is none. */
function uncaughtError(trace: Trace): string | null {
  const { events, strings } = trace;
  const mark = codeOf(eventKinds, 'mark');
  const uncaught = codeOf(markKinds, 'uncaughtException');
  for (let event = events.count - 1; event >= 0; event--) {
    if (events.kind[event] === mark && events.detail[event] === uncaught) return strings[events.name[event]];
  }
  return null;
}
