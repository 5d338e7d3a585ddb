// The source of the calls on the streams of any library, which are known by their methods, and on child processes.

import { getPrototypeOf, isProxy } from '../base/intrinsics.ts';
import { type Observer, observe } from '../base/patch.ts';
import { dataProperty, definerOf, isObject } from '../base/properties.ts';
import type { Side } from '../resources/streamStates.ts';
import { classOf } from './emitterClasses.ts';
import { wrapsEvents } from './emitters.ts';
import type { Feature, Tracer } from './feature.ts';
import { type Events, topicOf } from './topics.ts';

const name = 'streams';

export const streamSource: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const observers = createObservers(tracer);
    const patch = (owner: object | undefined, method: keyof typeof observers): void => {
      const current = dataProperty(owner, method);
      const isWanted = wrapsEvents(tracer) || observers[method].needsFullDetail !== true;
      if (isWanted && current !== undefined && !isProxy(current)) observe(name, owner, method, observers[method]);
    };
    const addClass = (prototype: object): void => {
      patch(definerOf(prototype, 'write'), 'write');
      patch(definerOf(prototype, 'push'), 'push');
      // The last `pipe` is the legacy method of `Stream`.
      patch(definerOf(prototype, 'unpipe') ?? definerOf(prototype, 'push'), 'pipe');
      patch(definerOf(prototype, 'end'), 'end');
      patch(definerOf(prototype, 'destroy'), 'destroy');
    };
    // `Duplex` inherits from `Readable`, but has the methods of `Writable`, and they must stay equal.
    const { Writable, Duplex } = process.getBuiltinModule('node:stream');
    addClass(Writable.prototype);
    addClass(Duplex.prototype);
    patch(Duplex.prototype, 'destroy');
    return {
      emitterClassAdded: (prototype, { family }) => family && addClass(prototype),
      childCreated: (_resource, child) => patch(getPrototypeOf(child), 'kill'),
    };
  },
};

function createObservers({ recorder, registry, contract }: Tracer): Record<Events['calling'][2] | 'push' | 'pipe', Observer> {
  const calling = topicOf('calling');
  const onCall = (method: Events['calling'][2]): Observer => ({
    raisesLimit: true,
    needsFullDetail: method !== 'write',
    before(subject, args) {
      const resource = recorder.isFollowing ? registry.of(subject) : undefined;
      if (resource?.isSampled) calling.publish(resource, subject, method, args);
    },
  });
  const onFull = (stream: object, side: Side): void => {
    const fill = classOf(stream).family?.excessOf(stream, side);
    const resource = registry.of(stream);
    if (fill !== undefined) topicOf('overfilled').publish(resource, (stream as Record<Side, object | undefined>)[side] ?? stream, fill);
    else if (resource !== undefined && side === '_writableState') topicOf('filled').publish(resource);
  };
  const publishing = (method: Events['chunkAdded'][1], after: NonNullable<Observer['after']>): typeof after =>
    contract.instances === undefined
      ? after
      : (stream, ...rest) => {
          topicOf('chunkAdded').publish(stream, method);
          return after(stream, ...rest);
        };
  return {
    write: {
      ...onCall('write'),
      after: publishing('write', (stream, _args, hasRoom) => hasRoom === false && onFull(stream, '_writableState')),
    },
    // `push(null)` adds nothing, and ends each request of a server.
    push: {
      raisesLimit: true,
      after: publishing('push', (stream, args, hasRoom) => hasRoom === false && args[0] !== null && onFull(stream, '_readableState')),
    },
    pipe: {
      before: (source, args) => recorder.isFollowing && isObject(source) && isObject(args[0]) && topicOf('piping').publish(source, args[0]),
    },
    end: onCall('end'),
    destroy: onCall('destroy'),
    kill: onCall('kill'),
  };
}
