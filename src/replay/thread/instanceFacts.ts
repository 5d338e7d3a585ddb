// Replays what `--instances` has recorded in one thread: the instances, their departures, and the messages that have reached them.

import { eventCode, markCode } from '../../model/codes.ts';
import { canChoose } from '../../model/contract/chosenFields.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { parseValues } from '../../model/trace/messageLabels.ts';
import { type Delivery, maxInstances, maxSeenFields, maxValueFields, type RecordedInstance } from '../../model/trace/nodes.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class InstanceFacts {
  /** By name. */
  readonly instances: Map<string, RecordedInstance> = new Map();
  readonly deliveries: Delivery[] = [];
  /** By their numbers in a simulation. */
  readonly held: Map<number, Delivery> = new Map();
  #simulated: Observation<'simulatedDelivery'> | undefined;
  /** The names of `--instances` that have had an instance. */
  readonly matched: Set<string> = new Set();
  /** The fields of `--message-fields` that a message has had. */
  readonly valueFields: Set<string> = new Set();
  /** The fields that have changed in an instance. */
  readonly changedFields: Set<string> = new Set();
  /** Whether a message or a harness has reached an instance. */
  hasDeliveries = false;
  #text = '';
  /** The number of departures and deliveries that were read. */
  size = 0;
  readonly #state: ThreadTasks;
  readonly #keepsDeliveries: boolean;
  readonly #departures = new Map<number, EventIndex>();

  constructor(state: ThreadTasks, keepsDeliveries: boolean) {
    this.#state = state;
    this.#keepsDeliveries = keepsDeliveries;
  }

  /** Returns false if the observation is about something else. `textOf` reads a string of the thread by its id. */
  take(observation: Observation, textOf: (id: number) => string): boolean {
    if (observation.kind === 'departure') {
      this.size++;
      const event = this.#addEvent(observation, '');
      if (this.#keepsDeliveries) this.#departures.set(observation.departure, event);
    } else if (observation.kind === 'delivery') this.#deliver(observation, textOf);
    else if (observation.kind === 'simulatedDelivery') this.#simulated = observation;
    else if (observation.kind === 'deliveryText') this.#text = this.#clean(textOf(observation.text));
    else if (observation.kind === 'fieldChanged') {
      // These names get into settings.
      if (this.changedFields.size < maxSeenFields && canChoose('stateFields', [observation.name])) this.changedFields.add(observation.name);
    } else if (observation.kind === 'instance') {
      const name = this.#clean(textOf(observation.node));
      this.#addInstance(name, this.#addEvent(observation, name), this.#clean(textOf(observation.creator)));
    } else if (observation.kind === 'instanceLabel') {
      const instance = this.instances.get(this.#clean(observation.node));
      if (instance !== undefined) this.instances.set(instance.name, { ...instance, label: this.#clean(observation.label) });
    } else if (observation.kind !== 'instancesMatched') return false;
    else if (this.matched.size < maxValueFields) this.matched.add(observation.name);
    return true;
  }

  #deliver(observation: Observation<'delivery'>, textOf: (id: number) => string): void {
    const { way, isReply, departure, values } = observation;
    const from = this.#clean(textOf(observation.from));
    const to = this.#clean(textOf(observation.node));
    const name = this.#clean(textOf(observation.name));
    const receive = this.#addEvent(observation, name);
    const text = this.#text;
    this.#text = '';
    this.hasDeliveries = true;
    this.size++;
    // The record of an instance can be in a gap, or in a part of the run that has expired.
    if (!this.#addInstance(from, -1, '') || !this.#addInstance(to, -1, '')) return;
    if (values !== '') for (const field in parseValues(values)) if (this.valueFields.size < maxValueFields) this.valueFields.add(field);
    const send = this.#departures.get(departure) ?? -1;
    if (this.#keepsDeliveries)
      this.deliveries.push({
        send,
        receive,
        from: departure === 0 ? null : from,
        to,
        name,
        way,
        isReply,
        values: this.#clean(values),
        ...(text !== '' && { text }),
      });
    if (this.#keepsDeliveries && this.#simulated !== undefined) this.#numberLast(this.#simulated);
  }

  #numberLast({ nth, isHeld, isAwaited }: Observation<'simulatedDelivery'>): void {
    const delivery = { ...this.deliveries.pop()!, simulated: { nth, isAwaited } };
    this.#simulated = undefined;
    this.held.delete(nth);
    if (isHeld) this.held.set(nth, delivery);
    else this.deliveries.push(delivery);
  }

  /** Returns false if there are more than the tracer records. */
  #addInstance(name: string, event: EventIndex, creator: string): boolean {
    if (name === '' || this.instances.has(name)) return true;
    if (this.instances.size === maxInstances) return false;
    this.instances.set(name, { name, event, creator });
    return true;
  }

  #addEvent({ source }: Observation, label: string): EventIndex {
    const { events, nowNs, stack, texts } = this.#state;
    return events.add(nowNs, eventCode.mark, stack.task, source, -1, texts.intern(label), markCode.nodeStep);
  }

  #clean(text: string): string {
    const { texts } = this.#state;
    return text === '' ? '' : texts.strings[texts.intern(text)];
  }
}
