// Loads the tracer into a running process, and records it until it ends or is detached.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { detachFileName, type LaunchContract, launchVariable, runtimeGlobal } from '../../model/launch.ts';
import { maskCommand } from '../../model/secrets.ts';
import { adoptRun } from '../adoptRun.ts';
import { describeSystemError } from '../errors.ts';
import { chooseNode } from '../nodeVersion.ts';
import { prepareRun } from '../prepareRun.ts';
import { readStat } from '../processes.ts';
import { makeRunFolder, removeRunFolder } from '../runFolder.ts';
import type { RunRequest } from '../runTraced.ts';
import type { PackedRun } from '../superviseRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { attachError, findNodeProcess, type NodeProcess } from './nodeProcess.ts';
import { withInspector } from './withInspector.ts';

export interface AttachRequest extends Omit<RunRequest, 'kind' | 'command' | 'node' | 'lifeline'> {
  readonly pid: number;
  /** Whether to add probes to the functions that the process has already loaded. */
  readonly usesLiveEdit: boolean;
  /** Resolves when recording should end. */
  readonly detach: Promise<void>;
}

/** @throws HostError if recording can't start. Later errors are reported in the result. */
export async function attachRun(request: AttachRequest): Promise<PackedRun> {
  const { pid, usesLiveEdit } = request;
  const target = findNodeProcess(pid);
  const name = maskCommand(target.command).find((word, index) => index > 0 && !word.startsWith('-')) ?? 'node';
  const paths = makeRunFolder(request.cwd, request.out, name, new Date());
  let contract: LaunchContract;
  try {
    ({ contract } = prepareRun(paths.folder, { ...request, command: target.command, cwd: target.cwd, adopted: target.identity }));
    await loadTracer(target, { ...contract, attached: { launcher: process.pid, program: pid, usesLiveEdit } }, request.detach);
  } catch (error) {
    removeRunFolder(paths.folder);
    throw attachError(pid, describeSystemError(error));
  }
  request.onStart?.(paths);
  const detached = new AbortController();
  void request.detach.then(() => {
    // If this fails, the tracer stops when this process has ended.
    valueOrNull(() => writeFileSync(join(paths.folder, detachFileName), '', { flag: 'wx' }));
    detached.abort();
  });
  return adoptRun(paths, target.identity, contract.limits, detached.signal);
}

const isTraced = `'${runtimeGlobal}' in globalThis`;

async function loadTracer(target: NodeProcess, contract: LaunchContract, detach: Promise<void>): Promise<void> {
  const { pid } = target.identity;
  // Also proves that the executable is Node.js, and not only named so.
  chooseNode(`/proc/${pid}/exe`);
  // It would get the signal when nobody is there to close the inspector.
  if (readStat(pid)?.[0]?.toUpperCase() === 'T') throw new Error('it is suspended');
  const cancelled = detach.then(() => 'cancelled');
  const failure = await withInspector(target, async (client) => {
    if (await client.evaluate(isTraced)) return 'it is being recorded, or was recorded before; restart it to record it again';
    return Promise.race([client.evaluate(loadingExpression(contract), { awaitPromise: true }), cancelled]);
  });
  if (failure !== null) throw new Error(String(failure));
}

/** Evaluates to null, or to the reason of a failure. Waits for the event loop, because the inspector can interrupt any code. */
function loadingExpression(contract: LaunchContract): string {
  return `new Promise((resolve) => process.getBuiltinModule('node:timers').setImmediate(() => {
    const contract = ${JSON.stringify(contract)};
    try {
      if (${isTraced}) return resolve('another command has just attached to it');
      if (!process.getBuiltinModule('node:fs').existsSync(contract.folder)) return resolve('the folder of the run was deleted');
      process.env.${launchVariable} = JSON.stringify(contract);
      process.getBuiltinModule('node:module').createRequire(contract.preload)(contract.preload);
      resolve(${isTraced} ? null : 'the tracer could not start');
    } catch (error) {
      delete process.env.${launchVariable};
      resolve(String(error));
    }
  }))`;
}
