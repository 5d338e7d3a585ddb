// Records a running process until it ends or is detached.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { detachFileName, type LaunchContract } from '../../model/contract/launch.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { describeSystemError } from '../errors.ts';
import { adoptRun } from '../launch/adoptRun.ts';
import { prepareRun } from '../launch/prepareRun.ts';
import type { RunRequest } from '../launch/runTraced.ts';
import type { PackedRun } from '../launch/superviseRun.ts';
import { makeRunFolder, removeRunFolder } from '../runFolder/runFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { loadTracer } from './loadTracer.ts';
import { attachError, findNodeProcess } from './nodeProcess.ts';

export interface AttachRequest extends Omit<RunRequest, 'kind' | 'command' | 'node' | 'lifeline'> {
  readonly pid: number;
  /** Whether to add probes to the functions that the process has already loaded. */
  readonly usesLiveEdit: boolean;
  /** Ends the recording. */
  readonly detach: AbortSignal;
}

/** @throws HostError if recording can't start. Later errors are reported in the result. */
export async function attachRun(request: AttachRequest): Promise<PackedRun> {
  const { pid, usesLiveEdit, detach } = request;
  const target = findNodeProcess(pid);
  const name = maskCommand(target.command).find((word, index) => index > 0 && !word.startsWith('-')) ?? 'node';
  const paths = makeRunFolder(request.cwd, request.out, name, new Date());
  let contract: LaunchContract;
  try {
    ({ contract } = prepareRun(paths.folder, { ...request, command: target.command, cwd: target.cwd, adopted: target.identity }));
    await loadTracer(target, { ...contract, attached: { launcher: process.pid, program: pid, usesLiveEdit } }, detach);
  } catch (error) {
    removeRunFolder(paths.folder);
    throw attachError(pid, describeSystemError(error));
  }
  // If this fails, the tracer stops when this process has ended.
  detach.addEventListener('abort', () => valueOrNull(() => writeFileSync(join(paths.folder, detachFileName), '', { flag: 'wx' })));
  request.onStart?.(paths);
  return adoptRun(paths, target.identity, contract.limits, { ...request.saving, detached: detach });
}
