// Records the line of the user's code that sends a message, from the stack and within a budget.
//
// Node.js puts some sends off: a datagram until its address is known, and a request or a write until its socket is connected. Their line
// is read at the call, and kept until they leave.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import { skipFiles } from '../../loading/skipFiles.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Registry } from '../../resources/registry.ts';
import { Shares } from '../../resources/stackBudget.ts';
import type { UserStacks } from '../../resources/userStacks.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

/** Each has its own share of the budget, so that a busy socket leaves the lines of ports. */
type Channel = 'port' | 'stream' | 'datagram' | 'request';

/** The site of a send, plus that of its function's caller times `callerFactor`. As a number, it costs no allocation. 0 if unknown. */
type SendPlace = number;
const callerFactor = 2 ** 26;

/** The site of two sends without its callers; 0 if their sites differ. */
export function commonSiteOf(earlier: SendPlace, later: SendPlace): SendPlace {
  return earlier % callerFactor === later % callerFactor ? later % callerFactor : 0;
}

export const sendSitesOf: (tracer: Tracer) => SendSites = shared((tracer) => new SendSites(tracer));

export class SendSites {
  readonly #recorder: Recorder;
  readonly #registry: Registry;
  readonly #stacks: UserStacks;
  readonly #shares = new Shares('medium');
  readonly #kept = new SafeWeakMap<object, SendPlace>();

  constructor({ recorder, registry, stacks }: Tracer) {
    this.#registry = registry;
    this.#recorder = recorder;
    this.#stacks = stacks;
  }

  /** 0 if the level or the budget allows no stack, or if that has no user code. */
  current(channel: Channel): SendPlace {
    if (!this.#recorder.hasFullDetail) return 0;
    const share = this.#shares.of(channel);
    if (skipFiles.isInUse) return this.#stacks.senderSite(share);
    const frames = this.#stacks.capture(share, 2);
    return this.#stacks.siteOf(frames?.[0]) + this.#stacks.siteOf(frames?.[1]) * callerFactor;
  }

  /** As {@link current}. Most HTTP messages are written within their `end`, whose stack has just been read. */
  ofWrite(httpMessage: object | undefined): SendPlace {
    const endFrames = this.#registry.of(httpMessage)?.ended;
    const isWithinEnd = endFrames !== undefined && dataProperty(httpMessage, 'finished') === false;
    // With `skipFiles`, the sender can be further out than the frames that were kept.
    if (!isWithinEnd || skipFiles.isInUse) return this.current('stream');
    return this.#stacks.take(this.#shares.of('stream')) ? this.#stacks.siteOf(endFrames[0]) : 0;
  }

  /** `owner`: the request or the socket whose next send is meant. */
  keep(owner: object, place: SendPlace): void {
    if (place !== 0) this.#kept.set(owner, place);
  }

  keepUntilConnected(socket: object): void {
    const place = this.current('stream');
    this.keep(socket, place);
    if (place !== 0) this.#recorder.observe('writePutOff', place % callerFactor, {});
  }

  take(owner: object): SendPlace {
    const place = this.#kept.get(owner) ?? 0;
    if (place !== 0) this.#kept.delete(owner);
    return place;
  }

  /** To be called right after the record of the send, or with `isAhead` right after that of its announcement. */
  record(place: SendPlace, isAhead = false): void {
    const site = place % callerFactor;
    if (site === 0) return;
    this.#recorder.observe('sendSite', site, { isAhead }, true);
    const caller = (place - site) / callerFactor;
    if (caller !== 0 && !isAhead) this.#recorder.observe('sendCaller', caller, {}, true);
  }
}
