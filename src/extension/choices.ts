// What a run records, as a list of choices: reads them from the settings, and converts them to options of the command line.

import { parseOptions } from '../host/options/parseOptions.ts';
import { type RecordingRequest, readRecordingOptions, recordingKinds } from '../host/options/readRecording.ts';
import { valueOrNull } from '../host/valueOrNull.ts';
import { defaultLevel } from '../model/contract/levels.ts';
import { recordingOptions } from '../model/contract/runOptions.ts';

/** One flag of `recordingOptions`, or one value of an option. The value of a flag is empty. */
export interface Choice {
  readonly option: string;
  readonly value: string;
}

export interface Recording {
  readonly options: RecordingRequest;
  /** The same for the command line, for example `['--keep', '30s', '--paused']`. */
  readonly args: readonly string[];
  /** The options with invalid values, which are left out. */
  readonly invalid: readonly string[];
  /** The options that are left out because of another one, with that one. */
  readonly ruledOut: ReadonlyMap<string, string>;
}

export function choose(option: string, values: readonly string[] = ['']): readonly Choice[] {
  return values.map((value) => ({ option, value }));
}

export function valuesOf(choices: readonly Choice[], option: string): readonly string[] {
  return [...new Set(choices.filter((choice) => choice.option === option).map(({ value }) => value))];
}

export function isAmong(choices: readonly Choice[], { option, value }: Choice): boolean {
  return valuesOf(choices, option).includes(value);
}

/** @param getValue - returns the value of a setting from `settings.json`, which can have any type */
export function choicesOfSettings(getValue: (name: string) => unknown): readonly Choice[] {
  return Object.entries(recordingOptions).flatMap(([option, { setting, value, several }]) => {
    const given = setting === undefined ? undefined : getValue(setting);
    if (value === undefined) return given === !option.startsWith('no-') ? choose(option) : [];
    if (option === 'level' && given === defaultLevel) return [];
    const texts = several === undefined ? [given].filter((each) => typeof each === 'string') : Array.isArray(given) ? given : [];
    return choose(option, texts.map((text) => String(text).trim()).filter(Boolean));
  });
}

/** The parser of the command line decides what is valid, and which options go together. */
export function recordingOf(choices: readonly Choice[]): Recording {
  const read = (options: readonly string[]) => readRecordingOptions(parseOptions(argumentsOf(choices, options), recordingKinds, false));
  const accepts = (...options: readonly string[]): boolean => valueOrNull(() => read(options)) !== null;
  const has = (option: string): boolean => valuesOf(choices, option).length > 0;
  // The setting for `--variables-in` only limits a run that has variables.
  const given = Object.keys(recordingOptions).filter((option) => has(option) && (option !== 'variables-in' || has('variables')));
  const invalid = given.filter((option) => !accepts(option));
  const [kept, ruledOut] = [[] as string[], new Map<string, string>()];
  for (const option of given.filter((each) => !invalid.includes(each))) {
    const obstacle = kept.find((earlier) => !accepts(earlier, option));
    if (obstacle === undefined) kept.push(option);
    else ruledOut.set(option, obstacle);
  }
  return { options: read(kept), args: argumentsOf(choices, kept), invalid, ruledOut };
}

/** The arguments for these of the options. */
export function argumentsOf(choices: readonly Choice[], options: readonly string[]): readonly string[] {
  return options.flatMap((option) => {
    const values = valuesOf(choices, option);
    const joined = recordingOptions[option]!.several === 'names' && values.length > 0 ? [values.join()] : values;
    return joined.flatMap((value) => (value === '' ? [`--${option}`] : [`--${option}`, value]));
  });
}
