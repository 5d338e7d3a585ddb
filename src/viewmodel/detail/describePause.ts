// Describes a stop in the debugger, the only duration that is given by the clock.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { stoodStillNs } from '../../model/trace/standstills.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskPhrase, threadPhrase } from '../labels.ts';
import { type Description, fact, noHistory, sourceOrTask } from './description.ts';
import { historyOfTask } from './history.ts';

/** `task`: −1 if none was on the stack. */
export function describePause(
  index: TraceIndex,
  thread: ThreadIndex,
  task: TaskIndex,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): Description {
  const { trace } = index;
  const clockNs = toNs - fromNs + stoodStillNs(trace.header.standstills ?? [], fromNs, toNs);
  return {
    title: t('Paused in the debugger for {0}', formatDuration(clockNs)),
    kind: t('not counted in durations'),
    source: sourceOrTask(trace, 0, task),
    facts: [
      fact(t('from'), formatInstant(fromNs)),
      { name: t('thread'), value: [threadPhrase(trace, thread)] },
      ...(task >= 0 ? [{ name: t('task'), value: [taskPhrase(index, task)] }] : []),
    ],
    history: task >= 0 ? historyOfTask(index, task) : noHistory,
    messages: [],
  };
}
