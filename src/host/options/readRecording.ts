// Reads the options of `run` and `attach` for what a recording contains, its limits, and how it is written.

import { realpathSync } from 'node:fs';
import { attempt } from '../../model/attempt.ts';
import { type ChosenFields, canChoose } from '../../model/contract/chosenFields.ts';
import { defaultLimits, type RecordingLimits, type WriteMode } from '../../model/contract/launch.ts';
import { defaultLevel, isLevelOption, levelOptions } from '../../model/contract/levels.ts';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import { type SaveTriggers, type TriggerKind, triggerKinds, triggerTraits } from '../../model/contract/triggers.ts';
import { parseCount, parseDuration, parseSize } from '../../model/texts/quantities.ts';
import { maxValueFields } from '../../model/trace/nodes.ts';
import { maxIncludedPaths } from '../../model/userCode.ts';
import type { RunRequest } from '../launch/runTraced.ts';
import { kindsOf, type OptionKinds, type ParsedOptions } from './parseOptions.ts';
import { UsageError } from './usageError.ts';

export const variablesOptions: OptionKinds = { variables: 'flag', 'variables-in': 'list' };

export const recordingKinds: OptionKinds = kindsOf(recordingOptions);

/** The default of `--keep` with `--save-on`. */
const savedNs = 30e9;

type Switch = 'startPaused' | 'recordsOutput' | 'recordsNames' | 'recordsArguments' | 'takesHeapSnapshot';

export type RecordingRequest = Readonly<Record<Switch, boolean>> & {
  readonly limits: RecordingLimits;
  readonly takesCpuSamples?: true;
} & Pick<RunRequest, 'level' | 'writeMode' | 'includedPaths' | 'isDeep' | 'variablesIn' | keyof ChosenFields>;

/** @throws UsageError for an invalid value */
export function readRecordingOptions({ values, flags, lists }: ParsedOptions): RecordingRequest {
  const level = values.get('level') ?? defaultLevel;
  if (!isLevelOption(level)) throw new UsageError(`unknown level "${level}", expected one of ${levelOptions.join(', ')}`);
  if (level === 'watch' && values.has('instances'))
    throw new UsageError("--instances can't be used with --level watch, because it needs every call");
  const quantity = readQuantity.bind(null, { values });
  const saveOn = values.get('save-on');
  const limits: RecordingLimits = {
    keepNs: quantity('keep', parseDuration, 'a duration such as 30s, 500ms or 2m') ?? (saveOn === undefined ? null : savedNs),
    bytes: quantity('limit', parseSize, 'a size such as 500MB or 2GiB') ?? defaultLimits.bytes,
    recordsPerSecond: quantity('rate', parseCount, 'a number such as 50000 or 200k'),
    ...(saveOn === undefined ? {} : { saveOn: parseSaveOn(saveOn) }),
  };
  return {
    level,
    writeMode: parseWriteMode(values.get('write-mode')),
    limits,
    ...readIncluded({ lists }),
    startPaused: flags.has('paused'),
    recordsOutput: !flags.has('no-output'),
    recordsNames: !flags.has('no-names'),
    recordsArguments: flags.has('record-arguments'),
    takesHeapSnapshot: !flags.has('no-heap-snapshot'),
    ...(flags.has('profile') && { takesCpuSamples: true }),
    ...(flags.has('deep') && { isDeep: true }),
    ...readChosenFields({ values, flags }),
    ...readVariables({ values, flags, ...(lists && { lists }) }),
  };
}

/** `--variables-in` and `--deep` imply `--variables`. @throws UsageError if another option rules values out */
export function readVariables({
  values,
  flags,
  lists,
}: Pick<ParsedOptions, 'values' | 'flags' | 'lists'>): Pick<RunRequest, 'variablesIn'> {
  const globs = lists?.get('variables-in');
  const option = flags.has('deep') ? 'deep' : 'variables';
  if (globs === undefined && !flags.has(option)) return {};
  requireNames(option, flags);
  if (values.get('level') === 'watch') throw new UsageError(`--${option} can't be used with --level watch, because it needs every call`);
  return { variablesIn: globs ?? [] };
}

