// Gives each send the line that the observation `sendSite` has for it.

import type { EventRows } from '../rows/eventRows.ts';

export class SendSources {
  #lastEvent = -1;
  /** Of the message that a worker has announced. */
  #aheadEndpoint = 0;
  #aheadSource = 0;

  announce(endpoint: number): void {
    this.#aheadEndpoint = endpoint;
    this.#aheadSource = 0;
  }

  sent(events: EventRows, event: number, endpoint: number): void {
    this.#lastEvent = event;
    if (endpoint !== this.#aheadEndpoint) return;
    events.setSource(event, this.#aheadSource);
    this.announce(0);
  }

  set(events: EventRows, source: number, isAhead: boolean): void {
    if (isAhead) this.#aheadSource = source;
    else if (this.#lastEvent >= 0) events.setSource(this.#lastEvent, source);
    this.#lastEvent = -1;
  }
}
