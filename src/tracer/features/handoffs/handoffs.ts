// What the description of a library can record: sends, and the handling of what was sent.

import { threadId } from 'node:worker_threads';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { Shares } from '../../resources/stackBudget.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { findInjector } from '../../sources/injector.ts';
import { effectReaderOf } from '../../sources/outsideEffects.ts';
import { errorRecorderOf } from '../errors/errorRecorder.ts';
import { linksOf } from '../messages/links.ts';
import { namesOf } from '../messages/names/naming.ts';
import { OmittedActivities, RequestBudget } from '../requests/requestBudget.ts';
import { ServedActivities } from '../requests/servedActivities.ts';
import { Handling, type HandlingContext } from './handling.ts';
import { injectedAttempts } from './injectedJobs.ts';
import type { Delivery, LibraryTraits, Outgoing } from './items.ts';
import { Keys, withoutMailAddresses } from './keys.ts';
import { Sent } from './sent.ts';
import { type Settlements, settlementsOf } from './settlements.ts';
import { Takers } from './takers.ts';

const notes = {
  sampled: 'Under load, the lanes of jobs and handlers show only slow or failed ones, and samples of the others.',
  missing: 'Some slow or failed jobs and handlers are missing from their lanes.',
  unlinked: 'Under load, some jobs and messages are not linked to their senders.',
};
/** At level `watch`. Beyond it, most of the requests that send have no records either. */
const sendRate = { perSecond: 100, burst: 1000 };
/** Limits the checks of open handlers to about 0.2% of the time. */
const intervalPerHandlingNs = 50_000;

/** A name is much shorter, and a search for mail addresses takes quadratic time. */
const maxKeyLength = 500;

const takersOf = shared(({ recorder }) => new Takers(recorder));

function spellsOf(tracer: Tracer): ((word: string) => boolean) | undefined {
  const names = namesOf(tracer);
  return names && ((word) => names.spelling.spells(word, true));
}

function withInjectedAttempts(delivery: Delivery): Delivery {
  const { count } = injectedAttempts;
  if (count === 0) return delivery;
  return { ...delivery, items: delivery.items.map((item) => ({ ...item, attempt: Math.max(1, item.attempt) + count })) };
}

/** There is one for each library that the thread has loaded. */
export class Handoffs {
  readonly takers: Takers;
  readonly settlements: Settlements;
  readonly #tracer: Tracer;
  readonly #context: HandlingContext;
  readonly #running = new SafeWeakMap<object, Map<unknown, Handling>>();
  readonly #shares = new Shares('large');
  readonly #sendBudget: RequestBudget;
  #nextCheckNs = 0;

  constructor(tracer: Tracer, library: LibraryTraits) {
    const { recorder } = tracer;
    const omitted = new OmittedActivities(recorder, (counts) =>
      recorder.observe('omittedHandlers', 0, { handoff: library.kind, ...counts }, true),
    );
    this.#tracer = tracer;
    this.#sendBudget = new RequestBudget(() => recorder.note(notes.unlinked), sendRate);
    this.takers = takersOf(tracer);
    this.settlements = settlementsOf(tracer);
    this.#context = {
      recorder,
      library,
      keys: new Keys(linksOf(tracer), library.name, `${process.pid} ${threadId} ${recorder.startNs}`, spellsOf(tracer)),
      served: new ServedActivities(recorder, omitted, notes),
      errors: errorRecorderOf(tracer),
      readEffect: (effect) => effectReaderOf(tracer)(effect),
      unchecked: new Set(),
      unsettled: new Set(),
      forget: ({ 0: owner, 1: id }, handling) => void (this.find(owner, id) === handling && this.#running.get(owner)!.delete(id)),
    };
  }

  /** Whether payloads can link anything. A description asks before it reads one at some cost. */
  get hashesPayloads(): boolean {
    return this.#context.recorder.hasFullDetail;
  }

