// Creates the run of `trace-concurrency/register` and starts its helper. A separate bundle, which is loaded from V8's code cache.

import { resolve } from 'node:path';
import { createOwnRun } from '../../host/auto/createOwnRun.ts';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { handleRecorderSignal } from '../../host/flight/recorderSignal.ts';
import { startHelper } from '../../host/flight/startHelper.ts';
import type { StoreOptions } from '../../host/flight/uploads.ts';
import { kindsOf, parseOptions } from '../../host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { runTimeNs } from '../../host/runFolder/runFolder.ts';
import { describeHardware } from '../../host/system/machine.ts';
import { makeTracesFolder } from '../../host/traces/tracesFolder.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { uploadOptions } from '../../model/contract/runOptions.ts';
import { recorderSignal } from '../../model/contract/triggers.ts';
import { readOtlpUrl } from '../arguments/otlpReceiver.ts';
import { readStoreOptions } from '../arguments/storeOptions.ts';
import { warn } from './warn.ts';

/** @param dist - the folder of the bundles. @throws Error with a message for the user */
export function startRegistered(dist: string): LaunchContract {
  try {
    return startRun(dist, readRegisterOptions(process.env[optionsVariable] ?? ''));
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${optionsVariable}: ${error.message}`) : error;
  }
}

function startRun(dist: string, options: RegisterOptions): LaunchContract {
  try {
    // Other users may enter it, but not list it: root may change to one of them, who must reach the folder of the run.
    if (process.geteuid?.() === 0) makeTracesFolder(options.traces, 0o711);
    // The helper completes the description of the machine.
    return createOwnRun({ ...options, dist, machine: describeHardware() }, (contract) => handOver(dist, contract, options));
  } catch (error) {
    const why = error instanceof HostError ? 'other users can write to it' : describeSystemError(error);
    throw new UsageError(`cannot record into ${options.traces}: ${why}; choose another folder with --traces`);
  }
}

function handOver(dist: string, contract: LaunchContract, { store, otlp }: RegisterOptions): void {
  const { folder, limits } = contract;
  startHelper(dist, { folder, limits, store, otlp }, (why) => warn(`its helper process has ended (${why}). No more traces are saved.`));
  // Only on request, because the program could count the listener.
  if (limits.saveOn?.signal !== undefined) process.on(recorderSignal, () => handleRecorderSignal(folder, limits, runTimeNs(contract)));
}

/** The options of `trace-concurrency/register`, from its environment variable. */
const optionsVariable = 'TRACE_CONCURRENCY_OPTIONS';

/** The program runs unattended, so its recording is small, and is only kept if something has gone wrong. */
const defaults = { limit: '100MB', 'save-on': 'exit,error' };

type RegisterOptions = ReturnType<typeof readRecordingOptions> & {
  readonly traces: string;
  readonly store: StoreOptions | undefined;
  readonly otlp: string | undefined;
};

/** @throws UsageError */
function readRegisterOptions(text: string): RegisterOptions {
  const parsed = parseOptions(splitWords(text), { ...recordingKinds, ...kindsOf(uploadOptions), traces: 'value' }, false);
  if (parsed.positionals.length > 0) throw new UsageError(`expected only options, found ${JSON.stringify(parsed.positionals[0])}`);
  const values = new Map([...Object.entries(defaults), ...parsed.values]);
  return {
    ...readRecordingOptions({ ...parsed, values }),
    store: readStoreOptions(parsed),
    otlp: readOtlpUrl(parsed),
    traces: resolve(values.get('traces') ?? tracesFolderName),
  };
}

/** As in NODE_OPTIONS, double quotes keep spaces. */
function splitWords(text: string): readonly string[] {
  if (text.split('"').length % 2 === 0) throw new UsageError('expected a closing quote, found the end');
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}
