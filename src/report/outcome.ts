// Describes how a run ended, how long it took, and where most of the time went.

import { eventsOfKind } from '../analysis/eventsOfKind.ts';
import type { HandledStop } from '../analysis/handles/handledStop.ts';
import type { Trigger } from '../model/contract/triggers.ts';
import { isSimulated } from '../model/stored/machine.ts';
import { endingsOfRuns, type RunEnding, runOf, startOfTriggeredRun, threadOfEnding } from '../model/trace/runs.ts';
import { baseName } from '../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace, TraceHeader } from '../model/trace/trace.ts';
import { codeOf, markKinds } from '../model/vocabulary.ts';
import { describeTrigger } from '../text/describeTrigger.ts';
import { formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { describeStatus, endingOf } from './ending.ts';
import { describeSimulatedEnd } from './simulatedRun.ts';

/** `mainPart`: the clause on where the time went, if there is one. */
export function describeOutcome(header: TraceHeader, stop: HandledStop | null = null, mainPart: string | null = null): string {
  const { ended, durationNs, trigger, excerpt } = header;
  const runs = endingsOfRuns(header);
  if (ended === null && trigger !== undefined) {
    const hasFailure = runs.some((run) => run.ended !== null && run.ended.code !== 0);
    return `${describeSave(trigger, startOfTriggeredRun(header))}${hasFailure ? `; ${describeRuns(runs, durationNs)}` : ''}.`;
  }
  if (header.imported !== undefined) return `Imported from ${header.imported.file}.`;
  if (runs.length > 1) return `${describeRuns(runs, durationNs)}.`;
  if (excerpt !== null && excerpt.toNs < excerpt.runNs) {
    const end = excerpt.exitCode === undefined ? 'The run went on until' : `Exit code ${excerpt.exitCode} after`;
    return `${end} ${formatDuration(excerpt.runNs)}. This part ends at ${formatDuration(excerpt.toNs)}.`;
  }
  if (header.isRunning) return `Still running after ${formatDuration(durationNs)}.`;
  if (stop !== null && ended?.signal === null) {
    const handled = `stopped by ${stop.signal}, which it handled ${formatDuration(durationNs - stop.atNs)} before its end`;
    return `${describeExit(ended)} after ${formatDuration(durationNs)}: ${handled}.`;
  }
  return `${describeExit(ended)} after ${formatDuration(durationNs)}${mainPart === null ? '' : `, ${mainPart}`}.`;
}

const maxListedRuns = 5;

/** `3 runs within 2.9 s: exit code 1 (app.js on b); exit code 0 (2 runs)`. The successes come last. */
export function describeRuns(runs: readonly RunEnding[], durationNs: number): string {
  const isSuccess = ({ ended }: RunEnding): boolean => ended?.code === 0;
  const sorted = runs.toSorted((a, b) => Number(isSuccess(a)) - Number(isSuccess(b)));
  const groups = Array.from(Map.groupBy(sorted, statusOfRun), ([status, same]) => {
    const names = same.map(({ machine, command }) => `${command.slice(0, 2).map(baseName).join(' ')} on ${machine}`);
    return `${status} (${same.length > (isSuccess(same[0]!) ? 1 : maxListedRuns) ? `${same.length} runs` : names.join(', ')})`;
  });
  return `${runs.length} runs within ${formatDuration(durationNs)}: ${groups.join('; ')}`;
}

function statusOfRun({ ended, isRunning, imported }: RunEnding): string {
  if (ended !== null) return describeStatus(ended);
  if (imported !== undefined) return 'imported';
  return isRunning ? 'still running' : 'no exit status';
}

/** `Saved because GET /cart took 812 ms, 41 s after the start of the run` */
export function describeSave(trigger: Trigger, runStartNs: number): string {
  return `${describeTrigger(trigger)}, ${formatDuration(trigger.atNs - runStartNs)} after the start of the run`;
}

/** `Exit code 1` */
export function describeExit(ended: TraceHeader['ended']): string {
  if (ended === null) return 'No exit status';
  const status = describeStatus(ended);
  return status[0].toUpperCase() + status.slice(1);
}

/** `exit code 1: TypeError: …` */
export function describeEnd(trace: Trace): string {
  const { ended } = trace.header;
  if (ended === null) return t('end not recorded');
  if (isSimulated(trace.header)) return describeSimulatedEnd(trace);
  if (endingOf(ended) === 'succeeded') return t('ended normally');
  const error = ended.code === null ? null : uncaughtError(trace);
  return error === null ? describeStatus(ended) : `${describeStatus(ended)}: ${error}`;
}

/** The last uncaught error or unhandled rejection of the run whose ending is that of the trace; null if there is none. */
export function uncaughtError(trace: Trace): string | null {
  const { events, strings } = trace;
  const uncaught = codeOf(markKinds, 'uncaughtException');
  const rejection = codeOf(markKinds, 'unhandledRejection');
  const run = runOf(trace, threadOfEnding(trace));
  let last = -1;
  for (const event of eventsOfKind(trace, 'mark')) {
    if (events.detail[event] !== uncaught && events.detail[event] !== rejection) continue;
    if (runOf(trace, threadOfEvent(trace, event)) !== run) continue;
    if (last < 0 || events.timeNs.at(event) >= events.timeNs.at(last)) last = event;
  }
  return last < 0 ? null : strings[events.name[last]];
}
