// Reads the options of `run` from a launch configuration, as in `"traceConcurrency": ["--level", "watch"]`.

import { resolve } from 'node:path';
import { parseOptions } from '../../host/options/parseOptions.ts';
import { type RecordingRequest, readRecordingOptions, recordingKinds } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { type Choice, recordingOf } from '../choices.ts';

/**
 * Each option replaces its setting.
 * @param folder - the base of relative paths
 * @throws UsageError
 */
export function readLaunchOptions(given: unknown, settings: readonly Choice[], folder: string): RecordingRequest {
  if (!Array.isArray(given))
    throw new UsageError(`expected true, false or a list such as ["--level", "watch"], found ${JSON.stringify(given)}`);
  const args = given.map(String);
  const { positionals, values, flags, lists } = parseOptions(args, recordingKinds, false);
  if (positionals.length > 0) throw new UsageError(`expected only options, found ${JSON.stringify(positionals[0])}`);
  if (values.has('save-on')) throw new UsageError('--save-on needs the command line, because a debug session always keeps its trace');
  const others = settings.filter(({ option }) => !values.has(option) && !flags.has(option) && !lists?.has(option));
  const all = parseOptions([...recordingOf(others).args, ...args], recordingKinds, false);
  const included = all.lists?.get('include')?.map((path) => resolve(folder, path));
  return readRecordingOptions(included === undefined ? all : { ...all, lists: new Map(all.lists).set('include', included) });
}
