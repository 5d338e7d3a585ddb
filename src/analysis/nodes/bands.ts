// Measures the bands of a diagram: how long each of their values was held, and by how many nodes.
//
// A band is a state that the source spells, or else the first field of a recorded state. A node gives a value up when it takes another
// one. A node that goes down or ends gives nothing up.

import { entryOf } from '../../model/entryOf.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { changesState, type Status, statusAfter } from './cuts.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';
import { shownState, sourceOfSpelled } from './parseState.ts';

export type BandValue = NodeState[string];

export interface ValueUse {
  /** How long exactly one node had the value, and how long several had it. */
  aloneNs: number;
  sharedNs: number;
  mostHolders: number;
  /** How often a node took the value and gave it up again, and how often a node kept it. */
  timesGivenUp: number;
  timesKept: number;
  /** The other fields that a node changed while it kept the value. */
  readonly changedMeanwhile: Set<string>;
}

export interface Band {
  readonly field: string;
  readonly uses: ReadonlyMap<BandValue, ValueUse>;
  /** One for each node that has the field. A node that has crashed has no last value. */
  readonly firstValues: readonly BandValue[];
  readonly lastValues: readonly BandValue[];
}

interface Holding {
  readonly value: BandValue;
  state: NodeState;
  /** The other fields that the latest state changed. The change may be the first step of giving the value up. */
  justChanged: readonly string[];
}

/** Instances of different classes can each have a band of their own. */
const maxBands = 4;

/** O(points × values). */
export function measureBands(graph: NodeGraph): readonly Band[] {
  const fields = graph.states.flatMap((state) => Object.keys(state).slice(0, sourceOfSpelled(state) === undefined ? 1 : undefined));
  return [...new Set(fields)].slice(0, maxBands).map((field) => measureBand(graph, field));
}

function measureBand(graph: NodeGraph, field: string): Band {
  const { count, node, kind, timeNs } = graph.points;
  const tally = new BandTally(field);
  const statuses = graph.nodes.map((): Status => null);
  for (let point = 0; point < count; point++) {
    if (!changesState(graph, point)) continue;
    const own = node[point];
    const status = statusAfter(graph, point, statuses[own]);
    statuses[own] = status;
    tally.advanceTo(timeNs[point]);
    if (status !== null && status !== 'down' && Object.hasOwn(status, field)) tally.set(own, shownState(status));
    else tally.remove(own, kind[point] === pointCode.end);
  }
  tally.advanceTo(timeNs[count - 1]);
  return tally.finish();
}

class BandTally {
  readonly #field: string;
  readonly #uses = new Map<BandValue, ValueUse>();
  /** These three are by node. */
  readonly #holdings = new Map<number, Holding>();
  readonly #firstValues = new Map<number, BandValue>();
  readonly #lastValues = new Map<number, BandValue>();
  /** By each value that some node has now. */
  readonly #holderCounts = new Map<BandValue, number>();
  #nowNs = 0;

  constructor(field: string) {
    this.#field = field;
  }

  advanceTo(timeNs: number): void {
    const passedNs = Math.max(0, timeNs - this.#nowNs);
    this.#nowNs += passedNs;
    for (const [value, holders] of this.#holderCounts) this.#useOf(value)[holders === 1 ? 'aloneNs' : 'sharedNs'] += passedNs;
  }

  set(node: number, state: NodeState): void {
    const value = state[this.#field];
    const holding = this.#holdings.get(node);
    if (holding?.value === value) return this.#keep(holding, state);

    this.#release(node, 'timesGivenUp');
    this.#holdings.set(node, { value, state, justChanged: [] });
    if (!this.#firstValues.has(node)) this.#firstValues.set(node, value);
    this.#lastValues.set(node, value);

    const holders = (this.#holderCounts.get(value) ?? 0) + 1;
    const use = this.#useOf(value);
    this.#holderCounts.set(value, holders);
    use.mostHolders = Math.max(use.mostHolders, holders);
  }

  remove(node: number, isOrderly: boolean): void {
    this.#release(node, 'timesKept');
    if (!isOrderly) this.#lastValues.delete(node);
  }

  finish(): Band {
    for (const node of [...this.#holdings.keys()]) this.#release(node, 'timesKept');
    return {
      field: this.#field,
      uses: this.#uses,
      firstValues: [...this.#firstValues.values()],
      lastValues: [...this.#lastValues.values()],
    };
  }

  #keep(holding: Holding, state: NodeState): void {
    for (const name of holding.justChanged) this.#useOf(holding.value).changedMeanwhile.add(name);
    holding.justChanged = Object.keys(state).filter((name) => state[name] !== holding.state[name]);
    holding.state = state;
  }

  #release(node: number, counter: 'timesGivenUp' | 'timesKept'): void {
    const holding = this.#holdings.get(node);
    if (holding === undefined) return;
    const { value } = holding;
    if (counter === 'timesKept') this.#keep(holding, holding.state);
    this.#useOf(value)[counter]++;
    this.#holdings.delete(node);

    const holders = this.#holderCounts.get(value)! - 1;
    if (holders === 0) this.#holderCounts.delete(value);
    else this.#holderCounts.set(value, holders);
  }

  #useOf(value: BandValue): ValueUse {
    const create = (): ValueUse => ({
      aloneNs: 0,
      sharedNs: 0,
      mostHolders: 0,
      timesGivenUp: 0,
      timesKept: 0,
      changedMeanwhile: new Set(),
    });
    return entryOf(this.#uses, value, create);
  }
}
