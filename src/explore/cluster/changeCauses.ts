// Remembers the changes of state of each node, and the messages that have caused them, as the vote before `role = leader`.

import type { Place } from '../../model/schedule/lockstep.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import type { Message, Occurrence, SimulatedNode } from './stage.ts';

/** All that one turn has changed in the state of a node. */
export interface StateStep {
  readonly node: SimulatedNode;
  readonly atMs: number;
  /** Its position among the steps of all nodes. */
  readonly order: number;
  /** Undefined for the first state. */
  readonly before: NodeState | undefined;
  after: NodeState;
  place: Place;
  /** The message that the node has received in that turn, and the last step of its sender before it. */
  cause?: { readonly receipt: Occurrence; readonly senderStep: StateStep | undefined };
}

interface History {
  last: StateStep;
  beforeLast: StateStep | undefined;
  /** The last step that has changed the first field, after the step before it. */
  decisive: readonly (StateStep | undefined)[];
}

const firstValueOf = (state: NodeState | undefined): unknown => Object.values(state ?? {})[0];

export class ChangeCauses {
  readonly #histories = new Map<SimulatedNode, History>();
  /** A receipt is noted after its turn, and so after the change. */
  readonly #changedInTurn = new Set<SimulatedNode>();
  readonly #senderSteps = new WeakMap<Message, StateStep | undefined>();
  #count = 0;

  startTurn(): void {
    this.#changedInTurn.clear();
  }

  /** `before`: undefined if the node had no state, as after a restart. */
  onChange(node: SimulatedNode, before: NodeState | undefined, after: NodeState, place: Place, atMs: number): void {
    const known = before === undefined ? undefined : this.#histories.get(node);
    const isSameStep = known !== undefined && this.#changedInTurn.has(node);
    const step = isSameStep ? known.last : { node, atMs, order: this.#count++, before, after, place };
    const beforeLast = isSameStep ? known.beforeLast : known?.last;
    const isDecisive = firstValueOf(before) !== firstValueOf(after);
    step.after = after;
    if (isDecisive) step.place = place;
    this.#histories.set(node, { last: step, beforeLast, decisive: isDecisive ? [beforeLast, step] : (known?.decisive ?? []) });
    this.#changedInTurn.add(node);
  }

  onOccurrence(occurrence: Occurrence): void {
    const { sender, receiver, message, isReceipt } = occurrence;
    if (message === undefined) return;
    if (!isReceipt) return void this.#senderSteps.set(message, this.#histories.get(sender)?.last);
    if (!this.#changedInTurn.has(receiver)) return;
    this.#histories.get(receiver)!.last.cause = { receipt: occurrence, senderStep: this.#senderSteps.get(message) };
  }

  /** In order of time: how this node, and those that have the same first value, got their states. First states are left out. */
  stepsBefore(node: SimulatedNode | null): readonly StateStep[] {
    const own = node === null ? undefined : this.#histories.get(node);
    if (own === undefined) return [];
    const isRival = ({ last }: History): boolean => last.node.status === 'up' && firstValueOf(last.after) === firstValueOf(own.last.after);
    const steps = new Set([own.last, ...[...this.#histories.values()].filter(isRival).flatMap(({ decisive }) => decisive)]);
    return [...steps].filter((step): step is StateStep => step?.before !== undefined).sort((a, b) => a.order - b.order);
  }
}
