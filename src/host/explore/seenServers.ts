// Collects the outside servers of all runs of a command.

import { join } from 'node:path';
import { findOutsideServers, mergeServers, type OutsideServer, serversFileName } from '../../model/schedule/servers.ts';
import { readSharedLog } from './runLogs.ts';

export class SeenServers {
  readonly #recordsNames: boolean;
  #all: readonly OutsideServer[] = [];

  constructor(recordsNames = true) {
    this.#recordsNames = recordsNames;
  }

  get all(): readonly OutsideServer[] {
    return this.#all;
  }

  /** @param logs - the folder of a run that has ended */
  addRun(logs: string): void {
    const found = readOutsideServers(logs);
    const added = this.#recordsNames ? found : found.map((server) => ({ ...server, commands: [] }));
    this.#all = mergeServers([...this.#all, ...added]);
  }
}

/** @param logs - the folder of a run */
export function readOutsideServers(logs: string): readonly OutsideServer[] {
  return findOutsideServers(readSharedLog(join(logs, serversFileName)));
}
