// Collects the nodes, points and messages of a graph in any order, and sorts them so that each cause comes before its effects.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Delivery, NodeState } from '../../model/trace/nodes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import {
  type Aside,
  fateCode,
  type GraphNode,
  type MessageName,
  type NodeGraph,
  type NodeMessages,
  type Points,
  pointCode,
} from './nodeGraph.ts';

const columns = <Name extends string>(...names: readonly Name[]): Record<Name, IntegerColumn> =>
  Object.fromEntries(names.map((name) => [name, new IntegerColumn()])) as Record<Name, IntegerColumn>;

/** Further names share one. */
const maxNames = 200;
const maxBroadcastSize = 1000;

export class GraphDraft {
  readonly nodes: GraphNode[] = [];
  readonly texts: (string | TranslatableText)[] = [];
  readonly states: NodeState[] = [];
  readonly deliveries: Map<number, Delivery> = new Map();
  readonly partitions: number[][][] = [];
  readonly points: Record<'node' | 'kind' | 'event' | 'cause' | 'detail', IntegerColumn> = columns(
    'node',
    'kind',
    'event',
    'cause',
    'detail',
  );
  readonly messages: Record<Exclude<keyof NodeMessages, 'count'>, IntegerColumn> = columns(
    'send',
    'receive',
    'from',
    'to',
    'name',
    'fate',
    'row',
    'values',
  );
  readonly #timeNs: number[] = [];
  readonly #ownNs = new Map<number, Nanoseconds>();
  readonly #names: MessageName[] = [{ text: '', isReply: false }];
  readonly #nameIndexes = new Map([['', 0]]);
  readonly #asides = new Map<Aside, number>();
  readonly #valueIndexes = new Map<string, number>();
  readonly #nodeIndexes = new Map<string, number>();

