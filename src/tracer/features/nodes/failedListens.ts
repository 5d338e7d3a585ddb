// Records each `listen` that fails, whether its error is thrown in the end, and the servers that listen afterwards.

import type { FieldsOf } from '../../../model/facts/observations.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { formatAddress } from '../messages/socketIdentity.ts';

/** For failures, and for the successes after them. A program may try one port after the other. */
const maxRecords = 1000;

export const failedListens: Feature = { name: 'failed servers', level: 'watch', start: followListens };

function followListens({ recorder, registry, resources, stacks }: Tracer): Listening {
  /** By server: its call of `listen`, until that has succeeded or failed. */
  const pending = new SafeWeakMap<object, FieldsOf<'listenedAfterFailure'>>();
  /** By error, and by server: the number of its last failure. */
  const failures = new SafeWeakMap<object, number>();
  const counts = { failures: 0, successes: 0 };
  const siteOf = (server: object): number => stacks.siteOf(registry.of(server)?.origin?.[0]);

  function onFailure(server: object, error: unknown): void {
    const errorCode = dataProperty(error, 'code');
    const retried = pending.get(server)?.retried ?? 0;
    if (!isObject(error) || typeof errorCode !== 'string' || !pending.delete(server)) return;
    if (counts.failures === maxRecords) return void refuse('details');
    failures.set(error, ++counts.failures);
    failures.set(server, counts.failures);
    recorder.observe('listenFailed', siteOf(server), { failure: counts.failures, errorCode, address: addressOf(error), retried });
  }

  const failureOf = (value: unknown): number | undefined => (isObject(value) ? failures.get(value) : undefined);

  /** Node.js emits the error in a tick whose arguments are the server and the error. Level `watch` has no other sign of that. */
  function failureOfTick(): number | undefined {
    return counts.failures === 0 ? undefined : failureOf(dataProperty(dataProperty(resources.current(), 'args'), '1'));
  }

  function onErrorEvent(emitter: object, error: unknown): void {
    // Node.js publishes neither a host name that can't be resolved, nor the failure of a cluster's worker.
    onFailure(emitter, error);
    const failure = failureOf(error);
    if (failure !== undefined && failure === failureOf(emitter)) recorder.observe('listenErrorEmitted', 0, { failure });
  }

  function onThrown(error: unknown): void {
    const failure = failureOf(error);
    if (failure !== undefined) recorder.observe('listenErrorThrown', 0, { failure });
  }

  return {
    listenCalled: (server) => pending.set(server, { calledNs: recorder.now(), retried: failureOf(server) ?? failureOfTick() ?? 0 }),
    listenFailed: onFailure,
    emitting: (_resource, emitter, event, args) => event === 'error' && onErrorEvent(emitter, args[1]),
    serverListening(server) {
      const call = pending.get(server);
      pending.delete(server);
      if (call === undefined || counts.failures === 0) return;
      if (counts.successes++ < maxRecords) recorder.observe('listenedAfterFailure', siteOf(server), call);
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
