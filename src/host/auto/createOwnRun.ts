// Creates the run of this process, which another process will adopt.

import { basename, join } from 'node:path';
import type { LaunchContract, ProcessIdentity } from '../../model/contract/launch.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { prepareRun, type RecordingOptions } from '../launch/prepareRun.ts';
import { makeRunFolderIn, type RunPaths, removeRunFolder } from '../runFolder/runFolder.ts';
import { identifyProcess } from '../system/processes.ts';
import type { AutoRecording } from './autoRecording.ts';

type OwnRecording = Omit<RecordingOptions, 'command' | 'cwd' | 'environment' | 'preload'> & Pick<AutoRecording, 'dist' | 'traces'>;

/**
 * @param handOver - notifies the process that adopts the run
 * @throws HostError or the Node.js system error if a folder can't be written; the errors of `handOver`. No folder of the run is left then
 */
export function createOwnRun(
  recording: OwnRecording,
  handOver: (contract: LaunchContract, paths: RunPaths, program: ProcessIdentity) => void,
): LaunchContract {
  const program = identifyProcess(process.pid);
  const args = process.argv.slice(1);
  const command = process.execArgv.length === 0 && args.length > 0 ? args : ['node', ...process.execArgv, ...args];
  const paths = makeRunFolderIn(recording.traces, basename(maskCommand(args.slice(0, 1))[0] ?? 'node'), new Date());
  try {
    const options = { ...recording, command, cwd: process.cwd(), environment: process.env, preload: join(recording.dist, 'preload.cjs') };
    const { contract } = prepareRun(paths.folder, { ...options, adopted: program });
    handOver(contract, paths, program);
    return contract;
  } catch (error) {
    removeRunFolder(paths.folder);
    throw error;
  }
}
