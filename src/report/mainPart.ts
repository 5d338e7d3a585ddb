// Says in one clause where the time of a run went. The terminal, the timeline and the agents' tools all use this clause.

import { withInputsOnPath } from '../analysis/calls/callInputs.ts';
import { minPartOfRun } from '../analysis/path/mayExplainRun.ts';
import type { StepList } from '../analysis/path/stepList.ts';
import { mainPartOf, type RunTime } from '../analysis/workload/runTime.ts';
import type { TimePart } from '../analysis/workload/timeParts.ts';
import { sumOfTimes, type Timed } from '../model/trace/offCpu.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { isMostlyOffCpu, withOffCpu } from '../text/describeOffCpu.ts';
import { formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { actionOfPart } from './actions.ts';
import { describeOwnShortage } from './cpuShortage.ts';

/** `of which 2.01 s went into waiting for timers in load (app.ts:3)`. Null if nothing has taken enough of `durationNs` to explain it. */
export function describeMainPart(trace: Trace, { parts, path }: RunTime, durationNs: Nanoseconds): string | null {
  const shortage = describeOwnShortage(trace, parts);
  if (shortage !== null) return shortage;
  const main = mainPartOf(trace, parts, durationNs);
  if (main === undefined) return null;

  const clause = t('of which {0} went into {1}', formatDuration(main.ns), costOfPart(trace, main, path));
  const loop = path.longestUnknownLoop();
  if (!loop?.location || loop.ns < durationNs * minPartOfRun) return clause;
  return t('{0}; it is unknown what ended the loop at {1}', clause, shortLocation(loop.location));
}

/** What the time of a part went into, with its line. With `path`, a call that has taken most of the part is shown with its inputs. */
export function costOfPart(trace: Trace, part: TimePart, path?: StepList): string {
  const action = actionOfPart(trace, part);
  const isNamedCode = part.kind === 'run' && (part.name !== '' || part.location !== null);
  const cost = isNamedCode && isMostlyOffCpu(part) ? t('the code of {0}', action.shortLabel) : action.cost;
  const withInputs = path === undefined ? cost : withInputsOnPath(trace, cost, part.location, path);
  return withOffCpuOf(part, part.location === null ? withInputs : `${withInputs} (${shortLocation(part.location)})`);
}

/** The text of a part in a table, which has its line in another column. */
export function labelOfPart(trace: Trace, part: TimePart): string {
  return withOffCpuOf(part, actionOfPart(trace, part).label);
}

/** The text at the bar of a request, whose own name is beside it. For a call, what was called matters more than the caller. */
export function captionOfPart(trace: Trace, part: TimePart): string {
  const { label, shortLabel } = actionOfPart(trace, part);
  const isCall = part.kind === 'command' || part.kind === 'blockingCall';
  return `${isCall ? shortLabel : label}  ${formatDuration(part.ns)}`;
}

/** The words of a blocking call say already that its thread was blocked. */
export function notableTimeOf(part: TimePart): Timed {
  return sumOfTimes([part.kind === 'blockingCall' ? { ns: part.ns, cpuWaitNs: part.cpuWaitNs ?? 0 } : part]);
}

function withOffCpuOf(part: TimePart, text: string): string {
  return withOffCpu(text, notableTimeOf(part));
}
