// Collects the outside servers of all runs of a command, and holds further runs back until the user has agreed to them.

import { join } from 'node:path';
import { findOutsideServers, greatestHarm, mergeServers, type OutsideServer, serversFileName } from '../../model/schedule/servers.ts';
import { readSharedLog } from './runLogs.ts';
import type { CommandRequest } from './slots.ts';

export interface ServerListener {
  /**
   * Is called when the first run with an outside server has ended, and again if a run does more harm than those before it, as by a first
   * write. No run starts until it has resolved.
   */
  readonly onServers?: ((servers: readonly OutsideServer[]) => Promise<void>) | undefined;
}

type Options = ServerListener & Pick<CommandRequest, 'recordsNames'>;

export class SeenServers {
  readonly #options: Options;
  #all: readonly OutsideServer[] = [];
  #told: Promise<void> = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
  }

  get all(): readonly OutsideServer[] {
    return this.#all;
  }

  /** Resolves when the listener has dealt with all that is known. */
  get told(): Promise<void> {
    return this.#told;
  }

  /** @param logs - the folder of a run that has ended */
  addRun(logs: string): void {
    const { onServers, recordsNames = true } = this.#options;
    const found = findOutsideServers(readSharedLog(join(logs, serversFileName)));
    const isWorse = greatestHarm(found) > greatestHarm(this.#all);
    const added = recordsNames ? found : found.map((server) => ({ ...server, commands: [] }));
    this.#all = mergeServers([...this.#all, ...added]);
    if (isWorse) this.#told = this.#told.then(() => onServers?.(this.#all));
  }
}
