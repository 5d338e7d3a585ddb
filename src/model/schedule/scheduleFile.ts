// The file of a failure, which `replay` reads. Like a trace, it may come from anywhere.

import {
  byForm,
  type Check,
  is,
  isBoolean,
  isList,
  isNumber,
  isText,
  listOf,
  nullOr,
  oneOf,
  optional,
  problemOf,
  recordOf,
  shape,
} from '../checks.ts';
import { type ChosenFields, canChoose } from '../contract/chosenFields.ts';
import { TraceFormatError } from '../errors.ts';
import { failureKinds, faultKinds } from '../kinds/faultKinds.ts';
import { parseCleanJson } from '../texts/cleanText.ts';
import { describeInvalidJson, withoutByteOrderMark } from '../texts/jsonFile.ts';
import { type FaultPlan, type RunRules, roles } from './faults.ts';
import type { Schedule } from './schedule.ts';
import { stepTraits } from './stepKinds.ts';

/** Versions 1 and 8 to 11 have the steps of threads. The others have the faults of a simulated cluster instead; see docs/format.md. */
export const scheduleFileVersion = 11;
export const clusterScheduleVersion = 7;
const clusterVersions: readonly unknown[] = [2, 3, 4, 5, 6, clusterScheduleVersion];
export const scheduleExtension = '.schedule.json';

interface SavedCommand {
  readonly version: number;
  /** With `cwd` and `command`, identifies the entry in the history of the user who has run the command. */
  readonly runId: string;
  readonly cwd: string;
  /** With secrets masked. */
  readonly command: readonly string[];
  /** Whether `command` is a script for Node.js, instead of any command. */
  readonly isProgram: boolean;
  /** The story in English, for those who read the file. */
  readonly summary: string;
}

export interface ClusterScheduleFile extends SavedCommand, FaultPlan {
  /** Null if the run has passed. */
  readonly failure: ScheduleFile['failure'] | null;
  readonly rules: RunRules;
  /** The path of the file, from `cwd`; null if there is none. */
  readonly invariants: string | null;
  readonly expectations: readonly string[];
  readonly fields: ChosenFields;
  /** The paths of `--include`, from `cwd`. */
  readonly included?: readonly string[] | undefined;
  /** The id of the node that waits for a debugger. */
  readonly node: string;
  /** By id: the names of the nodes in the trace of the run. */
  readonly names?: Readonly<Record<string, string>>;
  /** One for each of the first events of the run. */
  readonly checksums: readonly number[];
}

export interface ScheduleFile extends SavedCommand, Schedule {
  readonly failure: {
    readonly error: string;
    readonly signature: string;
    readonly details?: string | undefined;
    readonly place?: string | undefined;
  };
  /** What the command prints even if it passes. */
  readonly usualErrors: readonly string[];
  /** The time limit of a run. */
  readonly limitMs: number;
  /** The name of the thread in which the order decides. */
  readonly thread: string;
}

const isAmount = is<number>('a number that is not negative', (value) => isNumber(value) && value >= 0 && value <= Number.MAX_SAFE_INTEGER);
const location = nullOr(shape({ file: isText, line: isAmount, column: isAmount }));
const pairOf = (expected: string): Check<unknown> => {
  const isPair = is(expected, (value) => isList(value) && value.length === 2);
  return byForm((value) => (isPair(value) ? listOf(isAmount) : isPair));
};
const step = shape({
  id: isText,
  lineage: isText,
  kind: is('a kind of step', (value) => typeof value === 'string' && Object.hasOwn(stepTraits, value)),
  atMs: isAmount,
  dateMs: optional(isAmount),
  cause: optional(isText),
  data: optional(pairOf('a length and a checksum')),
  answers: optional(pairOf('a number of answers and a length')),
});
const thread = shape({
  // It becomes the name of a file.
  name: is('the name of a thread', (value) => typeof value === 'string' && /^[a-z\d]{1,10}-\d{1,6}$/.test(value)),
  epochMs: isAmount,
  sites: recordOf(shape({ api: isText, call: location, userCode: location, isIndirect: isBoolean, isBackground: isBoolean })),
  steps: listOf(step),
  delays: recordOf(isAmount),
  holdsUserBuffers: optional(isBoolean),
  sleepsAnyTime: optional(isBoolean),
  turns: optional(
    recordOf(shape({ number: isAmount, unanswered: listOf(isAmount), writtenIn: optional(isText), shape: optional(isAmount) })),
  ),
  sendingSteps: optional(listOf(isText)),
});
const savedCommand = { version: isAmount, runId: isText, cwd: isText, command: listOf(isText), isProgram: isBoolean };
const failure = shape({ error: isText, signature: isText, details: optional(isText), place: optional(isText) });
const nodes = byForm((value) => (isText(value) ? oneOf(roles) : listOf(isText)));
const anchor = byForm((value) => (Object(value).event === undefined ? shape({ atMs: isAmount }) : shape({ event: isText, nth: isAmount })));
const fault = shape({
  kind: oneOf(faultKinds),
  when: anchor,
  ms: isAmount,
  who: optional(nodes),
  peers: optional(nodes),
  isOneWay: optional(isBoolean),
});
const names = (choice: keyof ChosenFields): Check<unknown> =>
  optional(
    is(
      'names of fields',
      (value) =>
        [value].flat().every((name) => typeof name === 'string') &&
        Array.isArray(value) === (choice !== 'nameField') &&
        canChoose(choice, [value].flat() as string[]),
    ),
  );
