// Installs the guard of the network in a thread, and logs what it refuses.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type GuardContract, type Refusal, refusalsFileName } from '../../model/schedule/consent.ts';
import { openLog } from '../sharedLog.ts';
import { guardLookups } from './lookups.ts';
import { Reach } from './reach.ts';
import { guardSockets } from './sockets.ts';

/** @param isProgram - whether the thread runs user code by now, or was started by it */
export function guardThread(folder: string, { hosts }: GuardContract, isProgram: () => boolean): void {
  const file = join(folder, refusalsFileName);
  const log = openLog<Refusal>((line) => appendFileSync(file, line));
  guardNetwork(hosts, (host, port) => log({ kind: 'host', host, port, isOfTool: !isProgram() }));
}

/**
 * Call this before the program starts, in each process and worker.
 * @param allowedHosts - names or addresses. A name allows the addresses that it resolves to.
 * @param onRefused - is called for each attempt. The port is null if the lookup of a name was refused.
 * @public test/programs/guard/attempts.mjs calls it without a tracer.
 */
export function guardNetwork(allowedHosts: readonly string[], onRefused: (host: string, port: number | null) => void): void {
  const reach = new Reach(allowedHosts);
  guardLookups(reach, onRefused);
  guardSockets(reach, onRefused);
}
