// Converts the settings of a recording to its options, as values and as command line arguments.

import type { AutoRecording } from '../../host/auto/autoRecording.ts';
import { furtherOptions } from '../../host/launch/furtherOptions.ts';
import { type ChosenFields, canChoose } from '../../model/contract/chosenFields.ts';
import { defaultLimits } from '../../model/contract/launch.ts';
import { defaultLevel } from '../../model/contract/levels.ts';
import { parseCount, parseDuration, parseSize } from '../../model/texts/quantities.ts';
import type { FurtherValues } from '../../protocol/values.ts';
import type { Settings } from '../parseSettings.ts';

type RecordingSettings = Pick<
  Settings,
  | 'level'
  | 'limits'
  | 'startPaused'
  | 'recordOutput'
  | 'recordNames'
  | 'fields'
  | 'recordArguments'
  | 'heapSnapshot'
  | 'profile'
  | 'include'
>;

export interface Recording {
  readonly options: Pick<
    AutoRecording,
    | 'level'
    | 'limits'
    | 'startPaused'
    | 'recordsOutput'
    | 'recordsNames'
    | 'recordsArguments'
    | 'takesHeapSnapshot'
    | 'takesCpuSamples'
    | 'includedPaths'
    | keyof ChosenFields
  >;
  /** The same for the command line, for example `['--keep', '30s', '--paused']`. */
  readonly args: readonly string[];
  /** The settings with invalid values, which are ignored. */
  readonly invalid: readonly (keyof Settings['limits'] | keyof ChosenFields)[];
}

const fieldOptions: Readonly<Record<keyof ChosenFields, string>> = {
  nameField: '--name-field',
  valueFields: '--message-fields',
  stateFields: '--node-state',
  instances: '--instances',
};

export function recordingOf({
  level,
  limits,
  startPaused,
  recordOutput,
  recordNames,
  fields,
  recordArguments,
  heapSnapshot,
  profile,
  include,
}: RecordingSettings): Recording {
  const parsed = { keep: parseDuration(limits.keep), limit: parseSize(limits.limit), rate: parseCount(limits.rate) };
  const given = (['keep', 'limit', 'rate'] as const).filter((name) => limits[name] !== '');
  // The command line refuses these options if it records no names.
  const asked = (['nameField', 'valueFields', 'stateFields', 'instances'] as const).filter(
    (name) => recordOutput && recordNames && fields[name].length > 0,
  );
  const chosen = asked.filter((name) => canChoose(name, fields[name]));
  return {
    options: {
      level,
      limits: { keepNs: parsed.keep, bytes: parsed.limit ?? defaultLimits.bytes, recordsPerSecond: parsed.rate },
      startPaused,
      recordsOutput: recordOutput,
      recordsNames: recordNames,
      recordsArguments: recordArguments,
      takesHeapSnapshot: heapSnapshot,
      ...(profile && { takesCpuSamples: true }),
      ...(include.length > 0 && { includedPaths: include }),
      ...Object.fromEntries(chosen.map((name) => [name, name === 'nameField' ? fields[name][0] : fields[name]])),
    },
    args: [
      ...(level === defaultLevel ? [] : ['--level', level]),
      ...given.flatMap((name) => (parsed[name] === null ? [] : [`--${name}`, limits[name]])),
      ...(startPaused ? ['--paused'] : []),
      ...(recordOutput ? [] : ['--no-output']),
      ...(recordNames ? [] : ['--no-names']),
      ...chosen.flatMap((name) => [fieldOptions[name], fields[name].join(',')]),
      ...(recordArguments ? ['--record-arguments'] : []),
      ...include.flatMap((path) => ['--include', path]),
      ...(heapSnapshot ? [] : ['--no-heap-snapshot']),
      ...(profile ? ['--profile'] : []),
    ],
    invalid: [...given.filter((name) => parsed[name] === null), ...asked.filter((name) => !chosen.includes(name))],
  };
}

/** The name of a setting whose value rules out `--variables`; null if there is none. */
export function settingAgainstVariables({ level, recordNames, recordOutput }: RecordingSettings): keyof RecordingSettings | null {
  if (level === 'watch') return 'level';
  return recordNames ? (recordOutput ? null : 'recordOutput') : 'recordNames';
}

export function variableArguments({ variablesIn }: Pick<Settings, 'variablesIn'>, further?: FurtherValues): readonly string[] {
  const globs = further?.packageName === '' ? [] : variablesIn;
  return [
    '--variables',
    ...globs.flatMap((glob) => ['--variables-in', glob]),
    ...(further ? furtherOptions(further.files, further.packageName).flat() : []),
  ];
}