  /** Adds the node if it is new. */
  nodeNamed(name: string): number {
    if (!this.#nodeIndexes.has(name)) this.#nodeIndexes.set(name, this.nodes.push({ name, threads: [] }) - 1);
    return this.#nodeIndexes.get(name)!;
  }

  nameOf(text: string, isReply: boolean, isForBroker = false): number {
    const key = this.#nameIndexes.has(text) || this.#names.length < maxNames ? text : '…';
    if (!this.#nameIndexes.has(key))
      this.#nameIndexes.set(key, this.#names.push({ text: key, isReply, ...(isForBroker && key === text && { isForBroker }) }) - 1);
    return this.#nameIndexes.get(key)!;
  }

  asideOf(aside: Aside): number {
    return entryOf(this.#asides, aside, () => this.#names.push({ text: '', isReply: false, aside }) - 1);
  }

  isAside(name: number): boolean {
    return this.#names[name].aside !== undefined;
  }

  /** The points of one event keep the order in which they are added. */
  addPoint(
    node: number,
    kind: number,
    event: EventIndex,
    timeNs: Nanoseconds,
    detail = -1,
    cause = -1,
    ownNs: Nanoseconds = Number.NaN,
  ): number {
    const { points } = this;
    points.node.push(node);
    points.kind.push(kind);
    points.event.push(event);
    points.cause.push(cause);
    points.detail.push(detail);
    if (!Number.isNaN(ownNs)) this.#ownNs.set(this.#timeNs.length, ownNs);
    return this.#timeNs.push(timeNs) - 1;
  }

  /** An edge that orders, and whose ends are not drawn. */
  addLink(
    from: number,
    fromEvent: EventIndex,
    fromNs: Nanoseconds,
    to: number,
    toEvent: EventIndex = fromEvent,
    toNs: Nanoseconds = fromNs,
  ): void {
    this.addPoint(to, pointCode.link, toEvent, toNs, -1, this.addPoint(from, pointCode.link, fromEvent, fromNs));
  }

  addMessage(send: number, receive: number, from: number, to: number, name: number, fate: number, row: number, values = ''): number {
    const { messages } = this;
    messages.send.push(send);
    messages.receive.push(receive);
    messages.from.push(from);
    messages.to.push(to);
    messages.name.push(name);
    messages.fate.push(fate);
    messages.row.push(row);
    messages.values.push(values === '' ? -1 : entryOf(this.#valueIndexes, values, () => this.texts.push(values) - 1));
    return messages.row.length - 1;
  }

  /** O(points log points). */
  finish(): NodeGraph {
    const { event } = this.points;
    const timeNs = this.#timeNs;
    const byTime = timeNs.map((_, point) => point).sort((a, b) => timeNs[a] - timeNs[b] || event.at(a) - event.at(b) || a - b);
    if (this.#ownNs.size > 0) this.#sortByOwnTime(byTime);
    const { points, indexOf } = this.#renumber(this.#causesFirst(byTime));
    const { nodes, texts, states, partitions, deliveries } = this;
    const messages = this.#takeMessages(points, indexOf);
    return { nodes, points, messages, names: this.#names, texts, states, partitions, deliveries, hasOwnTime: this.#ownNs.size > 0 };
  }

  /** A point without such a time has the latest one so far. A link must not move its node forward. */
  #sortByOwnTime(order: number[]): void {
    const { node, kind } = this.points;
    const [timeNs, lastNs] = [this.#timeNs, new Float64Array(this.nodes.length)];
    let latestNs = 0;
    for (const point of order) {
      const own = node.at(point);
      timeNs[point] = lastNs[own] = Math.max(lastNs[own], this.#ownNs.get(point) ?? (kind.at(point) > pointCode.end ? 0 : latestNs));
      latestNs = Math.max(latestNs, timeNs[point]);
    }
    order.sort((a, b) => timeNs[a] - timeNs[b]);
  }

  /** The clocks of two threads can differ by more than a message takes. A cause in a cycle, which only a corrupt trace has, is removed. */
  #causesFirst(byTime: readonly number[]): Int32Array {
    const { node, cause } = this.points;
    const previous = new Int32Array(byTime.length);
    const last = new Int32Array(this.nodes.length).fill(-1);
    for (const point of byTime) {
      previous[point] = last[node.at(point)];
      last[node.at(point)] = point;
    }
    const [open, done] = [1, 2];
    const status = new Uint8Array(byTime.length);
    const order = new Int32Array(byTime.length);
    let count = 0;
    const stack: number[] = [];
    for (const first of byTime) {
      if (status[first] !== done) stack.push(first);
      while (stack.length > 0) {
        const point = stack[stack.length - 1];
        status[point] = open;
        const needed = previous[point] >= 0 && status[previous[point]] !== done ? previous[point] : cause.at(point);
        if (needed < 0 || status[needed] === done) {
          status[point] = done;
          order[count++] = stack.pop()!;
        } else if (status[needed] !== open) stack.push(needed);
        else if (needed !== previous[point]) cause.set(point, -1);
        else {
          // Back to the last point that waits for its cause.
          let child = stack.pop()!;
          for (status[child] = 0; previous[stack[stack.length - 1]] === child; status[child] = 0) child = stack.pop()!;
          cause.set(stack[stack.length - 1], -1);
        }
      }
    }
    return order;
  }

  /** Joins the messages of a broadcast, which one event has sent to different nodes. Two calls are two events, however close they are. */
  #renumber(order: Int32Array): { readonly points: Points; readonly indexOf: Int32Array } {
    const [draft, { name, to, values }] = [this.points, this.messages];
    const indexOf = new Int32Array(order.length);
    const [node, event, cause, detail] = Array.from({ length: 4 }, () => new Int32Array(order.length));
    const [kind, timeNs] = [new Uint8Array(order.length), new Float64Array(order.length)];
    const last = new Int32Array(this.nodes.length).fill(-1);
    const receivers = this.nodes.map((): number[] => []);
    let count = 0;
    for (const point of order) {
      const [own, message] = [draft.node.at(point), draft.detail.at(point)];
      const [before, from] = [last[own], draft.cause.at(point) < 0 ? -1 : indexOf[draft.cause.at(point)]];
      const nowNs = Math.max(this.#timeNs[point], before < 0 ? 0 : timeNs[before], from < 0 ? 0 : timeNs[from]);
      const isSend = draft.kind.at(point) === pointCode.send;
      const follows = isSend && before >= 0 && kind[before] === pointCode.send && name.at(detail[before]) === name.at(message);
      const isSame = follows && event[before] === draft.event.at(point) && values.at(detail[before]) === values.at(message);
      const joins = isSame && receivers[own].length < maxBroadcastSize && !receivers[own].includes(to.at(message));
      if (!joins && receivers[own].length > 0) receivers[own] = [];
      if (isSend) receivers[own].push(to.at(message));
      indexOf[point] = joins ? before : count;
      if (joins) continue;
      node[count] = own;
      kind[count] = draft.kind.at(point);
      event[count] = draft.event.at(point);
      cause[count] = from;
      detail[count] = message;
      timeNs[count] = nowNs;
      last[own] = count++;
    }
    return { points: { count, node, kind, timeNs, event, cause, detail }, indexOf };
  }

  #takeMessages({ cause }: Points, indexOf: Int32Array): NodeMessages {
    const take = (name: keyof GraphDraft['messages']): Int32Array => new Int32Array(this.messages[name].take().buffer);
    const [send, receive] = [take('send'), take('receive')].map((column) => column.map((point) => (point < 0 ? -1 : indexOf[point])));
    const fate = this.messages.fate.takeBytes();
    for (let message = 0; message < send.length; message++) {
      if (send[message] < 0 || receive[message] < 0 || cause[receive[message]] >= 0) continue;
      send[message] = -1;
      fate[message] = fateCode.unknown;
    }
    return {
      count: send.length,
      send,
      receive,
      from: take('from'),
      to: take('to'),
      name: take('name'),
      fate,
      row: take('row'),
      values: take('values'),
    };
  }
}
