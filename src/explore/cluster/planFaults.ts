// Draws the faults of a run. It knows no protocol: only which events have occurred, how often, and which timers the program sets.

import { type FaultKind, messageFaults } from '../../model/kinds/faultKinds.ts';
import { type Anchor, type Fault, type FaultPlan, foreverMs, type Role, truncateEvent } from '../../model/schedule/faults.ts';
import { createRandom, logUniform, type Random } from '../../model/schedule/random.ts';
import type { EventCount } from './injector.ts';
import type { ClusterRun } from './simulation.ts';

const maxBursts = 6;
const maxKindsInRun = 3;
/** Further events are data, such as the values of a counter. */
const maxEvents = 200;
/** Most faults last between these multiples of one of the program's timers, so that some outlast a timeout and some don't. */
const timerFactors = { min: 0.5, max: 8 };

/** Whom the faults at one event hit. */
const shapes: readonly (readonly [first: Role, second?: Role])[] = [
  ['sender'],
  ['receiver'],
  ['all'],
  ['notSender', 'sender'],
  ['notReceiver', 'receiver'],
];
const withSender: readonly Role[] = ['sender', 'all', 'notReceiver'];

/** What the runs so far have shown of a program. */
export class Knowledge {
  readonly events: Map<string, EventCount> = new Map();
  readonly timersMs: number[];
  readonly servers: readonly string[];
  /** The states that only some servers reach without faults, or else the messages that only some send, in their order. */
  readonly privileges: readonly string[];
  /** Those that are tied to a time begin before this one. */
  readonly untilMs: number;
  readonly maxFaultMs: number;
  readonly #canPause: boolean;
  readonly #canCut: boolean;
  readonly #canKill: boolean;
  readonly #canCrash: boolean;
  readonly #losesInner: boolean;
  readonly #repeatsInner: boolean;

  constructor(baseline: ClusterRun, durationMs: number, losesInner: boolean, repeatsInner = false) {
    this.#repeatsInner = repeatsInner;
    this.#losesInner = losesInner;
    const { nodes, endMs, timersMs } = baseline;
    this.untilMs = endMs;
    this.maxFaultMs = durationMs / 2;
    this.timersMs = timersMs.filter((ms) => ms >= 2 && ms <= this.maxFaultMs);
    this.servers = nodes.filter(({ isPeer }) => isPeer).map(({ id }) => id);
    this.#canPause = nodes.some(({ actor }) => actor.launch?.kind !== 'main');
    this.#canKill = nodes.some(({ host }) => host.launch?.kind !== 'main');
    this.#canCrash = nodes.some(({ host, process }) => host.isServer && process.launch?.kind !== 'main');
    this.learn(baseline);
    const ofSome = [...this.events].flatMap(([event, { senders }]) =>
      senders.size > 0 && senders.size < this.servers.length ? event : [],
    );
    const states = ofSome.filter((event) => event.startsWith('state '));
    this.privileges = states.length > 0 ? states : ofSome.filter((event) => event.startsWith('send '));
    const hasOnlyCalls = nodes.every(({ host }) => host === nodes[0]) && this.eventsFor('delay').length === 0;
    this.#canCut = this.servers.length > 1 && !hasOnlyCalls;
  }

  /** Some messages occur only after a fault. */
  learn({ events }: ClusterRun): void {
    for (const [event, { transports, ...rest }] of events) {
      const known = this.events.get(event);
      if (known === undefined && this.events.size < maxEvents) this.events.set(event, { ...rest, transports: new Set(transports) });
      else for (const transport of transports) known?.transports.add(transport);
    }
  }

  /** Whether the program has anything that such a fault can hit. */
  allows(kind: FaultKind): boolean {
    if (messageFaults.includes(kind)) return this.eventsFor(kind).length > 0;
    return kind === 'partition' ? this.#canCut : kind === 'pause' ? this.#canPause : kind === 'kill' ? this.#canKill : this.#canCrash;
  }

