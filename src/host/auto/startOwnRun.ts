// Creates the run of this process and announces it. A separate bundle, which only recorded programs load.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { describeSystemError } from '../errors.ts';
import { canBeTraced } from '../nodes/nodeVersion.ts';
import type { Announcement, AutoRecording } from './autoRecording.ts';
import { createOwnRun } from './createOwnRun.ts';
import { listAnnouncements, writeAnnouncement } from './inbox.ts';

/** Limits disk usage and the number of adopting processes if a script starts many programs, or the editor has crashed. */
const maxUnpackedRuns = 32;

/** Returns null if this process is not recorded. @throws HostError or the Node.js system error if a folder can't be written */
export function startOwnRun(recording: AutoRecording): LaunchContract | null {
  const { inbox, tag, limits, traces, spareTraces } = recording;
  if (!canBeTraced(process.versions.node) || listAnnouncements(inbox).length >= maxUnpackedRuns) return null;
  // After `sudo -E`, the user could neither read nor delete the run.
  if (process.geteuid !== undefined && statSync(inbox).uid !== process.geteuid()) return null;
  const createIn = (folder: string, further: Pick<Announcement, 'refused'>): LaunchContract =>
    createOwnRun({ ...recording, traces: folder }, ({ runId }, paths, program) =>
      writeAnnouncement(join(inbox, `${runId}.json`), { ...paths, ...further, tag, limits, program }),
    );
  try {
    return createIn(traces, {});
  } catch (error) {
    if (spareTraces === undefined) throw error;
    return createIn(spareTraces, { refused: { folder: traces, reason: describeSystemError(error) } });
  }
}
