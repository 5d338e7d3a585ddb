// Records a running process until it ends or is detached.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { detachFileName, type LaunchContract, launchVariable, runtimeGlobal } from '../../model/contract/launch.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { describeSystemError } from '../errors.ts';
import { adoptRun } from '../launch/adoptRun.ts';
import { prepareRun } from '../launch/prepareRun.ts';
import type { RunRequest } from '../launch/runTraced.ts';
import type { PackedRun } from '../launch/superviseRun.ts';
import { chooseNode } from '../nodes/nodeVersion.ts';
import { findOpenSegment } from '../runFolder/findRun.ts';
import { makeRunFolder, removeRunFolder } from '../runFolder/runFolder.ts';
import { isAlive } from '../runFolder/writers.ts';
import { readStat } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { attachError, findNodeProcess, type NodeProcess } from './nodeProcess.ts';
import { runInProcess, type Waiting } from './runInProcess.ts';

export interface AttachRequest extends Omit<RunRequest, 'kind' | 'command' | 'node' | 'lifeline'>, Pick<Waiting, 'onDelay'> {
  readonly pid: number;
  /** Whether to add probes to the functions that the process has already loaded. */
  readonly usesLiveEdit: boolean;
  /** Ends the recording. */
  readonly detach: AbortSignal;
}

const pollMs = 20;
const timeoutMs = 60_000;
const success = 'loaded';

/** @throws HostError if recording can't start. Later errors are reported in the result. */
export async function attachRun(request: AttachRequest): Promise<PackedRun> {
  const { pid, usesLiveEdit, detach } = request;
  const target = findNodeProcess(pid);
  const name = maskCommand(target.command).find((word, index) => index > 0 && !word.startsWith('-')) ?? 'node';
  const paths = makeRunFolder(request.cwd, request.out, name, new Date());
  const waiting = { cancelled: detach, onDelay: request.onDelay };
  let contract: LaunchContract;
  try {
    ({ contract } = prepareRun(paths.folder, { ...request, command: target.command, cwd: target.cwd, adopted: target.identity }));
    await loadTracer(target, { ...contract, attached: { launcher: process.pid, program: pid, usesLiveEdit } }, waiting);
  } catch (error) {
    removeRunFolder(paths.folder);
    throw attachError(pid, describeSystemError(error));
  }
  // If this fails, the tracer stops when this process has ended.
  detach.addEventListener('abort', () => valueOrNull(() => writeFileSync(join(paths.folder, detachFileName), '', { flag: 'wx' })));
  request.onStart?.(paths);
  return adoptRun(paths, target.identity, contract.limits, { ...request.saving, detached: detach });
}

/**
 * Loads the tracer into a running process, after the connection to its inspector has been closed. The inspector interrupts any code, so a
 * message could damage a record that is being written. @throws Error whose message is the reason, as a part of a sentence
 */
async function loadTracer(target: NodeProcess, contract: LaunchContract, waiting: Waiting): Promise<void> {
  const { pid } = target.identity;
  // Also proves that the executable is Node.js, and not only named so.
  chooseNode(`/proc/${pid}/exe`);
  if (findOpenSegment(pid) !== undefined) throw new Error('it is already being recorded');
  // It would get the signal when this process can no longer close the inspector.
  if (readStat(pid)?.[0]?.toUpperCase() === 'T') throw new Error('it is suspended');
  const resultFile = join(contract.folder, 'attach-result');
  await runInProcess(target, loadingCode(contract, resultFile), waiting);
  writeFileSync(resultFile, '', { flag: 'wx' });
  for (const endMs = performance.now() + timeoutMs; performance.now() < endMs;) {
    await sleep(pollMs);
    const result = readFileSync(resultFile, 'utf8');
    if (result === success) return;
    if (result !== '') throw new Error(result);
    if (!isAlive(target.identity)) throw new Error('it has ended');
    if (waiting.cancelled.aborted) throw new Error('cancelled');
  }
  throw new Error('its event loop is blocked, or a debugger has paused it');
}

/** Waits until the result file exists, and writes the result into it. Gives up if the launcher has. */
function loadingCode(contract: LaunchContract, resultFile: string): string {
  return `
    const [contract, resultFile] = ${JSON.stringify([contract, resultFile])};
    const { existsSync, writeFileSync } = process.getBuiltinModule('node:fs');
    const load = () => {
      if ('${runtimeGlobal}' in globalThis) return 'it was recorded before; restart it to record it again';
      try {
        process.env.${launchVariable} = JSON.stringify(contract);
        process.getBuiltinModule('node:module').createRequire(contract.preload)(contract.preload);
        return '${runtimeGlobal}' in globalThis ? '${success}' : 'the tracer could not start';
      } catch (error) {
        delete process.env.${launchVariable};
        return String(error);
      }
    };
    const poll = () => {
      try {
        if (existsSync(resultFile)) writeFileSync(resultFile, load(), { flag: 'r+' });
        else if (existsSync(contract.folder) && existsSync('/proc/${process.pid}'))
          process.getBuiltinModule('node:timers').setTimeout(poll, ${pollMs}).unref();
      } catch {}
    };
    poll();`;
}
