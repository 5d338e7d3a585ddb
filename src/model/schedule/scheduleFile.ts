// The file of a failure, which `replay` reads. Like a trace, it may come from anywhere.

import { type ChosenFields, canChoose } from '../contract/chosenFields.ts';
import { TraceFormatError } from '../errors.ts';
import { failureKinds, faultKinds } from '../kinds/faultKinds.ts';
import { parseCleanJson } from '../texts/cleanText.ts';
import { describeInvalidJson, withoutByteOrderMark } from '../texts/jsonFile.ts';
import { type FaultPlan, type RunRules, roles } from './faults.ts';
import type { Schedule } from './schedule.ts';
import { stepTraits } from './stepKinds.ts';
import { readingsOfTick } from './ticks.ts';

/** Versions 1 and 8 have the steps of threads. The others have the faults of a simulated cluster instead; see docs/format.md. */
export const scheduleFileVersion = 8;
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
  readonly failure: { readonly error: string; readonly signature: string };
  /** What the command prints even if it passes. */
  readonly usualErrors: readonly string[];
  /** The time limit of a run. */
  readonly limitMs: number;
  /** The name of the thread in which the order decides. */
  readonly thread: string;
}

/** Returns what was expected and where, or null if the value is valid. */
type Check = (value: unknown, path: string) => string | null;

const is =
  (expected: string, test: (value: unknown) => boolean): Check =>
  (value, path) =>
    test(value) ? null : `${path || 'the file'}: expected ${expected}, found ${JSON.stringify(value)?.slice(0, 40) ?? 'nothing'}`;

const text = is('a string', (value) => typeof value === 'string');
const number = is('a number that is not negative', (value) => typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER);
const boolean = is('a boolean', (value) => typeof value === 'boolean');
const object = is('an object', (value) => typeof value === 'object' && value !== null && !Array.isArray(value));
const optional =
  (check: Check, absent?: null): Check =>
  (value, path) =>
    value === absent ? null : check(value, path);

function firstProblem(entries: Iterable<readonly [string | number, unknown, Check]>, path: string): string | null {
  for (const [name, value, check] of entries) {
    const problem = check(value, path === '' ? String(name) : `${path}.${name}`);
    if (problem !== null) return problem;
  }
  return null;
}

const each =
  (container: Check, item: Check): Check =>
  (value, path) =>
    container(value, path) ??
    firstProblem(
      Object.entries(value as object).map(([name, one]) => [name, one, item]),
      path,
    );
const list = (item: Check): Check => each(is('an array', Array.isArray), item);
const fields =
  (checks: Readonly<Record<string, Check>>): Check =>
  (value, path) =>
    object(value, path) ??
    firstProblem(
      Object.entries(checks).map(([name, check]) => [name, Reflect.get(value as object, name), check]),
      path,
    );

const location = optional(fields({ file: text, line: number, column: number }), null);
const step = fields({
  id: text,
  lineage: text,
  kind: is('a kind of step', (value) => typeof value === 'string' && Object.hasOwn(stepTraits, value)),
  atMs: number,
  dateMs: optional(number),
  cause: optional(text),
  data: optional(
    each(
      is('a length and a checksum', (value) => Array.isArray(value) && value.length === 2),
      number,
    ),
  ),
});
const thread = fields({
  // It becomes the name of a file.
  name: is('the name of a thread', (value) => typeof value === 'string' && /^[a-z\d]{1,10}-\d{1,6}$/.test(value)),
  epochMs: number,
  sites: each(object, fields({ api: text, call: location, userCode: location, isIndirect: boolean, isBackground: boolean })),
  steps: list(step),
  delays: each(object, number),
});
const savedCommand = { version: number, runId: text, cwd: text, command: list(text), isProgram: boolean };
const failure = fields({ error: text, signature: text });
const oneOf = (names: readonly string[]): Check => is(names.join(', '), (value) => names.includes(value as string));
const nodes: Check = (value, path) => (typeof value === 'string' ? oneOf(roles) : list(text))(value, path);
const anchor: Check = (value, path) =>
  fields(Object(value).event === undefined ? { atMs: number } : { event: text, nth: number })(value, path);
const fault = fields({
  kind: oneOf(faultKinds),
  when: anchor,
  ms: number,
  who: optional(nodes),
  peers: optional(nodes),
  isOneWay: optional(boolean),
});
const names = (choice: keyof ChosenFields): Check =>
  optional(
    is(
      'names of fields',
      (value) =>
        [value].flat().every((name) => typeof name === 'string') &&
        Array.isArray(value) === (choice !== 'nameField') &&
        canChoose(choice, [value].flat() as string[]),
    ),
  );
const clusterFile = fields({
  ...savedCommand,
  failure: optional(failure, null),
  seed: number,
  faults: list(fault),
  rules: fields({
    durationMs: number,
    isEnding: boolean,
    failOn: list(oneOf(failureKinds)),
    untilMs: optional(number),
    holdsPlainCallsOnly: optional(boolean),
    holdsNoCallsOfNodes: optional(boolean),
    presumesSenders: optional(boolean),
    namesByShape: optional(boolean),
  }),
  invariants: optional(text, null),
  expectations: list(text),
  fields: fields({
    nameField: names('nameField'),
    valueFields: names('valueFields'),
    stateFields: names('stateFields'),
    instances: names('instances'),
  }),
  included: optional(list(text)),
  node: text,
  names: optional(each(object, text)),
  checksums: list(number),
});
const file = fields({
  ...savedCommand,
  failure,
  usualErrors: list(text),
  limitMs: number,
  thread: text,
  seed: number,
  threads: list(thread),
});

/** What was expected and where; null if it is a valid fault. */
export function problemOfFault(value: unknown): string | null {
  return fault(value, 'the fault');
}

/** The lowest version that has these rules or ticks, so that earlier releases can replay what they understand. */
export function versionFor(schedule: Schedule | Pick<ClusterScheduleFile, 'rules' | 'fields'>): number {
  if ('threads' in schedule)
    return schedule.threads.some(({ delays }) => Object.keys(delays).some(readingsOfTick)) ? scheduleFileVersion : 1;
  const { rules, fields } = schedule;
  return fields.instances !== undefined ? clusterScheduleVersion : rules.namesByShape ? 5 : 4;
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
  const problem = (clusterVersions.includes(value?.version) ? clusterFile : file)(value, '');
  if (problem !== null) throw new TraceFormatError('TRACE_DAMAGED', `${name}: ${problem}; run "explore" again`);
  const schedule = value as ScheduleFile | ClusterScheduleFile;
  return isOfCluster(schedule) ? { ...schedule, rules: rulesOf(schedule) } : schedule;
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
