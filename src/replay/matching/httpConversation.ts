// Assigns transports and names to the messages of a connection: which writes start an HTTP message, and where HTTP ends after an upgrade.

import type { HttpMark, Transport } from '../../model/vocabulary.ts';
import type { Sequel } from '../../model/wire/responses.ts';
import type { MessageFacts } from './messageList.ts';
import type { HttpName } from './messageOperations.ts';
import type { StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

export type MessageName = Pick<MessageFacts, 'transport' | 'name' | 'status'>;

/** The transports and names of the messages in one direction of a stream. */
export interface MessageNames {
  /** Returns the name of the message that starts in [start, end), which `endpoint` wrote or read. Call it with ascending offsets. */
  within(endpoint: ThreadEndpoint, start: number, end: number): MessageName;
  /** Returns the transport of a message whose name is unknown. */
  rest(endpoint: ThreadEndpoint): MessageName;
}

const unnamedMessages: MessageNames = {
  within: (endpoint) => unnamed(endpoint),
  rest: (endpoint) => unnamed(endpoint),
};

export class Conversation {
  readonly #sides: readonly [StreamSide, StreamSide | null];
  readonly #isHttp: boolean;
  /** The protocol after the last HTTP message. */
  readonly #after: Sequel;

  /** `far`: null if the peer's records are unknown. */
  constructor(near: StreamSide, far: StreamSide | null) {
    this.#sides = [near, far];
    this.#isHttp = !isHttp2(near) && (hasNames(near) || hasNames(far));
    this.#after = this.#isHttp ? ([...namesOf(near, responses), ...namesOf(far, responses)].find(endsHttp)?.sequel ?? 'http') : 'http';
  }

  /** Returns the names of the messages that `side` wrote. Pass null for a peer whose records are unknown. */
  from(side: StreamSide | null): MessageNames {
    if (!this.#isHttp) return unnamedMessages;
    const [near, far] = this.#sides;
    const sent = namesOf(side, ['requestSent', 'responseSent']);
    const received = namesOf(side === near ? far : near, ['requestReceived', 'responseReceived']);
    // A program that doesn't use `node:http` has no names for what it sends. Use the names from the receiver instead.
    const names = sent.length > 0 ? [...sent, ...received.filter(endsHttp)] : received;
    return new NamedMessages(names.sort(byOffset), this.#after);
  }
}

class NamedMessages implements MessageNames {
  readonly #names: readonly HttpName[];
  readonly #after: Sequel;
  /** Offset of the last HTTP message. */
  readonly #last: number;
  #next = 0;

  constructor(names: readonly HttpName[], after: Sequel) {
    this.#names = names;
    this.#after = after;
    this.#last = names.at(-1)?.offset ?? Number.POSITIVE_INFINITY;
  }

  within(endpoint: ThreadEndpoint, start: number, end: number): MessageName {
    if (this.#after !== 'http' && start > this.#last) {
      return this.#after === 'bytes' ? unnamed(endpoint) : { transport: this.#after, name: '' };
    }
    while (this.#next < this.#names.length && this.#names[this.#next].offset < start) this.#next++;
    const next = this.#names[this.#next];
    return next !== undefined && next.offset < end ? { transport: 'http', name: next.name, status: next.status } : this.rest();
  }

  rest(): MessageName {
    return { transport: 'http', name: '' };
  }
}

const responses: readonly HttpMark[] = ['responseSent', 'responseReceived'];

const byOffset = (a: HttpName, b: HttpName): number => a.offset - b.offset;

function unnamed({ of, index }: ThreadEndpoint): MessageName {
  const transport: Transport = of.endpoints[index].transport;
  return { transport, name: '' };
}

/** Whether the side is a stream of an HTTP/2 connection. Its bytes are only those of message bodies. */
export function isHttp2({ threadEndpoints: [endpoint] }: StreamSide): boolean {
  return endpoint.of.endpoints[endpoint.index].transport === 'http2';
}

function hasNames(side: StreamSide | null): boolean {
  return side?.threadEndpoints.some(({ of, index }) => of.endpoints[index].http.length > 0) ?? false;
}

function namesOf(side: StreamSide | null, marks: readonly HttpMark[]): HttpName[] {
  const names: HttpName[] = [];
  for (const { of, index } of side?.threadEndpoints ?? [])
    for (const name of of.endpoints[index].http) if (marks.includes(name.mark)) names.push(name);
  return names;
}

/** Whether a response switches protocols (status 101) or opens a tunnel (CONNECT). */
export function endsHttp({ sequel }: HttpName): boolean {
  return sequel !== 'http';
}
