// Records the failing and the passing run of an exploration, with marks at the two events whose order decides.

import { existsSync } from 'node:fs';
import { hasDiverged } from '../../explore/divergence.ts';
import type { ExplainedFailure } from '../../explore/exploration.ts';
import { classifyRun, type Run, repeatsResult, withoutDetails } from '../../explore/run.ts';
import type { TimeLimit } from '../../explore/timeLimit.ts';
import { HostError } from '../../host/errors.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { TraceIndex } from '../../layout/traceIndex.ts';
import {
  commandMarks,
  type DecidingEvent,
  type FailureExplanation,
  type FoundFailure,
  orderMarks,
  startMarks,
} from '../../model/schedule/report.ts';
import { beforeStart, type StuckFinding } from '../../model/schedule/schedule.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { withoutValues } from '../../model/stored/withoutValues.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { orderElement } from '../../protocol/pageElements.ts';
import { type PassingOrder, readPassingOrder } from '../../protocol/passingOrder.ts';
import { translateText } from '../../text/translate.ts';
import { decidingOrderOf } from '../../viewmodel/own/decidingOrder.ts';
import { layoutOwnLanes } from '../../viewmodel/own/ownLanes.ts';
import type { Installation } from '../installation.ts';
import { standalonePage } from '../output/htmlExport.ts';
import { writeOutput } from '../output/output.ts';
import { exploredRunToShare } from '../output/sharedValues.ts';
import { unlessCanceled } from './cancelation.ts';
import { areAtOneLine, nameCalls } from './namedCalls.ts';
import { keepFailure, type Session } from './session.ts';
import { withFindingsOfTrace } from './stuckCalls.ts';
import { withSwappedCommands } from './swappedCommands.ts';

interface Recorder {
  readonly command: ScheduledCommand;
  readonly usualErrors: readonly string[];
  readonly signal: AbortSignal;
  readonly timeLimit: TimeLimit;
}

/** No run may have passed. */
type Found = Omit<ExplainedFailure, 'passing'> & { readonly passing: Run | undefined };

/** Saves the failure with its timelines, and with what their traces add to its explanation. */
export async function withTimelines(
  found: Found,
  usualErrors: readonly string[],
  session: Session,
  installation: Installation,
): Promise<FoundFailure> {
  const { command, request, path, timeLimit } = session;
  request.onProgress({ phase: 'recording', runs: 0, maxRuns: null });
  const record = (story: FailureExplanation): Promise<FoundFailure['timelines']> =>
    recordTimelines({ command, usualErrors, signal: request.signal, timeLimit }, { ...found, story }, path, installation).catch(
      (error: unknown) => session.saving.note(error),
    );
  const recorded = await record(found.story);
  const named = needsNamesOfCalls(found) ? nameCalls(found.story, recorded) : undefined;
  // The marks of the timelines have the words of the events.
  const timelines = named === undefined || timeLimit.isUp() ? recorded : await record(named.stored);
  const story = withSwappedCommands(named?.told ?? found.story, timelines);
  return { ...keepFailure({ ...found, story }, usualErrors, session, named?.stored.sentence), timelines };
}

/** A delay is that of an operation, so its search names the operations if their lines tell them apart. Two commands have their own names. */
function needsNamesOfCalls({ story: { order }, failing, passingOrder }: Found): boolean {
  return order !== null && passingOrder === undefined && (failing.choices !== undefined || areAtOneLine(order));
}

/** The files are next to the schedule's `path`. Returns null if the run doesn't fail while it is traced. */
async function recordTimelines(
  recorder: Recorder,
  { failing, passing, story, passingOrder }: Found,
  path: string,
  installation: Installation,
): Promise<FoundFailure['timelines']> {
  const stem = path.endsWith(scheduleExtension) ? path.slice(0, -scheduleExtension.length) : path;
  const record = recordIfSame.bind(null, recorder);
  const failingTrace = await record(failing, story.order ?? [], `${stem}-failing.ctrace`);
  if (failingTrace === null) return null;
  const html = `${stem}-failing.html`;
  const usualOrder = passingOrder ?? story.order?.toReversed() ?? [];
  const passingTrace = passing === undefined ? null : await record(passing, usualOrder, `${stem}-passing.ctrace`);
  await writeOutput(html, pageAtOrder(installation, failingTrace, passingTrace), 0o600);
  return { failing: failingTrace, passing: passingTrace, html };
}

async function* pageAtOrder(installation: Installation, failing: string, passing: string | null): AsyncGenerator<Uint8Array, void> {
  yield* standalonePage(installation.timelinePage, exploredRunToShare(readRecordedRun(failing)));
  yield Buffer.from(orderElement(passing === null ? null : await passingOrderIn(passing)));
}

/** The page has no values and no arguments, so this picture has none either. */
function passingOrderIn(path: string): Promise<PassingOrder | null> {
  const trace = replayRun(path, withoutValues(endOfRun(readRecordedRun(path), maxLoadedRecords)));
  const index = new TraceIndex(trace);
  return readPassingOrder({
    decidingOrder: async () => decidingOrderOf(trace),
    async rows(options) {
      const { rows, own } = layoutOwnLanes(index, options)!;
      return { rows, generation: 1, swimLanes: own?.swimLanes ?? null };
    },
  });
}

/** Deletes the trace if the replay was canceled or had another order or result, because it would show what did not happen. */
async function recordIfSame(
  { command, usualErrors, signal, timeLimit }: Recorder,
  run: Run,
  order: readonly DecidingEvent[],
  trace: string,
): Promise<string | null> {
  if (signal.aborted || !timeLimit.allows('timelines')) return null;
  const marks = order.flatMap(({ thread, lineage, text }, index) => [
    { thread, lineage: lineage.split('#')[0]!, text: startMarks[index]! },
    { thread, lineage: lineage + beforeStart, text: commandMarks[index]! },
    { thread, lineage, text: `${orderMarks[index]}${translateText(text)}` },
  ]);
  const recorded = await unlessCanceled(command.replay(run.schedule, { trace, marks }), signal);
  if (recorded !== null && !existsSync(trace)) throw new HostError('OUTPUT_UNWRITABLE', `${trace}: cannot be written`);
  const hasFollowed = recorded !== null && !hasDiverged(run, recorded);
  const isSameWarning = ({ message }: StuckFinding): boolean => withoutDetails(message) === run.failure?.signature;
  if (hasFollowed && repeatsResult(classifyRun(withFindingsOfTrace(recorded, trace, isSameWarning), usualErrors), run)) return trace;
  removeOwn(trace);
  return null;
}