  /** The parts of a key that are in the program's source; empty if there are none. */
  spelledName(key: string): string {
    const name = namesOf(this.#tracer)?.ofTopic('', withoutMailAddresses(key.slice(0, maxKeyLength))) ?? '';
    return /[a-z]/i.test(name) ? name : '';
  }

  /** The running code sends something. At level `watch`, only an id can link it, so a send without one gets no record. */
  send(outgoing: Outgoing): Sent | undefined {
    const { recorder, library, keys } = this.#context;
    const { id, name, delayMs, awaitsId, replaces } = outgoing;
    if (!recorder.hasFullDetail && id === undefined && !awaitsId) return undefined;
    if (!recorder.hasFullDetail && outgoing.isUnique && !this.#sendBudget.take(recorder.now())) return undefined;
    const channel = keys.nameOf(outgoing.channel, library.hasDataInChannels);
    const send = ++recorder.lastSend;
    const site = recorder.hasFullDetail ? this.#tracer.stacks.senderSite(this.#shares.of(channel)) : 0;
    recorder.observe('handoffSent', site, {
      handoff: library.kind,
      library: library.name,
      channel,
      channelKey: keys.ofChannel(outgoing),
      idKey: keys.of(outgoing, id),
      payloadKey: recorder.hasFullDetail ? keys.ofPayload(outgoing) : 0,
      hasOwnMessage: library.hasOwnMessages === true,
      send,
      name: name && this.#tracer.contract.recordsNames ? keys.nameOf(name, true) : '',
      delayNs: typeof delayMs === 'number' && delayMs > 0 ? Math.min(Math.round(delayMs * 1e6), 2 ** 50) : 0,
      activity: Math.max(0, recorder.sampler?.activity.ownId ?? 0),
      mayBeData: outgoing.mayBeData === true,
      waitsForOthers: outgoing.waitsForOthers === true,
      replaceKey: typeof replaces === 'string' ? keys.of(outgoing, ['replaces', outgoing.server ?? '', replaces]) : 0,
      maxAttempts: outgoing.maxAttempts ?? 0,
    });
    recorder.requestFlush();
    const onAdded = library.kind === 'job' ? findInjector(this.#tracer.contract)?.expectResponse() : undefined;
    return new Sent(recorder, keys, outgoing, send, onAdded);
  }

  /** The library is about to call a handler. */
  handle(delivery: Delivery): Handling {
    this.#context.errors.isServer = true;
    const handling = new Handling(this.#context, withInjectedAttempts(delivery));
    if (delivery.key === undefined) return handling;
    const { 0: owner, 1: id } = delivery.key;
    if (!this.#running.has(owner)) this.#running.set(owner, new Map());
    this.#running.get(owner)!.set(id, handling);
    return handling;
  }

  /** The library has taken a job only to fail it, as it does with the parent of a failed child. */
  handleWithoutHandler(delivery: Delivery): Handling {
    const handling = this.handle(delivery);
    handling.returned();
    handling.lost();
    return handling;
  }

  /** The handling with this key, if it has not ended. */
  find(owner: object | undefined, id?: unknown): Handling | undefined {
    return owner === undefined ? undefined : this.#running.get(owner)?.get(id);
  }

  /** All of an owner that have not ended, by their ids. */
  findAll(owner: object): ReadonlyMap<unknown, Handling> {
    return this.#running.get(owner) ?? new Map();
  }

  /** The running callback writes for all senders, so it does not work for the one that has scheduled it. */
  writesForAll(): void {
    const { recorder } = this.#context;
    if (recorder.hasFullDetail) recorder.observe('handoffWritten', 0, { send: 0 });
  }

  /** To be called shortly after the program has run. @returns whether to call it again even if the program is idle */
  checkOpen(isLast: boolean): boolean {
    const { recorder, served, unchecked, unsettled } = this.#context;
    if (isLast) for (const handling of unsettled) handling.leaveUnsettled();
    served.omitted.record();
    this.takers.forgetTexts();
    if (unchecked.size === 0) return false;
    recorder.clock.keepingReading(() => {
      const nowNs = recorder.now();
      if (nowNs < this.#nextCheckNs && !isLast) return;
      this.#nextCheckNs = nowNs + unchecked.size * intervalPerHandlingNs;
      for (const handling of unchecked) handling.check(nowNs);
    });
    return unchecked.size > 0;
  }
}
