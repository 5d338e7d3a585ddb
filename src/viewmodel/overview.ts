// The overview of a trace: title, counts, how the program ended, and missing data.

import { isDetached, unknownSignal } from '../model/contract/launch.ts';
import { baseName } from '../model/trace/sourceLocation.ts';
import type { Trace, TraceHeader } from '../model/trace/trace.ts';
import type { LaneKind } from '../model/vocabulary.ts';
import { codeOf, eventKinds, markKinds } from '../model/vocabulary.ts';
import type { Overview } from '../protocol/timelineSource.ts';
import { t } from '../text/translate.ts';

export interface TraceOrigin extends Pick<Overview, 'numbering' | 'isPartial'> {
  /** What is wrong with the trace file; null if it is intact. */
  readonly damage: string | null;
}

const stopSignals: ReadonlySet<string> = new Set([unknownSignal, 'SIGINT', 'SIGTERM', 'SIGHUP']);

export function overviewOf(trace: Trace, { numbering, damage, isPartial }: TraceOrigin): Overview {
  const { header, lanes, laneOrder } = trace;
  const lanesOf = (kind: LaneKind): number => laneOrder.filter((lane) => lanes[lane].kind === kind).length;
  return {
    title: header.command.map(baseName).join(' ') || header.runId,
    startedAt: header.startedAt,
    level: header.level,
    durationNs: header.durationNs,
    excerpt: header.excerpt,
    ...(header.standstills && { standstills: header.standstills }),
    counts: {
      tasks: trace.tasks.count,
      slices: trace.slices.count,
      events: trace.events.count,
      messages: trace.messages.count,
      machines: lanesOf('machine'),
      processes: lanesOf('process'),
      threads: trace.threads.length,
      lost: header.lost,
      lostAtMost: header.lostAtMost,
    },
    trigger: header.trigger ?? null,
    isPartial,
    numbering,
    ended: header.ended === null ? null : describeEnd(trace),
    failed: hasRunFailed(header.ended),
    stopped: isDetached(header.ended) || wasStopped(header.ended),
    gaps: damage === null ? header.gaps : [t('The file is damaged: {0}.', damage), ...header.gaps],
  };
}

export function wasStopped(ended: TraceHeader['ended']): boolean {
  return stopSignals.has(ended?.signal ?? '');
}

export function hasRunFailed(ended: TraceHeader['ended']): boolean {
  if (ended === null || isDetached(ended)) return false;
  return ended.signal === null ? ended.code !== 0 : !stopSignals.has(ended.signal);
}

export function describeEnd(trace: Trace): string {
  const { ended } = trace.header;
  if (isDetached(ended)) return t('detached');
  if (ended?.signal === unknownSignal) return t('stopped by a signal');
  if (ended?.signal) return t('killed by {0}', ended.signal);
  const code = ended?.code ?? 0;
  if (code === 0) return t('ended normally');
  const error = uncaughtError(trace);
  return error === null ? t('exit code {0}', String(code)) : `${t('exit code {0}', String(code))}: ${error}`;
}

/** The last uncaught error or unhandled rejection in the trace; null if there is none. */
export function uncaughtError(trace: Trace): string | null {
  const { events, strings } = trace;
  const mark = codeOf(eventKinds, 'mark');
  const uncaught = codeOf(markKinds, 'uncaughtException');
  const rejection = codeOf(markKinds, 'unhandledRejection');
  let last = -1;
  for (let event = 0; event < events.count; event++) {
    if (events.kind[event] !== mark || (events.detail[event] !== uncaught && events.detail[event] !== rejection)) continue;
    if (last < 0 || events.timeNs.at(event) >= events.timeNs.at(last)) last = event;
  }
  return last < 0 ? null : strings[events.name[last]];
}
