// Runs a program once without its output, to choose the nodes of `--instances auto` for the run that follows.

import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, observationTypes } from '../../model/facts/observations.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { autoInstances, type Candidate, isAuto, maxVisits, type Visit } from '../../model/trace/survey.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import { type Lifeline, lifelineOf } from '../launch/lifeline.ts';
import { type RunRequest, runTraced } from '../launch/runTraced.ts';
import { readRecordedRun, readRunFolder } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { chooseNodes, type Ranking } from './chooseNodes.ts';

export type SurveyRequest = Pick<
  RunRequest,
  'kind' | 'command' | 'cwd' | 'environment' | 'node' | 'preload' | 'instances' | 'includedPaths' | 'replacesOldNode' | 'lifeline'
>;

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
 * @throws HostError if the program can't be started
 */
export async function surveyNodes(request: SurveyRequest): Promise<Survey | null> {
  const { kind, command, cwd, environment, node, preload, includedPaths = [], replacesOldNode = false, lifeline } = request;
  const [folder, stop] = [makeTemporaryFolder(tmpdir()), createStop(lifeline)];
  let timer: NodeJS.Timeout | undefined;
  try {
    const { trace, ended } = await runTraced({
      ...{ kind, command, cwd, environment, node, preload, includedPaths, replacesOldNode },
      ...{ level: 'full', isSurvey: true, recordsOutput: false, out: join(folder, 'survey.ctrace') },
      lifeline: stop.lifeline,
      isShielded: true,
      onOutput: () => {},
      onStart(paths) {
        timer = setInterval(createLook(paths.folder, stop.end), lookMs);
      },
    });
    if (stop.isByUser()) return null;
    const survey = surveyOf(trace === null ? [] : readRecordedRun(trace).threads);
    if (await stop.lifeline.isCut(0)) return { ...survey, extent: 'stopped' };
    return ended.code === 0 && trace !== null ? survey : { ...survey, extent: 'failed' };
  } finally {
    clearInterval(timer);
    stop.release();
    removeOwn(folder);
  }
}

function createLook(folder: string, end: () => void): () => void {
  const deadlineMs = performance.now() + maxSurveySeconds * 1000;
  let last: string | undefined;
  return () => {
    const survey = valueOrNull(() => surveyOf(readRunFolder(folder).threads));
    const choice = survey?.chosen?.instances.join();
    if (survey?.isNameTaken || (choice !== undefined && choice === last) || performance.now() >= deadlineMs) end();
    last = choice;
  };
}

interface Stop {
  readonly lifeline: Lifeline;
  end(): void;
  isByUser(): boolean;
  release(): void;
}

/** Stops the program as Ctrl+C does, so that it cleans up. The lifeline of the caller stays open for the second run. */
function createStop(caller: Lifeline | null | undefined): Stop {
  const [signals, ending] = [['SIGINT', 'SIGTERM', 'SIGHUP'], new AbortController()];
  let isByUser = false;
  const interrupt = (): void => {
    isByUser = true;
    ending.abort();
  };
  for (const signal of signals) process.on(signal, interrupt);
  void caller?.cut.then(interrupt);
  return {
    lifeline: { ...lifelineOf(ending.signal), signal: 'SIGINT' },
    end: () => ending.abort(),
    isByUser: () => isByUser,
    release: () => signals.forEach((signal) => void process.off(signal, interrupt)),
  };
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
