// Keeps the states of the nodes of a simulated run, and decides whether it has failed.

import { entryOf } from '../../model/entryOf.ts';
import type { FailureKind } from '../../model/kinds/faultKinds.ts';
import type { Deed, Place } from '../../model/schedule/lockstep.ts';
import { NotSimulatedError } from '../../model/schedule/machine.ts';
import type { StuckFinding } from '../../model/schedule/schedule.ts';
import { addFieldsRead } from '../../model/trace/fieldsRead.ts';
import { watchMissedNames } from '../../model/trace/missedNames.ts';
import type { Invariant, NodeState } from '../../model/trace/nodes.ts';
import { UnknownReads } from '../../model/trace/unknownStates.ts';
import type { FailedTest } from '../failedTest.ts';
import { ChangeCauses, type StateStep } from './changeCauses.ts';
import type { Expectation } from './expectations.ts';
import type { SimulatedNode, Stage } from './stage.ts';

export interface ClusterFailure {
  readonly kind: FailureKind;
  /** The name of the invariant, the error, or the exit code. For a hang: `blocked` if a thread has not ended its callback. */
  readonly detail: string;
  readonly node: SimulatedNode | null;
  readonly atMs: number;
  readonly place: Place;
  /** Of an invariant: the states that violate it, and whether it only had to hold in the end. */
  readonly states?: readonly NamedState[];
  readonly isFinal?: boolean;
  readonly steps?: readonly StateStep[];
  /** Of an exit: the first failed test in the output of the command. */
  readonly test?: FailedTest;
  /** Set for a hang in which the program has ended, and has left these calls stuck. */
  readonly neverSettled?: StuckFinding;
}

export interface NamedState {
  readonly owner: SimulatedNode;
  /** Empty for the node of the thread. */
  readonly name: string;
  readonly fields: NodeState;
  /** By field: the constant that its number stands for. */
  readonly names?: NodeState | undefined;
}

export type CheckedInvariant = Invariant & Partial<Pick<Expectation, 'isFinal' | 'concernsEnded' | 'values'>>;

const maxValues = 100;

export class Judge {
  failure: ClusterFailure | null = null;
  /** Whether the invariants of the end have been checked. */
  isEndJudged = false;
  /** By field of any state: its first values and those that an invariant looks for, as texts. `?` is an unknown one. */
  readonly values: Map<string, Set<string>> = new Map();
  /** The fields that the invariants have asked for. */
  readonly fieldsRead: Set<string> = new Set();
  /** The names of the invariants that are false if the last states of ended nodes count too. */
  readonly violatedWithEnded: Set<string> = new Set();
  /** By the name of an invariant: the fields of which it has read an unknown value. */
  readonly unknownReads: Map<string, Set<string>> = new Map();
  /** By each name that an invariant has looked up while no node with that name had a state: that invariant. */
  readonly missedNames: Map<string, string> = new Map();
  /** The names under which the invariants have got states. */
  readonly stateNames: Set<string> = new Set();
  readonly causes: ChangeCauses = new ChangeCauses();
  readonly #stage: Stage;
  readonly #nameOf: (node: SimulatedNode) => string;
  readonly #invariants: readonly CheckedInvariant[];
  readonly #wanted: ReadonlySet<string>;
  readonly #failOn: readonly FailureKind[];
  /** By the id of a node, with the name that it acts for, if any. A node that has ended in order counts only in the end. */
  readonly #states = new Map<string, NamedState & { hasEnded?: true }>();
  /** As `#states`, but a node keeps its state however it ends. */
  readonly #lastStates = new Map<string, NamedState>();
  #lastChange: Pick<ClusterFailure, 'node' | 'place'> | undefined;

