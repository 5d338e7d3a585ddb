// Collects what the runs of a command have done beyond the reach of their copy or their simulation.

import { join } from 'node:path';
import { entryOf } from '../../model/entryOf.ts';
import { describeLimit, type Limit, type LimitKind, limitsFileName } from '../../model/schedule/limits.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import { readSharedLog } from './runLogs.ts';

export class SeenLimits {
  readonly #names = new Map<LimitKind, Set<string>>();

  /** Absolute paths without links, sorted. */
  get realFiles(): readonly string[] {
    return [...(this.#names.get('realFile') ?? [])].sort();
  }

  get doubts(): readonly TranslatableText[] {
    return [...this.#names].map(([kind, names]) => describeLimit(kind, [...names].sort()));
  }

  get all(): readonly Limit[] {
    return [...this.#names].flatMap(([kind, names]) => Array.from(names, (name): Limit => [kind, name]));
  }

  has(kind: LimitKind): boolean {
    return this.#names.has(kind);
  }

  add(limits: readonly Limit[]): void {
    for (const [kind, name] of limits) entryOf(this.#names, kind, () => new Set<string>()).add(name);
  }
}

/** Returns what the threads of a run have logged in this folder so far. */
export function readLimits(folder: string): readonly Limit[] {
  return readSharedLog(join(folder, limitsFileName));
}
