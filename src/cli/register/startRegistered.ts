// Creates the run of `trace-concurrency/register` and starts its helper. A separate bundle, which is loaded from V8's code cache.

import { createOwnRun } from '../../host/auto/createOwnRun.ts';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { handleRecorderSignal } from '../../host/flight/recorderSignal.ts';
import { startHelper } from '../../host/flight/startHelper.ts';
import { describeHardware } from '../../host/system/machine.ts';
import { runTimeNs } from '../../host/runFolder/runFolder.ts';
import { makeTracesFolder } from '../../host/traces/tracesFolder.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { recorderSignal } from '../../model/contract/triggers.ts';
import { UsageError } from '../arguments/usageError.ts';
import { optionsVariable, type RegisterOptions, readRegisterOptions } from './registerOptions.ts';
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
    return createOwnRun({ ...options, dist, machine: describeHardware() }, (contract) => handOver(dist, contract));
  } catch (error) {
    const why = error instanceof HostError ? 'other users can write to it' : describeSystemError(error);
    throw new UsageError(`cannot record into ${options.traces}: ${why}; choose another folder with --traces`);
  }
}

function handOver(dist: string, contract: LaunchContract): void {
  const { folder, limits } = contract;
  startHelper(dist, { folder, limits }, (why) => warn(`its helper process has ended (${why}). No more traces are saved.`));
  // Only on request, because the program could count the listener.
  if (limits.saveOn?.signal !== undefined) process.on(recorderSignal, () => handleRecorderSignal(folder, limits, runTimeNs(contract)));
}