const expectedNames: Readonly<Record<keyof ChosenFields, string>> = {
  nameField: 'the name of one field, such as type',
  valueFields: `up to ${maxValueFields} names of fields, such as term,granted`,
  stateFields: `up to ${maxValueFields} names of variables or fields, such as role,Node.term`,
  instances: `up to ${maxValueFields} names of classes or functions, such as RaftNode`,
};

/** @throws UsageError for an invalid name */
export function readChosenFields({ values, flags }: Pick<ParsedOptions, 'values' | 'flags'>): ChosenFields {
  const chosen = Object.entries(recordingOptions).flatMap(([option, { field, several }]) => {
    const text = values.get(option);
    if (field === undefined || text === undefined) return [];
    requireNames(option, flags);
    const names = [...new Set(text.split(',').map((name) => name.trim()))];
    if (!canChoose(field, names)) throw new UsageError(`--${option}: expected ${expectedNames[field]}, found ${JSON.stringify(text)}`);
    return [[field, several === undefined ? names[0] : names]];
  });
  return Object.fromEntries(chosen);
}

function requireNames(option: string, flags: ReadonlySet<string>): void {
  const conflict = ['no-names', 'no-output'].find((flag) => flags.has(flag));
  if (conflict !== undefined) throw new UsageError(`--${option} can't be used with --${conflict}, which records no names and no values`);
}

export function readIncluded({ lists }: { readonly lists?: ParsedOptions['lists'] | undefined }): Pick<RunRequest, 'includedPaths'> {
  const paths = lists?.get('include');
  return paths === undefined ? {} : { includedPaths: readIncludedPaths(paths) };
}

/** Returns real paths, because Node.js names each module by its real path. */
export function readIncludedPaths(paths: readonly string[]): readonly string[] {
  if (paths.length > maxIncludedPaths)
    throw new UsageError(`--include: expected up to ${maxIncludedPaths} paths, found ${paths.length}; name a folder above them`);
  return paths.map((path) => {
    const real = attempt(() => realpathSync(path));
    if (real === undefined) throw new UsageError(`--include: expected a folder or a file that exists, found ${JSON.stringify(path)}`);
    return real;
  });
}

function parseWriteMode(mode: string | undefined): WriteMode | undefined {
  if (mode === undefined || mode === 'mapped' || mode === 'buffered') return mode;
  throw new UsageError(`unknown write mode "${mode}", expected mapped or buffered`);
}

/** Returns null if the option is not given. @throws UsageError if `parse` returns null */
export function readQuantity(
  { values }: Pick<ParsedOptions, 'values'>,
  option: string,
  parse: (text: string) => number | null,
  expected: string,
): number | null {
  const text = values.get(option);
  if (text === undefined) return null;
  const value = parse(text);
  if (value === null) throw new UsageError(`--${option}: expected ${expected}, found ${JSON.stringify(text)}`);
  return value;
}

const kinds = triggerKinds.filter((kind) => triggerTraits[kind].option !== 'never');

/** Parses the value of `--save-on`, such as `error,slow-request=500ms`. @throws UsageError */
function parseSaveOn(text: string): SaveTriggers {
  return Object.fromEntries(text.split(',').map(parseTrigger));
}

function parseTrigger(text: string): [TriggerKind, number] {
  const [, name, value] = /^([^=]*)(?:=(.*))?$/s.exec(text.trim())!;
  const kind = kinds.find((known) => known === name);
  if (kind === undefined) throw unexpected(`one of ${kinds.map(exampleOf).join(', ')}`, text);
  const plain = value === undefined ? 0 : null;
  const thresholdNs = triggerTraits[kind].option === 'duration' ? parseDuration(value ?? '') : plain;
  if (thresholdNs === null) throw unexpected(exampleOf(kind), text);
  return [kind, thresholdNs];
}

function exampleOf(kind: TriggerKind): string {
  return triggerTraits[kind].option === 'duration' ? `${kind}=DURATION` : kind;
}

function unexpected(expected: string, found: string): UsageError {
  return new UsageError(`--save-on: expected ${expected}, found ${JSON.stringify(found)}`);
}
