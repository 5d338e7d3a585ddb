// Finds the processes that were started through one that has no records, such as the shell of an npm script.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Spawn } from '../thread/threadReplay.ts';
import type { KnownThread } from './processes.ts';

interface Shell {
  readonly thread: number;
  readonly spawn: Spawn;
  /** The children that have recorded their exit, in order of time. */
  readonly exited: number[];
}

export class ShellChildren {
  readonly #threads: readonly KnownThread[];
  /** In order of time. */
  readonly #byPid: ReadonlyMap<number, readonly Shell[]>;
  /** By main thread. */
  readonly shellOf: Map<number, Shell> = new Map();

  /** `orphans`: the main threads without a known parent. O((spawns + orphans) × log spawns). */
  constructor(threads: readonly KnownThread[], orphans: readonly number[]) {
    this.#threads = threads;
    const shells = threads
      .flatMap(({ replay }, thread) => replay.spawns.map((spawn): Shell => ({ thread, spawn, exited: [] })))
      .filter(({ spawn }) => spawn.kind === 'process' && spawn.id > 0)
      .sort((a, b) => a.spawn.timeNs - b.spawn.timeNs);
    this.#byPid = Map.groupBy(shells, ({ spawn }) => spawn.id);
    for (const child of orphans.toSorted((a, b) => this.#endOf(a) - this.#endOf(b))) {
      const { header, replay } = threads[child];
      const shell = this.#find(header.parentPid, header.startNs);
      if (shell === undefined || shell.thread >= child) continue;
      this.shellOf.set(child, shell);
      if (replay.ended !== null) shell.exited.push(child);
    }
  }

  /** The child that exited last before its shell did; −1 if there is none. The others may have outlived the shell. */
  lastExited(pid: number, untilNs: number): number {
    const exited = this.#find(pid, untilNs)?.exited ?? [];
    return exited[countBefore(exited.length, (at) => this.#endOf(exited[at]) <= untilNs) - 1] ?? -1;
  }

  #find(pid: number, untilNs: number): Shell | undefined {
    const shells = this.#byPid.get(pid) ?? [];
    return shells[countBefore(shells.length, (at) => shells[at].spawn.timeNs <= untilNs) - 1];
  }

  #endOf(thread: number): number {
    return this.#threads[thread].replay.state.nowNs;
  }
}