const clusterFile = shape({
  ...savedCommand,
  failure: nullOr(failure),
  seed: isAmount,
  faults: listOf(fault),
  rules: shape({
    durationMs: isAmount,
    isEnding: isBoolean,
    failOn: listOf(oneOf(failureKinds)),
    untilMs: optional(isAmount),
    holdsPlainCallsOnly: optional(isBoolean),
    holdsNoCallsOfNodes: optional(isBoolean),
    presumesSenders: optional(isBoolean),
    namesByShape: optional(isBoolean),
  }),
  invariants: nullOr(isText),
  expectations: listOf(isText),
  fields: shape({
    nameField: names('nameField'),
    valueFields: names('valueFields'),
    stateFields: names('stateFields'),
    instances: names('instances'),
  }),
  included: optional(listOf(isText)),
  node: isText,
  names: optional(recordOf(isText)),
  checksums: listOf(isAmount),
});
const file = shape({
  ...savedCommand,
  failure,
  usualErrors: listOf(isText),
  limitMs: isAmount,
  thread: isText,
  seed: isAmount,
  threads: listOf(thread),
  usesRealServer: optional(isBoolean),
});

/** What was expected and where; null if it is a valid fault. */
export function problemOfFault(value: unknown): string | null {
  return problemOf(fault, value, 'the fault');
}

export function isOfCluster(schedule: ScheduleFile | ClusterScheduleFile): schedule is ClusterScheduleFile {
  return clusterVersions.includes(schedule.version);
}

/** @param name - of the file, for errors. @throws TraceFormatError */
export function parseScheduleFile(json: string, name: string): ScheduleFile | ClusterScheduleFile {
  const value = parseJson(json, name) as Partial<ScheduleFile> | null;
  if (typeof value?.version === 'number' && value.version > scheduleFileVersion) {
    throw new TraceFormatError('TRACE_VERSION_NEWER', `${name}: expected version ${scheduleFileVersion}, found ${value.version}`);
  }
  const problem = problemOf(clusterVersions.includes(value?.version) ? clusterFile : file, value, '');
  if (problem !== null) throw new TraceFormatError('TRACE_DAMAGED', `${name}: ${problem}; run "explore" again`);
  const schedule = value as ScheduleFile | ClusterScheduleFile;
  return isOfCluster(schedule) ? { ...schedule, rules: rulesOf(schedule) } : withRealServer(schedule);
}

/** Before version 11, only the turns of its commands show that a run has used a server. */
function withRealServer(schedule: ScheduleFile): ScheduleFile {
  const hasCommands = schedule.threads.some(({ turns }) => turns !== undefined);
  return schedule.version < 11 && hasCommands ? { ...schedule, usesRealServer: true } : schedule;
}

/** Adds what the release that wrote the file took for granted. Of those with version 2, only release 7 saved a signature as its text. */
function rulesOf({ version, rules, fields, failure }: ClusterScheduleFile): RunRules {
  return {
    ...rules,
    ...(version < 4 && fields.instances !== undefined && { holdsPlainCallsOnly: true }),
    ...(version < 6 && fields.instances !== undefined && { holdsNoCallsOfNodes: true }),
    ...(version < 7 && fields.instances !== undefined && { presumesSenders: true }),
    ...(version === 2 && failure && !/^#[\da-z]+$/.test(failure.signature) && { namesByShape: true }),
  };
}

function parseJson(json: string, name: string): unknown {
  try {
    return parseCleanJson(withoutByteOrderMark(json));
  } catch (error) {
    throw new TraceFormatError(
      'TRACE_NOT_A_TRACE',
      `${name}: expected a ${scheduleExtension} file from "explore", found ${describeInvalidJson(json)}`,
      {
        cause: error,
      },
    );
  }
}
