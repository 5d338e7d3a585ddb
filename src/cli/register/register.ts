// `node --require trace-concurrency/register`: records this process into a ring on disk, without a launcher.

import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { createOwnRun } from '../../host/auto/createOwnRun.ts';
import { continueInWorker, findScript, loadPreload } from '../../host/auto/ownProcess.ts';
import { kindOfProcess } from '../../host/auto/processKind.ts';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { handleRecorderSignal } from '../../host/flight/recorderSignal.ts';
import { startHelper } from '../../host/flight/startHelper.ts';
import { describeHardware } from '../../host/machine.ts';
import { chooseNode } from '../../host/nodeVersion.ts';
import { runTimeNs } from '../../host/runFolder.ts';
import { makeTracesFolder } from '../../host/tracesFolder.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { type LaunchContract, runtimeGlobal } from '../../model/launch.ts';
import { recorderSignal } from '../../model/triggers.ts';
import { UsageError } from '../usageError.ts';
import { optionsVariable, readRegisterOptions } from './registerOptions.ts';

try {
  delete require.cache[__filename];
  // Child processes inherit this script, and are already part of the run.
  if (!(runtimeGlobal in globalThis)) register();
} catch (error) {
  warn(`${error instanceof UsageError ? `${optionsVariable}: ` : ''}${describeSystemError(error)}. The program runs without recording.`);
}

function register(): void {
  if (!isMainThread) return continueInWorker();
  const kind = kindOfProcess(findScript(), process);
  if (kind === 'launcher' || kind === 'packageManager') return;
  chooseNode(undefined);
  loadPreload(startRun());
}

function startRun(): LaunchContract {
  const options = readRegisterOptions(process.env[optionsVariable] ?? '');
  try {
    // Other users may enter it, but not list it: root may change to one of them, who must reach the folder of the run.
    if (process.geteuid?.() === 0) makeTracesFolder(options.traces, 0o711);
    // The helper completes the description of the machine.
    return createOwnRun({ ...options, dist: __dirname, machine: describeHardware() }, handOver);
  } catch (error) {
    const why = error instanceof HostError ? 'other users can write to it' : describeSystemError(error);
    throw new UsageError(`cannot record into ${options.traces}: ${why}; choose another folder with --traces`);
  }
}

function handOver(contract: LaunchContract): void {
  const { folder, limits } = contract;
  startHelper(__dirname, { folder, limits }, (why) => warn(`its helper process has ended (${why}). No more traces are saved.`));
  // Only on request, because the program could count the listener.
  if (limits.saveOn?.signal !== undefined) process.on(recorderSignal, () => handleRecorderSignal(folder, limits, runTimeNs(contract)));
}

/** Does not create `process.stderr`, which would change the mode of its descriptor. */
function warn(text: string): void {
  valueOrNull(() => writeSync(2, `trace-concurrency: ${text}\n`));
}
