// Remembers which message each node had just received when its first field last changed, as the vote before `role = leader`.

import type { Occurrence, SimulatedNode } from './stage.ts';

export interface ChangeCause {
  readonly change: string;
  readonly receipt: Occurrence;
}

export class ChangeCauses {
  readonly #lastByNode = new Map<SimulatedNode, { readonly change: string; receipt?: Occurrence }>();
  /** A receipt is noted after its turn, and so after the change. */
  readonly #changedInTurn = new Set<SimulatedNode>();

  startTurn(): void {
    this.#changedInTurn.clear();
  }

  onOccurrence(occurrence: Occurrence): void {
    const { receiver, change, isReceipt } = occurrence;
    if (isReceipt && this.#changedInTurn.has(receiver)) this.#lastByNode.get(receiver)!.receipt = occurrence;
    if (change === undefined) return;
    this.#lastByNode.set(receiver, { change: change.text });
    this.#changedInTurn.add(receiver);
  }

  /** Those of all nodes whose last change is the one that this node has just made. Empty unless there are several. */
  ofRivals(node: SimulatedNode | null): readonly ChangeCause[] {
    const own = node !== null && this.#changedInTurn.has(node) ? this.#lastByNode.get(node)!.change : undefined;
    const causes = [...this.#lastByNode].flatMap(([{ status }, { change, receipt }]) =>
      status === 'up' && change === own && receipt ? { change, receipt } : [],
    );
    return causes.length > 1 ? causes : [];
  }
}
