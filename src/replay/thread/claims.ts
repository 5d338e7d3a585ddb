// Replays which tasks of one thread work for which request or test.

import type { ClaimKind } from '../../model/kinds/claimKinds.ts';
import type { Claim } from '../../model/trace/attribution.ts';

export class Claims {
  readonly #kinds: ClaimKind[] = [];
  readonly #tasks: number[] = [];
  /** Under load, the activity with such an id starts to have records only when it turns out to be slow, or never. */
  readonly #ids: number[] = [];

  get size(): number {
    return this.#ids.length;
  }

  add(kind: ClaimKind, task: number, id: number): void {
    if (task < 0) return;
    this.#kinds.push(kind);
    this.#tasks.push(task);
    this.#ids.push(id);
  }

  /** `spans`: by the ids of their activities. O(claims). */
  assemble(spans: ReadonlyMap<number, number>): readonly Claim[] {
    return this.#ids.flatMap((id, at) => {
      const claim = { kind: this.#kinds[at], task: this.#tasks[at], span: spans.get(id) ?? -1 };
      return claim.span < 0 && claim.kind === 'start' ? [] : [claim];
    });
  }
}
