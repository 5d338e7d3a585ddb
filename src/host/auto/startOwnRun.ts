// Creates the run of this process and announces it. A separate bundle, which only recorded programs load.

import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { LaunchContract } from '../../model/launch.ts';
import { maskCommand } from '../../model/secrets.ts';
import { canBeTraced } from '../nodeVersion.ts';
import { prepareRun } from '../prepareRun.ts';
import { identifyProcess } from '../processes.ts';
import { makeRunFolderIn, removeRunFolder } from '../runFolder.ts';
import type { AutoRecording } from './autoRecording.ts';
import { listAnnouncements, writeAnnouncement } from './inbox.ts';

/** Limits disk usage and the number of adopting processes if a script starts many programs, or the editor has crashed. */
const maxUnpackedRuns = 32;

/** Returns null if this process is not recorded. @throws HostError or the Node.js system error if a folder can't be written */
export function startOwnRun(recording: AutoRecording): LaunchContract | null {
  const { dist, traces, inbox, tag, limits } = recording;
  if (!canBeTraced(process.versions.node) || listAnnouncements(inbox).length >= maxUnpackedRuns) return null;
  // After `sudo -E`, the user could neither read nor delete the run.
  if (process.geteuid !== undefined && statSync(inbox).uid !== process.geteuid()) return null;
  const program = identifyProcess(process.pid);
  const args = process.argv.slice(1);
  const command = process.execArgv.length === 0 && args.length > 0 ? args : ['node', ...process.execArgv, ...args];
  const paths = makeRunFolderIn(traces, basename(maskCommand(args)[0] ?? 'node'), new Date());
  try {
    const options = { ...recording, command, cwd: process.cwd(), environment: process.env, preload: join(dist, 'preload.cjs') };
    const { contract } = prepareRun(paths.folder, { ...options, adopted: program });
    writeAnnouncement(join(inbox, `${contract.runId}.json`), { ...paths, tag, limits, program });
    return contract;
  } catch (error) {
    removeRunFolder(paths.folder);
    throw error;
  }
}
