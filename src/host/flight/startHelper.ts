// Starts the helper process of a run without a launcher, from the program.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { RecordingLimits } from '../../model/launch.ts';
import { describeSystemError } from '../errors.ts';
import { createHeartbeat } from './heartbeat.ts';

export interface HelperRequest {
  /** The folder of the run. */
  readonly folder: string;
  readonly limits: RecordingLimits;
}

/** The helper allocates little, and its memory counts towards the limit of the program's container. */
const nodeOptions = ['--max-semi-space-size=1', '--v8-pool-size=1'];

/**
 * The helper does not keep this process running, and shares no stream and no process group with it.
 * @param onEnd - called with the reason if the helper ends before this process
 * @returns a function that sends a signal to the helper
 * @throws the Node.js system error
 */
export function startHelper(dist: string, request: HelperRequest, onEnd: (why: string) => void): (signal: NodeJS.Signals) => void {
  createHeartbeat(request.folder);
  const { NODE_OPTIONS: _, NODE_V8_COVERAGE: __, ...env } = process.env;
  const args = [...nodeOptions, join(dist, 'helperMain.cjs'), JSON.stringify(request)];
  const helper = spawn(process.execPath, args, { env, stdio: 'ignore', detached: true, windowsHide: true });
  helper.on('error', (error) => onEnd(describeSystemError(error)));
  helper.on('exit', (code, signal) => onEnd(signal ?? `exit code ${code}`));
  helper.unref();
  return (signal) => void helper.kill(signal);
}
