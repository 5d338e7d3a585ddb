// What the search with delays and the search of all orders have in common: the request, the time limits, and the files that they save.

import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import type { ExplainedFailure } from '../../explore/exploration.ts';
import { errorLine, failureToSave, hasReportOfTests, linesOf, type Run, shownOutput } from '../../explore/run.ts';
import { checksumOf } from '../../explore/savedErrors.ts';
import { TimeLimit, timeIsUp } from '../../explore/timeLimit.ts';
import { HostError } from '../../host/errors.ts';
import { prepareOutputPath, saveFailure } from '../../host/explore/savedFailure.ts';
import { overtimeMs, ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import type { CommandRequest } from '../../host/explore/slots.ts';
import type { DecidingEvent, DelaysReport, ExplorationProgress, FailureExplanation, FoundFailure } from '../../model/schedule/report.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import { formatDuration } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import type { Installation } from '../installation.ts';
import type { OutcomeFiles } from './reportOutcomes.ts';
import { requireTests } from './requireTests.ts';
import { Saving } from './saving.ts';
import { StuckCalls } from './stuckCalls.ts';

export interface ExploreRequest extends Omit<CommandRequest, 'preload' | 'scheduler'> {
  readonly seed: number;
  readonly maxRuns: number | null;
  readonly searchMs: number | null;
  /** These three have defaults. */
  readonly jobs: number | null;
  readonly limitMs: number | null;
  readonly out: string | undefined;
  readonly recordsTimelines: boolean;
  readonly onProgress: (progress: ExplorationProgress) => void;
  /** Gets what is known of a failure before the search has ended. Its schedule is saved by then. */
  readonly onInterim?: ((report: DelaysReport) => void) | undefined;
}

export interface Session {
  readonly command: ScheduledCommand;
  readonly stuckCalls: StuckCalls;
  /** Of the schedule's file. */
  readonly path: string;
  readonly request: ExploreRequest;
  readonly saving: Saving;
  readonly timeLimit: TimeLimit;
}

const firstLimitMs = 120_000;
const minLimitMs = 10_000;
const maxDefaultJobs = 8;
export const keptOutput = 8000;

/** Dispose of its command at the end. @throws HostError */
export function openSession(
  request: ExploreRequest,
  { preload, scheduler }: Installation,
  timeLimit: TimeLimit = new TimeLimit(),
): Session {
  const path = prepareOutputPath('schedule', request.cwd, request.out, request.command[0]);
  const command = new ScheduledCommand({ ...request, preload, scheduler });
  command.limitMs = request.limitMs ?? firstLimitMs;
  return { command, stuckCalls: new StuckCalls(command, timeLimit), path, request, saving: new Saving(), timeLimit };
}

/** The first run sets the time limit of the others, and shows whether there is anything to check. @throws HostError if there is not */
export async function runFirst(start: () => Promise<ScheduledRun>, { command, request: { limitMs, cwd } }: Session): Promise<ScheduledRun> {
  const startMs = performance.now();
  const run = await start();
  command.limitMs = limitMs ?? Math.min(firstLimitMs, Math.max(minLimitMs, 10 * (performance.now() - startMs)));
  if (run.schedule.threads.length > 0) {
    const mayHaveTests = run.isInTool || hasReportOfTests(run.output);
    if (run.ended === 0 && mayHaveTests) requireTests(await command.recordCommands(run.schedule, []));
    return run;
  }
  const lines = linesOf(shownOutput(run.output, Infinity));
  const reason = (lines.find((line) => errorLine.test(line)) ?? lines.at(-1))?.slice(0, 200);
  const problem = `expected the command to run JavaScript or TypeScript from ${cwd} that is not in node_modules (to explore a package, start in its folder), but it ended (${run.ended}) without doing so`;
  throw new HostError('INPUT_MISSING', reason === undefined ? problem : `${problem}: ${reason}`);
}

/** @throws timeIsUp if the run was stopped. The report then says so. */
export function requireEnded<AnyRun extends ScheduledRun>(run: AnyRun, { command }: Session): AnyRun {
  if (!run.isStopped) return run;
  command.limits.add([['stoppedRun', formatDuration(overtimeMs * 1e6)]]);
  throw timeIsUp;
}

export function jobsOf({ isInPlace, jobs, reset }: ExploreRequest, hasOutsideServer = false): number {
  if (isInPlace) return 1;
  const wouldDisturbEachOther = hasOutsideServer || reset !== undefined;
  return jobs ?? (wouldDisturbEachOther ? 1 : Math.min(availableParallelism(), maxDefaultJobs));
}

/** Returns a function that says whether this time has passed. */
export function startClock(ms: number): () => boolean {
  const endMs = performance.now() + ms;
  return () => performance.now() > endMs;
}

/** Returns whether the file was written. `thread`: the one that waits for a debugger. */
export function saveRun(
  run: Run,
  summary: string,
  usualErrors: readonly string[],
  { command, path, request, saving }: Session,
  thread?: string,
): boolean {
  const { threads } = run.schedule;
  // A loader can have threads of its own.
  const ofUser = threads.find(({ sites }) => Object.values(sites).some(({ userCode }) => userCode !== null)) ?? threads[0];
  const file = {
    summary,
    failure: failureToSave(run),
    usualErrors: usualErrors.map(checksumOf),
    thread: thread ?? ofUser?.name ?? '',
    cwd: request.cwd,
    command: request.command,
    isProgram: request.kind === 'program',
    limitMs: Math.ceil(command.limitMs!),
    ...run.schedule,
    threads: threads.map((logged) => ({ ...logged, origins: undefined })),
  };
  return saving.save(path, () => saveFailure(path, file));
}

export function outcomeFilesOf(usualErrors: readonly string[], session: Session): OutcomeFiles<Run> {
  return { path: session.path, save: (run, summary, path) => saveRun(run, summary, usualErrors, { ...session, path }) };
}

export function keepFailure(
  { seed, story, failing }: Omit<ExplainedFailure, 'passing'>,
  usualErrors: readonly string[],
  session: Session,
  summary: TranslatableText = story.sentence,
): FoundFailure {
  saveRun(failing, translateText(summary), usualErrors, session, (story.order?.[0] ?? story.delays[0])?.thread);
  return {
    error: failing.failure!.error,
    seed,
    story: withAbsolutePlaces(story, session.request.cwd),
    output: shownOutput(failing.output, keptOutput),
    file: session.path,
    timelines: null,
  };
}

function withAbsolutePlaces({ sentence, order, delays }: FailureExplanation, cwd: string): FailureExplanation {
  const locate = (event: DecidingEvent): DecidingEvent => ({
    ...event,
    place: event.place && { ...event.place, file: resolve(cwd, event.place.file) },
  });
  return { sentence, order: order && [locate(order[0]), locate(order[1])], delays: delays.map(locate) };
}