  eventsFor(kind: FaultKind): readonly string[] {
    const has = ({ transports }: EventCount): boolean => {
      if (kind === 'lose' && transports.has('inner')) return this.#losesInner;
      if (kind === 'repeat' && transports.has('inner') && this.#repeatsInner) return true;
      if (kind === 'lose' || kind === 'repeat') return transports.has('datagram');
      return kind === 'delay' || transports.has('stream') || (kind === 'split' && transports.has('channel'));
    };
    const all = [...this.events].filter(([event, count]) => !messageFaults.includes(kind) || (event.startsWith('send ') && has(count)));
    return all.map(([event]) => event);
  }
}

/** Each run uses only a few kinds, so that they don't hide each other (Groce et al., "Swarm testing", 2012). */
export function planFaults(seed: number, kinds: readonly FaultKind[], knowledge: Knowledge): FaultPlan {
  const draw = new Draw(createRandom(`faults ${seed}`), knowledge);
  const own = Array.from({ length: 1 + draw.below(maxKindsInRun) }, () => draw.oneOf(kinds));
  return { seed, faults: Array.from({ length: draw.burstCount() }, () => draw.burst(own)).flat() };
}

function hasDataAtRisk(event: string): boolean {
  return event === truncateEvent || event.startsWith('unsynced ');
}

class Draw {
  readonly #random: Random;
  readonly #knowledge: Knowledge;

  constructor(random: Random, knowledge: Knowledge) {
    this.#random = random;
    this.#knowledge = knowledge;
  }

  below(count: number): number {
    return Math.floor(this.#random() * count);
  }

  /** Mostly few, because in a short run one fault undoes another. */
  burstCount(): number {
    return Math.floor(logUniform(this.#random, 1, maxBursts + 1));
  }

  oneOf<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)]!;
  }

  /** Faults that begin together: one of a message, or those of one of the {@link shapes}. */
  burst(kinds: readonly FaultKind[]): readonly Fault[] {
    const kind = this.oneOf(kinds);
    const when = this.#anchor(kind);
    if (messageFaults.includes(kind)) return [{ kind, when, ms: kind === 'split' ? logUniform(this.#random, 0.1, 10) : this.#duration() }];
    const { servers } = this.#knowledge;
    if ('atMs' in when) return [this.#ofNodes(kind, when, this.#someOf(servers))];
    const hasUnsynced = kind === 'power' && hasDataAtRisk(when.event);
    const [first, second] = this.oneOf(shapes.filter(([role]) => !hasUnsynced || withSender.includes(role)));
    const fault = this.#ofNodes(kind, when, first);
    if (second === undefined) return [fault];
    const other = this.#ofNodes(this.oneOf(kinds.filter((each) => !messageFaults.includes(each))), when, second);
    // One side comes back first, and has time to go on without the other.
    return [fault, { ...other, ms: Math.min(foreverMs, other.ms + (this.#random() < 0.7 ? fault.ms : 0)) }];
  }

  /** One, and rarely more. */
  #someOf(ids: readonly string[]): readonly string[] {
    const one = this.oneOf(ids);
    return ids.filter((id) => id === one || this.#random() < 0.2);
  }

  #ofNodes(kind: FaultKind, when: Anchor, who: Role | readonly string[]): Fault {
    const fault = { kind, when, who, ms: kind === 'kill' ? foreverMs : this.#duration() };
    if (kind !== 'partition') return fault;
    const isLink = (who === 'sender' || who === 'receiver') && this.#random() < 0.2;
    return {
      ...fault,
      ...(isLink && { peers: who === 'sender' ? 'receiver' : 'sender' }),
      ...(this.#random() < 0.2 && { isOneWay: true }),
    };
  }

  /** Each event is as likely as any other, so that rare messages get attention. A power cut is only a crash unless data is unsynced. */
  #anchor(kind: FaultKind): Anchor {
    const { events, untilMs } = this.#knowledge;
    const all = this.#knowledge.eventsFor(kind);
    if (!messageFaults.includes(kind) && (all.length === 0 || this.#random() < 0.2)) return { atMs: Math.round(this.#random() * untilMs) };
    const unsynced = all.filter(hasDataAtRisk);
    const event = this.oneOf(kind === 'power' && unsynced.length > 0 && this.#random() < 0.7 ? unsynced : all);
    return { event, nth: 1 + this.below(events.get(event)!.count) };
  }

  /** Mostly near a timer of the program, because a fault matters when it outlasts a timeout. */
  #duration(): number {
    const { timersMs, maxFaultMs } = this.#knowledge;
    const isNearTimer = timersMs.length > 0 && this.#random() < 0.7;
    const ms = isNearTimer
      ? this.oneOf(timersMs) * logUniform(this.#random, timerFactors.min, timerFactors.max)
      : logUniform(this.#random, 2, maxFaultMs / 3);
    return Math.ceil(Math.min(ms, maxFaultMs));
  }
}
