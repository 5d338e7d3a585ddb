// Follows the result of a message back to its sender. It is a reply only if the sender gets that value.

import type { CallNames } from './callNames.ts';
import { contains, isCopy, isData } from './contents.ts';
import type { Deliveries } from './deliveries.ts';
import type { Request } from './frame.ts';
import type { Departure, Instance } from './instance.ts';

/** The value of a promise, which the hooks of V8 do not tell. */
export const unknownValue: unique symbol = Symbol('unknown');
/** `--message-fields result` shows a result that is no object. */
const facts = { traits: 0, name: 'reply', parameters: ['result'] };

export interface Reply {
  readonly request: Request;
  readonly departure: Departure;
  /** Undefined once it has arrived. */
  value: unknown;
}

export function replyName(request: Request): string {
  return `${request.name} reply`;
}

export class Replies {
  /** Those that the running code may be carrying. Its timers, and the promises that it settles, take them along. */
  carried: readonly Reply[] | undefined;
  readonly #deliveries: Deliveries;
  readonly #names: CallNames;

  constructor(deliveries: Deliveries, names: CallNames) {
    this.#deliveries = deliveries;
    this.#names = names;
  }

  create(request: Request, value: unknown): Reply {
    return { request, value, departure: this.#deliveries.depart(request.to, request.site) };
  }

  /** A node has got a value. `isExact`: it can't be a list or a field of the reply. @returns whether that was one */
  deliver(to: Instance, got: unknown, site: number, isExact = false): boolean {
    const { carried } = this;
    let isReply = false;
    for (let at = 0; carried !== undefined && got !== undefined && at < carried.length; at++) {
      const reply = carried[at]!;
      const { request, departure, value } = reply;
      if (request.from !== to || value === undefined) continue;
      if (!(isExact ? isData(got) && isCopy(got, value) : value === unknownValue || contains(got, value))) continue;
      const values = value !== unknownValue ? [value] : carried.length === 1 ? [got] : [];
      const own = isData(values[0]) ? this.#names.ofContent(facts, values) : '';
      const name = own === '' || own === request.name ? replyName(request) : own;
      this.#deliveries.record({ departure, to, way: 'result', name, isReply: true, site, facts, values });
      reply.value = undefined;
      isReply = true;
    }
    return isReply;
  }
}
