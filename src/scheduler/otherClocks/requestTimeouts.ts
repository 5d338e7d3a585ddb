// Lets `headersTimeout` and `requestTimeout` of an HTTP server expire in virtual time. Its native parser measures real time.

import { intercept } from '../../tracer/base/patch.ts';
import type { Internals } from '../internals.ts';

interface Parser {
  /** The last request whose headers have arrived. */
  readonly incoming: { readonly complete: boolean } | null;
}

interface ParserBinding {
  readonly HTTPParser: { readonly prototype: object; readonly kOnMessageBegin: number };
  /** `active` returns the parsers that wait for their first request, or for the rest of one. */
  readonly ConnectionsList: { readonly prototype: { active(): readonly Parser[] } };
}

export function replaceRequestTimeouts({ binding }: Internals, nowMs: () => number): void {
  const { HTTPParser, ConnectionsList } = binding('http_parser') as unknown as ParserBinding;
  const startsMs = new WeakMap<object, number>();
  intercept(HTTPParser.prototype, 'initialize', (initialize, parser, args) => {
    const noteStart = (): void => void startsMs.set(parser, nowMs());
    // Only the parser of a server gets a list of connections.
    if (args[4]) {
      noteStart();
      Reflect.set(parser, HTTPParser.kOnMessageBegin, noteStart);
    }
    return Reflect.apply(initialize, parser, args);
  });
  intercept(ConnectionsList.prototype, 'expired', (_expired, list, limitsMs) => {
    const [first, second] = limitsMs as [number, number];
    // Node.js swaps the limits if the one for the headers is longer.
    const [headersMs, requestMs] = second > 0 && first > second ? [second, first] : [first, second];
    const expired = ConnectionsList.prototype.active.call(list).filter((parser) => {
      const limitMs = parser.incoming?.complete === false ? requestMs : headersMs || requestMs;
      return limitMs > 0 && nowMs() - (startsMs.get(parser) ?? Number.POSITIVE_INFINITY) > limitMs;
    });
    for (const parser of expired) startsMs.delete(parser);
    return expired;
  });
}
