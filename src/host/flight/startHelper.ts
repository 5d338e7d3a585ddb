// Starts the helper process of a run without a launcher, from the program.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { join } from 'node:path';
import type { RecordingLimits } from '../../model/contract/launch.ts';
import { describeSystemError } from '../errors.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { createHeartbeat } from './heartbeat.ts';
import type { StoreOptions } from './uploads.ts';

export interface HelperRequest {
  /** The folder of the run. */
  readonly folder: string;
  readonly limits: RecordingLimits;
  readonly store?: StoreOptions | undefined;
  /** The URL of a receiver. */
  readonly otlp?: string | undefined;
}

/** The helper allocates little, and its memory counts towards the limit of the program's container. */
const nodeOptions = ['--max-semi-space-size=1', '--v8-pool-size=1'];
/** If both need the same CPU, the helper gets a tenth of it: while it starts together with the program, and while it saves a trace. */
const niceness = 10;

/**
 * The helper does not keep this process running, and shares no stream and no process group with it.
 * @param onEnd - called with the reason if the helper ends before this process
 * @throws the Node.js system error
 */
export function startHelper(dist: string, request: HelperRequest, onEnd: (why: string) => void): void {
  createHeartbeat(request.folder);
  // `spawn` reads inherited properties, which saves a copy. It would add NODE_V8_COVERAGE again if that were missing.
  const env = Object.setPrototypeOf({ NODE_OPTIONS: undefined, NODE_V8_COVERAGE: undefined }, process.env) as NodeJS.ProcessEnv;
  const args = [...nodeOptions, join(dist, 'helperMain.cjs'), JSON.stringify(request)];
  const helper = spawn(process.execPath, args, { env, stdio: 'ignore', detached: true, windowsHide: true });
  if (helper.pid !== undefined) valueOrNull(() => lowerPriority(helper.pid!));
  helper.on('error', (error) => onEnd(describeSystemError(error)));
  helper.on('exit', (code, signal) => onEnd(signal ?? `exit code ${code}`));
  helper.unref();
}

function lowerPriority(pid: number): void {
  const priority = Math.min(getPriority() + niceness, constants.priority.PRIORITY_LOW);
  setPriority(pid, priority);
  // Outside of containers, Linux may share the CPU among sessions first, and the helper has its own.
  if (process.platform === 'linux') writeFileSync(`/proc/${pid}/autogroup`, String(priority), { flag: 'r+' });
}
