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

export const sendSitesOf: (tracer: Tracer) => SendSites = shared((tracer) => new SendSites(tracer));

export class SendSites {
  readonly #recorder: Recorder;
  readonly #registry: Registry;
  readonly #stacks: UserStacks;
  readonly #shares = new Shares('medium');
  readonly #kept = new SafeWeakMap<object, number>();

  constructor({ recorder, registry, stacks }: Tracer) {
    this.#registry = registry;
    this.#recorder = recorder;
    this.#stacks = stacks;
  }

  /** 0 if the level or the budget allows no stack, or if that has no user code. */
  current(channel: Channel): number {
    return this.#recorder.hasFullDetail ? this.#stacks.senderSite(this.#shares.of(channel)) : 0;
  }

  /** As {@link current}. Most HTTP messages are written within their `end`, whose stack has just been read. */
  ofWrite(httpMessage: object | undefined): number {
    const endFrames = this.#registry.of(httpMessage)?.ended;
    const isWithinEnd = endFrames !== undefined && dataProperty(httpMessage, 'finished') === false;
    // With `skipFiles`, the sender can be further out than the frames that were kept.
    if (!isWithinEnd || skipFiles.isInUse) return this.current('stream');
    return this.#stacks.take(this.#shares.of('stream')) ? this.#stacks.siteOf(endFrames[0]) : 0;
  }

  /** `owner`: the request or the socket whose next send is meant. */
  keep(owner: object, site: number): void {
    if (site !== 0) this.#kept.set(owner, site);
  }

  keepUntilConnected(socket: object): void {
    const site = this.current('stream');
    this.keep(socket, site);
    if (site !== 0) this.#recorder.observe('writePutOff', site, {});
  }

  take(owner: object): number {
    const site = this.#kept.get(owner) ?? 0;
    if (site !== 0) this.#kept.delete(owner);
    return site;
  }

  /** To be called right after the record of the send, or with `isAhead` right after that of its announcement. */
  record(site: number, isAhead = false): void {
    if (site !== 0) this.#recorder.observe('sendSite', site, { isAhead }, true);
  }
}
