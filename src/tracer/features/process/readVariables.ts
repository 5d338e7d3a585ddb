// Records what tells the copies of one program apart: its short arguments, its npm script, and the ids in its environment.

import { basename } from 'node:path';
import { isMainThread, MessagePort, workerData } from 'node:worker_threads';
import type { ChosenFields } from '../../../model/contract/chosenFields.ts';
import type { LaunchContract } from '../../../model/contract/launch.ts';
import type { FieldsOf } from '../../../model/facts/observations.ts';
import { givenNameKey, givenPortKey, maxTraitLength, workerDataKey } from '../../../model/texts/copyNames.ts';
import { isSecret } from '../../../model/texts/secretNames.ts';
import { maskCommand, maskText } from '../../../model/texts/secrets.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';

const maxArguments = 16;
const maxEntryLength = 100;
const maxPeers = 100;
/** Any other value of a variable can be a secret. */
const id = /^(?:\d{1,3}|[A-Za-z])$/;
/** The exceptions: the output of a cluster names a command after a port, or an address on this machine. */
const portVariable = /^(?:(?:\w+_)?PORT=\d{4,5}|\w+=(?:127(?:\.\d{1,3}){3}|localhost)(?::\d{4,5})?)$/i;

interface Traits {
  /** To be called with each file of the user. `process.env` stays as it is, so a variable counts as read if such a file names it. */
  readVariables(source: string): void;
  /** To be called with the path or URL of each such file. A wrapper such as `ts-node` puts the one that it runs into `process.argv`. */
  noteEntry(path: string): void;
  /** Repeats what a reader may lack. */
  repeat(): void;
}

/** Call it before the program runs. The functions that it returns use no regular expressions, whose last match the program could read. */
function followTraits(recorder: Recorder, contract: LaunchContract): Traits | undefined {
  if (!isMainThread) return contract.recordsNames ? followWorkerData(recorder) : undefined;
  const { start, restarts, recordsNames } = contract;
  recordChosenFields(recorder, contract);
  const known: FieldsOf<'trait'>[] = [];
  const record = (key: string, value: string | undefined, maxLength = maxTraitLength): void => {
    if (value === undefined || value.length > maxLength) return;
    known[known.length] = { key, value };
    recorder.observe('trait', 0, { key, value });
  };
  record('start', start?.toString());
  record('restarts', restarts?.toString());
  if (recordsNames) record(givenNameKey, contract.commandName, maxEntryLength);
  const { argv, env } = process;
  for (const name of recordsNames && start !== undefined ? Object.keys(env) : [])
    if (portVariable.test(`${name}=${env[name]}`) && !isSecret(name)) record(givenPortKey + name, env[name]);
  const words = recordsNames && argv.length > 2 ? maskCommand(argv.slice(1, 2 + maxArguments)) : [];
  for (let at = 1; at < words.length; at++) record(`argument ${at}`, words[at]);
  if (recordsNames) record('script', env.npm_lifecycle_event && maskText(env.npm_lifecycle_event));
  const unread = (recordsNames ? Object.keys(env) : [])
    .filter((name) => id.test(env[name]!) && !isSecret(name))
    .map((name) => ({ name, value: env[name] }));
  const main = argv[1];
  let hasEntry = false;
  return {
    noteEntry(path) {
      const entry = hasEntry ? main : dataProperty(dataProperty(process, 'argv'), '1');
      if (entry === main || typeof entry !== 'string') return;
      const name = basename(path);
      // The wrapper may have been given the file without its extension.
      if (name !== basename(entry) && !name.startsWith(`${basename(entry)}.`)) return;
      hasEntry = true;
      record('entry', name, maxEntryLength);
    },
    readVariables(source) {
      for (let at = source.includes('process.env') ? 0 : unread.length; at < unread.length; at++) {
        const variable = unread[at]!;
        if (variable.value === undefined || !hasWord(source, variable.name)) continue;
        record(`variable ${variable.name}`, variable.value);
        variable.value = undefined;
      }
    },
    repeat() {
      for (let at = 0; at < known.length; at++) recorder.observe('trait', 0, known[at]!);
    },
  };
}

/** Only for a worker that gets a port to its peers. The data of any other one is its job. */
function followWorkerData(recorder: Recorder): Traits | undefined {
  const valuesOf = (data: unknown): readonly unknown[] => (isSmallObject(data) ? Object.values(data) : []);
  const isPort = (value: unknown): boolean => value instanceof MessagePort;
  if (!valuesOf(workerData).some((value) => isPort(value) || valuesOf(value).some(isPort))) return undefined;
  const ids = Object.entries(workerData as object)
    .filter(([name, value]) => (typeof value === 'number' || typeof value === 'string') && id.test(`${value}`) && !isSecret(name))
    .map(([name, value]) => ({ name, value: `${value}` as string | undefined }));
  const known: FieldsOf<'trait'>[] = [];
  return {
    noteEntry() {},
    readVariables(source) {
      for (let at = 0; at < ids.length; at++) {
        const { name, value } = ids[at]!;
        if (value === undefined || !hasWord(source, name)) continue;
        ids[at]!.value = undefined;
        known[known.length] = { key: workerDataKey + name, value };
        recorder.observe('trait', 0, known[known.length - 1]!);
      }
    },
    repeat() {
      for (let at = 0; at < known.length; at++) recorder.observe('trait', 0, known[at]!);
    },
  };
}

/** A clone has no getters. Listing the values of a large array or buffer would take long. */
function isSmallObject(data: unknown): data is object {
  return typeof data === 'object' && data !== null && !ArrayBuffer.isView(data) && !(Array.isArray(data) && data.length > maxPeers);
}

/** So that a reader can say which of them have matched nothing. */
function recordChosenFields(recorder: Recorder, { nameField, valueFields, stateFields, instances }: ChosenFields): void {
  if (nameField !== undefined) recorder.observe('chosenField', 0, { option: 'nameField', name: nameField });
  valueFields?.forEach((name) => void recorder.observe('chosenField', 0, { option: 'valueFields', name }));
  stateFields?.forEach((name) => void recorder.observe('chosenField', 0, { option: 'stateFields', name }));
  instances?.forEach((name) => void recorder.observe('chosenField', 0, { option: 'instances', name }));
}

function hasWord(text: string, word: string): boolean {
  const isInName = (sign = ' '): boolean => sign === '_' || (sign >= '0' && sign <= '9') || sign.toLowerCase() !== sign.toUpperCase();
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!isInName(text[at - 1]) && !isInName(text[at + word.length])) return true;
  return false;
}

export const traits: Feature = {
  name: 'arguments and variables',
  level: 'watch',
  start({ recorder, contract }) {
    const found = followTraits(recorder, contract);
    return {
      checkpoint: found?.repeat,
      userSourceLoaded(source, path) {
        found?.readVariables(source);
        found?.noteEntry(path);
      },
    };
  },
};
