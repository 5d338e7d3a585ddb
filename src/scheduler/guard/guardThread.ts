// Installs the guard of the network in a thread, and logs what it refuses.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type GuardContract, type Refusal, refusalsFileName } from '../../model/schedule/consent.ts';
import { openLog } from '../sharedLog.ts';
import { guardNetwork } from './guardNetwork.ts';

/** @param isProgram - whether the thread runs user code by now, or was started by it */
export function guardThread(folder: string, { hosts }: GuardContract, isProgram: () => boolean): void {
  const file = join(folder, refusalsFileName);
  const log = openLog<Refusal>((line) => appendFileSync(file, line));
  guardNetwork(hosts, (host, port) => log({ kind: 'host', host, port, isOfTool: !isProgram() }));
}
