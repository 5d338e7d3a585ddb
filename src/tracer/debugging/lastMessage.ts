// Remembers the last message that the thread received, for breakpoint conditions.

import type { DebugQueries } from '../../model/contract/debugging.ts';
import { httpMarks, type Transport, transports } from '../../model/vocabulary.ts';
import type { Records } from '../../model/wire/records.ts';
import { sequels } from '../../model/wire/responses.ts';
import { subscribeToHeaders } from '../messages/httpNames.ts';

/** Observes the writer, so that runs without a debugger pay nothing for it. */
export function watchMessages(writer: Records): DebugQueries['hasReceived'] {
  /** By endpoint id. */
  const transportOf: (Transport | undefined)[] = [undefined];
  let last: { readonly transport: Transport | undefined; readonly httpName?: string } | undefined;
  const observe = <Name extends keyof Records>(name: Name, listener: Records[Name]): void => {
    const write = writer[name];
    writer[name] = (...values: unknown[]): void => {
      Reflect.apply(listener, undefined, values);
      Reflect.apply(write, writer, values);
    };
  };
  const receive = (_time: number, endpoint: number): void => {
    last = { transport: transportOf[endpoint] };
  };
  observe('endpoint', (transport) => transportOf.push(transports[transport]));
  observe('receive', receive);
  observe('read', receive);
  observe('http', (_time, endpoint, mark, _offset, httpName, _status, sequel) => {
    if (sequels[sequel] === 'websocket') transportOf[endpoint] = 'websocket';
    // The names of node:http are recorded too late, when the program has already handled the message.
    const isNew =
      last !== undefined && last.httpName === undefined && (transportOf[endpoint] === 'http2' || httpMarks[mark] === 'responseReceived');
    if (isNew && httpMarks[mark]?.endsWith('Received'))
      last = { transport: transportOf[endpoint] === 'http2' ? 'http2' : 'http', httpName };
  });
  subscribeToHeaders((httpName) => {
    last = { transport: 'http', httpName };
  });
  return (transport, name) => {
    const matches = last?.transport === transport && (last.httpName ?? name) === name;
    if (matches) last = undefined;
    return matches;
  };
}
