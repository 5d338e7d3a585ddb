// The contract between a traced process, the process that reads its heap snapshot, and a command that asks for one.

import type { holderKinds } from '../kinds/thingKinds.ts';

/** What can still settle a promise. All texts are names from the program's source, and empty if unknown. */
export interface Holder {
  readonly holder: (typeof holderKinds)[number];
  /** The variable from which the way to the promise starts. Without one, it starts at an object of the class. */
  readonly variable: string;
  readonly className: string;
  /** The way on from there, such as `pool.waiters`. It ends at a collection. For a listener, it leads to the emitter, which `[…]` shows to be a member. */
  readonly fields: string;
  readonly event: string;
  readonly packageName: string;
  /** The declaration of the variable; null unless it is the only one of that name in its file. */
  readonly declared: { readonly file: string; readonly line: number } | null;
}

/** The reader writes it as JSON, or `null` if it has failed. */
export interface HolderReport {
  /** By ascending id of the promise. */
  readonly promises: readonly { readonly id: number; readonly holders: readonly Holder[] }[];
  /** One for each continuation that is in memory, with the site at which it was handed over. */
  readonly callbacks?: readonly (Holder & { readonly passedAt: number })[];
  /** Whether further pending promises, with higher ids, are missing. */
  readonly isCut: boolean;
}

/** A larger heap gets a snapshot only on request. One of this size takes up to two seconds. */
export const maxAutomaticHeapBytes = 32e6;
export const maxHeapBytes = 1e9;
/** For a heap of small objects, a snapshot needs about ten times its size in the program, and four times in its reader. */
export const snapshotMemoryRatio = 15;

/** Node.js ignores it by default, so it harms no other process. */
export const snapshotSignal = 'SIGURG';

/** A file in the folder of the run. The process adds {@link takenSuffix} to its name when it starts, and deletes it when it is done. */
export function snapshotRequestName(pid: number): string {
  return `${pid}.snapshot`;
}

export const takenSuffix = '.taken';
/** After a pid, it names a file in the folder of the run. That exists while the process takes a snapshot because a signal stops it. */
export const stoppingSuffix = '.stopping';
/** Such a snapshot is then given up. It is less than the ten seconds after which `docker stop` sends SIGKILL. */
export const maxStopDelayMs = 8000;
/** Of the file to which the reader writes. It is the reader's only argument. */
export const reportSuffix = '.holders';
