// Records the instances of a thread, their departures, and the messages that reach them.

import type { FieldsOf } from '../../../model/facts/observations.ts';
import type { FunctionFacts } from '../../../model/source/instanceProbes.ts';
import type { DeliveryWay } from '../../../model/trace/nodes.ts';
import { createObject } from '../../base/intrinsics.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { CallNames } from './callNames.ts';
import { isBytes, isData, isList, someField } from './contents.ts';
import { type Departure, type Instance, outside, unknownDeparture, unknownNode } from './instance.ts';
import type { InstanceNames } from './instanceNames.ts';
import type { Owners } from './owners.ts';
import { historyOf, openHistory, somePart } from './sendHistory.ts';

/** So many objects within a message are known to its receiver afterwards. */
const maxContents = 200;
const maxDepth = 3;

export interface Delivery {
  readonly departure: Departure;
  readonly to: Instance;
  readonly way: DeliveryWay;
  readonly name: string;
  readonly isReply: boolean;
  /** Where it arrives. */
  readonly site: number;
  readonly facts: FunctionFacts;
  readonly values: readonly unknown[];
  /** Whether the harness may have passed the values. */
  readonly isShared?: boolean;
}

export class Deliveries {
  /** Counts the callbacks of the thread. */
  callback = 0;
  /** A simulation learns of each instance, and records each delivery itself, because it may hold it. */
  simulation: { onInstance(name: string): void; record(delivery: Delivery, fields: FieldsOf<'delivery'>): void } | undefined;
  /** Both are for `--node-state`. A node is active when its code is entered or resumed, and before it passes something on. */
  onActive: ((node: Instance) => void) | undefined;
  onNamed: ((node: Instance, site: number) => void) | undefined;
  readonly #recorder: Recorder;
  readonly #owners: Owners;
  readonly #nodeNames: InstanceNames;
  readonly #callNames: CallNames;
  readonly #seenNames: Record<string, true> = createObject(null);
  #departures = 0;
  #room = 0;
  /** The name of all messages so far; null if they have several. */
  #soleName: string | null | undefined;

  constructor(recorder: Recorder, owners: Owners, nodeNames: InstanceNames, callNames: CallNames) {
    this.#recorder = recorder;
    this.#owners = owners;
    this.#nodeNames = nodeNames;
    this.#callNames = callNames;
  }

  /** Records the instance if this is its first use. The name is empty for `outside` and `unknownNode`. */
  nameOf(node: Instance, site = 0): string {
    if (node.name !== '' || node === outside || node === unknownNode) return node.name;
    node.name = this.#nodeNames.choose(node);
    this.#recorder.observe('instance', site, { node: this.#idOf(node), creator: this.#idOf(node.creator ?? outside) });
    this.simulation?.onInstance(node.name);
    this.#nodeNames.onRecorded?.(node);
    this.onNamed?.(node, site);
    return node.name;
  }

  depart(from: Instance, site: number): Departure {
    if (from === unknownNode) return unknownDeparture;
    this.onActive?.(from);
    const previous = from.departure?.callback === this.callback ? from.departure : undefined;
    for (let known = previous; known !== undefined; known = known.previous) if (known.site === site) return known;
    const id = ++this.#departures;
    this.#recorder.observe('departure', site, { departure: id });
    from.departure = { from, id, site, callback: this.callback, timeNs: this.#recorder.clock.time, previous };
    return from.departure;
  }

  record(delivery: Delivery): void {
    const { departure, to, way, name, isReply, site, facts, values } = delivery;
    to.advance();
    departure.from.advance();
    // What a node sends to itself is no news to it, and no fault of a network can hit it.
    const isToItself = departure.from === to;
    if (!isToItself) this.noteReceipt(to, values, delivery.isShared);
    if (to === unknownNode) return;
    // The objects that a harness passes are settings and plans, and their fields are not what happens.
    const shown = way === 'driven' ? values.map((value) => (isData(value) ? undefined : value)) : values;
    const json = this.#callNames.valuesOf(facts, shown, !this.#seenNames[name]);
    this.#seenNames[name] ??= true;
    const from = this.#idOf(departure.from);
    const node = this.#idOf(to);
    // The faults of a simulation refer to a message by the name that it has here.
    const shownName = this.simulation === undefined && way !== 'driven' && departure.from !== outside ? this.#refineName(delivery) : name;
    const fields = { node, from, departure: departure.id, name: this.#recorder.intern(shownName), way, isReply, values: json };
    if (this.simulation === undefined || isToItself) this.#recorder.observe('delivery', site, fields);
    else this.simulation.record(delivery, fields);
    this.#recorder.requestFlush();
  }

  /** The messages of Node.js and the output from this time on are those of this node. */
  noteActing(node: Instance, timeNs: number = this.#recorder.now()): void {
    node.advance();
    this.#recorder.observe('nodeActs', 0, { node: this.nameOf(node), sinceNs: Math.floor(timeNs) }, true);
  }

  /** The parts of what a node has got are no further messages to it. */
  noteReceipt(node: Instance, values: readonly unknown[], isShared = false): void {
    this.#room = maxContents;
    for (let at = 0; at < values.length; at++) this.#noteContent(node, values[at], 0, isShared);
  }

  /** Records a text that can replace a name that all messages share, and returns the name to record. */
  #refineName({ departure, to, name, way, facts, values }: Delivery): string {
    if (departure.from !== to) this.#soleName = this.#soleName === undefined || this.#soleName === name ? name : null;
    const isUnnamed = name === facts.name || name === 'message' || (way === 'taken' && isBytes(values[0]));
    const branch = isUnnamed || this.#soleName !== null ? this.#callNames.ofBranch(facts, values) : '';
    if (isUnnamed && branch !== '') return branch;
    const text = this.#soleName !== null && isUnnamed ? this.#callNames.textOf(values) : branch === name ? '' : branch;
    if (text !== '') this.#recorder.observe('deliveryText', 0, { text: this.#recorder.intern(text) });
    return name;
  }

  #noteContent(node: Instance, value: unknown, depth: number, isShared: boolean): boolean {
    const owners = this.#owners;
    if (!isData(value) || owners.instanceOf(value)) return false;
    const notePart = (part: unknown): boolean => this.#noteContent(node, part, depth + 1, isShared);
    // A new list within a message only holds its entries.
    if (depth > 0 && depth < maxDepth && isList(value) && !historyOf(value)) return someField(value, notePart);
    if (depth < 2) owners.share(value, node);
    const history = openHistory(value);
    history.noteReceipt(node, this.#departures);
    history.isShared ||= isShared;
    history.isPayload ||= depth > 1;
    return --this.#room <= 0 || (depth < maxDepth && somePart(value, notePart));
  }

  #idOf(node: Instance): number {
    if (node.nameId === 0 && this.nameOf(node) !== '') node.nameId = this.#recorder.intern(node.name);
    return node.nameId;
  }
}