  constructor(
    stage: Stage,
    invariants: readonly CheckedInvariant[],
    failOn: readonly FailureKind[],
    nameOf = ({ name }: SimulatedNode): string => name,
  ) {
    this.#stage = stage;
    this.#nameOf = nameOf;
    this.#invariants = failOn.includes('invariant') ? invariants : [];
    this.#failOn = failOn;
    this.#wanted = new Set(['?', ...invariants.flatMap(({ values = [] }) => values.map(([, value]) => value))]);
  }

  get hasFinalInvariants(): boolean {
    return this.#invariants.some(({ isFinal }) => isFinal);
  }

  stateOf({ id, name }: SimulatedNode): NodeState | null {
    return (this.#states.get(id) ?? this.#states.get(`${id} ${name}`))?.fields ?? null;
  }

  fail(kind: FailureKind, detail: string, node: SimulatedNode | null, more: Partial<ClusterFailure> = {}): void {
    if (this.#failOn.includes(kind)) this.failure ??= { kind, detail, node, atMs: this.#stage.nowMs, place: null, ...more };
  }

  setState(owner: SimulatedNode, { node, fields: changes, names, place }: Extract<Deed, { kind: 'state' }>): void {
    const name = node === owner.declaredName ? '' : node;
    const id = name === '' ? owner.id : this.#stage.nodes.find((each) => each.declaredName === name)?.id;
    const key = id ?? `${owner.id} ${name}`;
    if (id === undefined && changes !== null) owner.actsFor.add(name);
    // Any thread can say that a node is down, or continue one whose thread has ended.
    if (id === undefined && !this.#states.has(key))
      for (const [other, state] of this.#states)
        if (state.name === name && (changes === null || state.hasEnded)) this.#states.delete(other);
    const known = this.#states.get(key);
    const before = known?.fields;
    if (changes !== null && before !== undefined && Object.keys(changes).every((field) => changes[field] === before[field])) return;
    this.#lastChange = { node: owner, place };
    if (changes === null) return void this.#states.delete(key);
    const fields = Object.freeze({ ...before, ...changes });
    for (const states of [this.#states, this.#lastStates]) states.set(key, { owner, name, fields, names });
    const subject = this.#stage.nodes.find((each) => each.id === id) ?? owner;
    for (const [field, value] of Object.entries(changes)) {
      for (const each of [subject, subject.host]) each.stateFields.add(field);
      const known = entryOf(this.values, field, () => new Set<string>());
      if (known.size < maxValues || this.#wanted.has(String(value))) known.add(String(value));
      if (names?.[field] !== undefined && this.#wanted.has(String(names[field]))) known.add(String(names[field]));
    }
    // The state of a node that only annotations name would be taken for that of its thread.
    if (id !== undefined || owner.actsFor.size === 1)
      this.causes.onChange(subject, known && { ...before, ...known.names }, { ...fields, ...names }, place, this.#stage.nowMs);
    const [first, value] = Object.entries(fields)[0] ?? [];
    if (first === undefined || before?.[first] === value) return;
    this.#stage.note(`${id ?? `name ${name}`} changes its ${first}`);
    const change = { text: `${first} = ${names?.[first] ?? value}`, place };
    this.#stage.onOccurrence({ events: [`state ${first}=${value}`], sender: owner, receiver: owner, change });
  }

  onEnd(owner: SimulatedNode, isOrderly: boolean): void {
    // A node can change its state and end in the same turn.
    if (isOrderly && this.#lastChange?.node?.host === owner) this.checkChanges();
    for (const [key, state] of this.#states) {
      if (state.owner.host !== owner) continue;
      this.#lastChange = { node: owner, place: null };
      if (isOrderly) state.hasEnded = true;
      else this.#states.delete(key);
    }
  }

  /** To be called when all threads wait. */
  checkChanges(): void {
    const change = this.#lastChange;
    this.#lastChange = undefined;
    if (change === undefined) return;
    const violated = this.#findViolated(false);
    if (violated)
      this.fail('invariant', violated.name, change.node, {
        place: change.place,
        states: violated.states,
        steps: this.causes.stepsBefore(change.node),
      });
    for (const invariant of this.#invariants)
      if (invariant.concernsEnded && !this.#holds(invariant, [...this.#lastStates.values()])) this.violatedWithEnded.add(invariant.name);
  }

  get holdsInTheEnd(): boolean {
    return this.#findViolated(true) === undefined;
  }

  checkEnd(): void {
    this.isEndJudged = true;
    const violated = this.#findViolated(true);
    if (violated) this.fail('invariant', violated.name, null, { states: violated.states, isFinal: true });
  }

  #findViolated(isEnd: boolean): { readonly name: string; readonly states: readonly NamedState[] } | undefined {
    if (this.#invariants.length === 0) return undefined;
    const states = [...this.#states.values()].filter(({ hasEnded }) => isEnd || !hasEnded);
    const { nodes } = this.#byName(states);
    const violated = this.#invariants.find((invariant) => (invariant.isFinal ?? false) === isEnd && !this.#holds(invariant, states));
    if (!isEnd && violated === undefined) for (const invariant of this.#invariants) addFieldsRead(this.fieldsRead, invariant, nodes);
    return violated && { name: violated.name, states };
  }

  #holds(invariant: CheckedInvariant, states: readonly NamedState[]): boolean {
    const { name } = invariant;
    const reads = new UnknownReads();
    const watched = withExpectedNames(states, invariant).map((state) => ({ ...state, fields: reads.watch(state.fields) }));
    const { nodes, shared } = this.#byName(watched);
    const noting = watchMissedNames(invariant, (missed) => {
      if (shared.has(missed)) throw new Error(`several nodes have the name ${missed}`);
      this.missedNames.set(missed, name);
    });
    const answer = holds({ name, holds: (all) => reads.ask(noting.holds, all) }, nodes);
    for (const field of reads.fields) entryOf(this.unknownReads, name, () => new Set<string>()).add(field);
    return answer;
  }

  /** Nodes that share a name get their ids after it, as in `index (start0)`. The shared name then means none of them. */
  #byName(states: readonly NamedState[]): { readonly nodes: Readonly<Record<string, NodeState>>; readonly shared: ReadonlySet<string> } {
    const nodes = new Map<string, NodeState>();
    const shared = new Set<string>();
    for (const [name, all] of Map.groupBy(states, (state) => this.#nameOfState(state))) {
      if (all.length > 1) shared.add(name);
      for (const { owner, fields } of all) {
        let key = name;
        while (shared.has(key) || nodes.has(key)) key += ` (${owner.id})`;
        nodes.set(key, fields);
        this.stateNames.add(key);
      }
    }
    return { nodes: Object.fromEntries(nodes), shared };
  }

  #nameOfState({ owner, name }: NamedState): string {
    const node = name === '' ? owner : owner.inner.get(name);
    return node === undefined ? name : this.#nameOf(node);
  }
}

/** `--expect` can spell a value of an enum by its name. A function of `--invariants` gets the number. */
function withExpectedNames(states: readonly NamedState[], { values = [] }: CheckedInvariant): readonly NamedState[] {
  return states.map((state) => {
    const named = values.filter(([field, value]) => state.names?.[field] === value);
    return named.length === 0 ? state : { ...state, fields: { ...state.fields, ...Object.fromEntries(named) } };
  });
}

function holds({ name, holds: predicate }: Invariant, nodes: Readonly<Record<string, NodeState>>): boolean {
  let answer: unknown;
  try {
    answer = predicate(nodes);
  } catch (error) {
    answer = error;
  }
  if (typeof answer === 'boolean') return answer;
  const why = answer instanceof Error ? String(answer).split('\n')[0] : `expected true or false, found ${typeof answer}`;
  throw new NotSimulatedError(
    `the invariant ${name} could not be checked: ${why}; nodes: ${Object.keys(nodes).slice(0, 10).join(', ') || '–'}`,
  );
}
