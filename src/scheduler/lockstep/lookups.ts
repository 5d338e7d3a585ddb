// Answers the lookups of this machine's own names. Any other name is that of a host which is no node.

import { AsyncResource } from 'node:async_hooks';
import { intercept } from '../../tracer/base/patch.ts';
import type { Methods } from '../internals.ts';
import { isOwnName, listQueries } from '../lookups.ts';
import type { World } from './world.ts';

interface Request {
  oncomplete(...results: unknown[]): void;
}

export function simulateLookups(world: World): void {
  const names = world.internals.binding('cares_wrap');
  const answer = (request: Request, host: string, results: readonly unknown[]): number => {
    if (!isOwnName(host)) world.refuse(`looks up the host ${host}`);
    const scope = new AsyncResource('GETADDRINFOREQWRAP');
    const run = (): void => scope.runInAsyncScope(request.oncomplete, request, ...results);
    world.parts.operations.hold(world.resources.get(scope)!.operation, { kind: 'completion', run });
    return 0;
  };
  names.getaddrinfo = (request: Request, host: string, family: number) => answer(request, host, [0, [family === 6 ? '::1' : '127.0.0.1']]);
  names.getnameinfo = (): never => world.refuse('looks up the name of an address');
  // gRPC asks for the TXT record of each host.
  const channel = (names.ChannelWrap as Methods).prototype as object;
  for (const name of listQueries(channel))
    intercept(channel, name, (_query, _channel, [request, host]) =>
      answer(request as Request, host as string, name === 'queryA' ? [0, ['127.0.0.1'], [0]] : ['ENODATA']),
    );
}
