// Records each `listen` that fails, whether its error is thrown in the end, and the servers that listen afterwards.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { formatAddress } from '../messages/socketIdentity.ts';

/** For failures, and for the successes after them. A program may try one port after the other. */
const maxRecords = 1000;

export const failedListens: Feature = { name: 'failed servers', level: 'watch', start: followListens };

function followListens({ recorder, registry, stacks }: Tracer): Listening {
  /** By server: when its `listen` was called, until that has succeeded or failed. */
  const pending = new SafeWeakMap<object, number>();
  /** By error: the number of its failure. */
  const failures = new SafeWeakMap<object, number>();
  const counts = { failures: 0, successes: 0 };
  const siteOf = (server: object): number => stacks.siteOf(registry.of(server)?.origin?.[0]);

  function onFailure(server: object, error: unknown): void {
    const errorCode = dataProperty(error, 'code');
    if (!isObject(error) || typeof errorCode !== 'string' || !pending.delete(server)) return;
    if (counts.failures === maxRecords) return void refuse('details');
    failures.set(error, ++counts.failures);
    recorder.observe('listenFailed', siteOf(server), { failure: counts.failures, errorCode, address: addressOf(error) });
  }

  function onThrown(error: unknown): void {
    const failure = isObject(error) ? failures.get(error) : undefined;
    if (failure !== undefined) recorder.observe('listenErrorThrown', 0, { failure });
  }

  return {
    listenCalled: (server) => pending.set(server, recorder.now()),
    listenFailed: onFailure,
    // Node.js publishes neither a host name that can't be resolved, nor the failure of a cluster's worker.
    emitting: (_resource, emitter, event, args) => event === 'error' && onFailure(emitter, args[1]),
    serverListening(server) {
      const calledNs = pending.get(server);
      pending.delete(server);
      if (calledNs === undefined || counts.failures === 0) return;
      if (counts.successes++ < maxRecords) recorder.observe('listenedAfterFailure', siteOf(server), { calledNs });
    },
    uncaughtException: onThrown,
    unhandledRejection: onThrown,
  };
}

/** `[::]:3000`, a path, or a host name. */
function addressOf(error: object): string {
  const host = dataProperty(error, 'address') ?? dataProperty(error, 'hostname');
  const address = typeof host === 'string' ? host : '';
  const port = dataProperty(error, 'port');
  return typeof port === 'number' && port > 0 ? formatAddress({ address, port }) : address;
}
