// The source of the events of all emitters. Those of any library call `EventEmitter.init`.

import { subscribe } from '../base/guard.ts';
import { type Observer, observe } from '../base/patch.ts';
import { isObject } from '../base/properties.ts';
import type { Registry } from '../resources/registry.ts';
import { classOf } from './emitterClasses.ts';
import type { Feature, Tracer } from './feature.ts';
import { topicOf } from './topics.ts';

const name = 'emitters';

/** Whether frequent methods such as `emit` get wrappers. Under a debugger, a step into `emit` must lead to the listener. */
export function wrapsEvents({ contract }: Tracer): boolean {
  return contract.level !== 'watch' && !contract.isDebugged;
}

export const emitterSource: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { recorder, registry, stacks } = tracer;
    const EventEmitter = process.getBuiltinModule('node:events');
    const created = topicOf('emitterCreated');
    observe(name, EventEmitter, 'init', {
      before(emitter) {
        if (!isObject(emitter)) return;
        const type = classOf(emitter);
        if (!recorder.isFollowing) return;
        const resource = registry.add(emitter);
        // The constructor of a duplex stream can call it once for each side.
        if (resource.createdNs !== undefined) return;
        resource.createdNs = recorder.clock.time;
        resource.isSampled = type.sample.take(resource.createdNs);
        const isWatched = type.family !== undefined && (resource.isSampled || type.hasOwnWrites);
        if (!isWatched) return void created.publish(resource, emitter, type);
        const hasRoom = type.holdNewStream(resource, emitter);
        if (hasRoom) resource.origin = stacks.capture(type.created, 2);
        created.publish(hasRoom ? resource : undefined, emitter, type);
      },
    });
    subscribe(name, 'child_process', ({ process: child }) => {
      const resource = registry.of(child);
      if (resource === undefined) return;
      resource.isSampled = true;
      resource.origin = stacks.capture(classOf(child as object).created, 2);
      topicOf('childCreated').publish(resource, child as object);
    });
    if (wrapsEvents(tracer)) observeEvents(EventEmitter.prototype, registry);
  },
};

function observeEvents(prototype: object, registry: Registry): void {
  const [emitting, unheard, listening] = [topicOf('emitting'), topicOf('unheard'), topicOf('listening')];
  observe(name, prototype, 'emit', {
    needsFullDetail: true,
    raisesLimit: true,
    before(emitter, args) {
      const resource = registry.of(emitter);
      if (!resource?.isSampled) return;
      if (args[0] === 'close' && resource.createdNs !== undefined) classOf(emitter).noteClose();
      if (typeof args[0] === 'string') emitting.publish(resource, emitter, args[0], args);
    },
    after(emitter, args, wasHeard) {
      const resource = wasHeard === false ? registry.of(emitter) : undefined;
      if (resource !== undefined && typeof args[0] === 'string') unheard.publish(resource, emitter, args[0]);
    },
  });
  const onListener: Observer = {
    needsFullDetail: true,
    before: (emitter, args) =>
      typeof args[0] === 'string' && isObject(emitter) && listening.publish(registry.of(emitter), emitter, args[0]),
  };
  for (const method of ['on', 'addListener', 'prependListener']) observe(name, prototype, method, onListener);
  observe(name, EventTarget.prototype, 'addEventListener', {
    needsFullDetail: true,
    after: (target, args) => typeof args[0] === 'string' && topicOf('targetListening').publish(target, args[0]),
  });
}
