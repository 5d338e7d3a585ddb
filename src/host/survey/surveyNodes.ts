// Runs a program once, guarded and without its output, to choose the nodes of `--instances auto` for the run that follows.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, observationTypes } from '../../model/facts/observations.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { autoInstances, type Candidate, isAuto, maxVisits, type Visit } from '../../model/trace/survey.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import { ScheduledCommand } from '../explore/scheduledCommand.ts';
import type { CommandRequest } from '../explore/slots.ts';
import { type Lifeline, lifelineOf } from '../launch/lifeline.ts';
import type { RunRequest } from '../launch/runTraced.ts';
import { readRecordedRun, readRunFolder } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { chooseNodes, type Ranking } from './chooseNodes.ts';

export type SurveyRequest = Omit<CommandRequest, 'signal'> & Pick<RunRequest, 'instances' | 'includedPaths' | 'lifeline'>;

export interface Survey extends Ranking {
  /** Whether a class or function of the program has the name `auto`, which the option then means. */
  readonly isNameTaken: boolean;
  /** How much of the program it has seen. `full`: it has had no room for later calls. */
  readonly extent: 'whole' | 'full' | 'stopped' | 'failed';
}

/** The editor waits 30 seconds for the start of the second run. */
export const maxSurveySeconds = 20;
const lookMs = 2500;
const declaresAuto = /\b(?:class\s+auto\s*(?:\{|extends\b)|function\s+auto\s*\()/;

/** False if the first file of the program already shows that `auto` is one of its names. */
export function needsSurvey({ instances, command, cwd }: Pick<SurveyRequest, 'instances' | 'command' | 'cwd'>): boolean {
  const read = (): string | undefined =>
    command.filter((word) => /\.[cm]?[jt]sx?$/.test(word)).map((word) => readFileSync(resolve(cwd, word), 'utf8'))[0];
  return isAuto(instances) && !declaresAuto.test(valueOrNull(read) ?? '');
}

/**
 * Stops the program when two looks in a row give the same choice, or after {@link maxSurveySeconds}.
 * @returns null if the user has stopped it
 * @throws HostError if the program can't be started; ConsentError if it may not run, now or once more
 */
export async function surveyNodes(request: SurveyRequest): Promise<Survey | null> {
  const { kind, command, cwd, environment, node, preload, scheduler, isInPlace, consent } = request;
  const { includedPaths = [] } = request;
  const interruption = watchInterruption(request.lifeline);
  const { signal } = interruption;
  const guarded = new ScheduledCommand({ kind, command, cwd, environment, node, preload, scheduler, isInPlace, consent, signal });
  const trace = guarded.newTracePath();
  let stop = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const recording = (): Partial<RunRequest> => {
    clearInterval(timer);
    stop = new AbortController();
    return {
      ...{ includedPaths, replacesTool: kind === 'program', isSurvey: true, recordsOutput: false },
      // As with Ctrl+C, the program can clean up.
      lifeline: { ...lifelineOf(AbortSignal.any([signal, stop.signal])), signal: 'SIGINT' },
      onStart(paths) {
        timer = setInterval(createLook(paths.folder, stop), lookMs);
      },
    };
  };
  try {
    const { ended } = await guarded.runUnscheduled({ trace, recording });
    clearInterval(timer);
    const hasTrace = existsSync(trace);
    const survey = surveyOf(hasTrace ? readRecordedRun(trace).threads : []);
    await consent.confirm(signal);
    if (stop.signal.aborted) return { ...survey, extent: 'stopped' };
    return ended === 0 && hasTrace ? survey : { ...survey, extent: 'failed' };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    clearInterval(timer);
    await guarded.dispose();
    interruption.release();
  }
}

function createLook(folder: string, stop: AbortController): () => void {
  const deadlineMs = performance.now() + maxSurveySeconds * 1000;
  let last: string | undefined;
  return () => {
    const survey = valueOrNull(() => surveyOf(readRunFolder(folder).threads));
    const choice = survey?.chosen?.instances.join();
    if (survey?.isNameTaken || (choice !== undefined && choice === last) || performance.now() >= deadlineMs) stop.abort();
    last = choice;
  };
}

/** Aborts when the user stops the command. The lifeline of the caller stays open for the second run. */
function watchInterruption(caller: Lifeline | null | undefined): { readonly signal: AbortSignal; release(): void } {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const controller = new AbortController();
  const interrupt = (): void => controller.abort();
  for (const name of signals) process.on(name, interrupt);
  void caller?.cut.then(interrupt);
  return { signal: controller.signal, release: () => signals.forEach((name) => void process.off(name, interrupt)) };
}

function surveyOf(threads: RecordedRun['threads']): Survey {
  const read = threads.map(readThread);
  const isNameTaken = read.some(({ candidates }) => candidates.some((each) => each.name === autoInstances && each.packageFolder === ''));
  // Each thread has its own nodes and its own numbers of sites, so the busiest one with a cluster decides.
  const rankings = isNameTaken ? [] : read.sort((a, b) => b.visits.length - a.visits.length).map(({ visits }) => chooseNodes(visits));
  const extent = read.some(({ visits }) => visits.length >= maxVisits) ? 'full' : 'whole';
  return { isNameTaken, extent, ...(rankings.find(({ chosen }) => chosen) ?? rankings[0] ?? { chosen: undefined, runnersUp: [] }) };
}

function readThread({ frames }: RecordedRun['threads'][number]): { candidates: readonly Candidate[]; visits: readonly Visit[] } {
  const [candidates, visits, reader] = [[] as Candidate[], [] as Visit[], new RecordReader()];
  const visitor: Records = {
    ...ignoredRecords,
    observation(_time, kind, site, values) {
      if (kind === observationTypes.candidate.code) {
        const fields = fieldsOf('candidate', values);
        candidates.push({ ...fields, owner: candidates[fields.owner - 1], creator: candidates[fields.creator - 1] });
      } else if (kind === observationTypes.visit.code) {
        const fields = fieldsOf('visit', values);
        const [cause, origin] = [visits[fields.cause - 1], visits[fields.origin - 1]];
        visits.push({ ...fields, site, candidate: candidates[fields.candidate - 1], cause, origin });
      }
    },
  };
  for (const { payload } of frames) reader.read(payload, visitor, 0, payload.length);
  return { candidates, visits };
}

/** These kinds have no ids of tasks or sources. */
function fieldsOf<Kind extends 'candidate' | 'visit'>(kind: Kind, values: readonly StoredValue[]): FieldsOf<Kind> {
  return observationTypes[kind].fields.decode(values, undefined as never, {}) as FieldsOf<Kind>;
}
