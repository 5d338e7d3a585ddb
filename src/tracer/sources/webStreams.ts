// The source of the calls on web streams. They are patched when a file of the program mentions them, because loading them takes 3 ms.

import type { ThingStep } from '../../model/kinds/thingKinds.ts';
import { guarded } from '../base/guard.ts';
import { apply } from '../base/intrinsics.ts';
import { type Observer, observe, observeGetter } from '../base/patch.ts';
import { getterOf, isObject } from '../base/properties.ts';
import { minExcess } from '../resources/states.ts';
import { otherSides, webStateOf } from '../resources/webStreamStates.ts';
import type { Feature } from './feature.ts';
import { checkOnce } from './shapes.ts';
import { topicOf } from './topics.ts';

const name = 'web streams';
/** Reading the global classes, or only their descriptors, would load them. */
const words = ['ReadableStream', 'WritableStream', 'TransformStream', 'ompressionStream', 'coderStream', 'pipeThrough', 'pipeTo', 'toWeb'];

export const webStreamSource: Feature = {
  name,
  level: 'watch',
  start({ recorder, loading }) {
    let isPatched = false;
    const install = (): void => {
      if (isPatched) return;
      isPatched = true;
      const wasSuppressed = recorder.isSuppressed;
      // These modules create a promise that the streams of the program wait for, so it needs a record.
      recorder.isSuppressed = false;
      guarded(name, () => process.getBuiltinModule('node:stream/web'));
      recorder.isSuppressed = wasSuppressed;
      recorder.withoutRecording(patchClasses);
    };
    loading?.triggers.add(name, /^node:stream\/web$/, install);
    loading?.triggers.addForWords(name, words, install);
  },
};

/** The arguments may be invalid, because some methods reject their promise instead of throwing. */
function patchClasses(): void {
  const web = process.getBuiltinModule('node:stream/web');
  const after = (owner: object, method: string, action: NonNullable<Observer['after']>): void =>
    observe(name, owner, method, { after: action });
  const created = (stream: unknown, method: 'tee' | 'pipeThrough'): unknown =>
    topicOf('webStreamCreated').publish(stream as object, method);
  const used = (stream: unknown, step: ThingStep, detail?: string): unknown =>
    isObject(stream) && topicOf('webStreamUsed').publish(stream, step, detail);
  const fed = (readable: unknown): unknown => isObject(readable) && topicOf('webTransformFed').publish(readable);
  const checkQueue = (owner: object, method: string, isReadable: boolean): void => {
    const desiredSize = getterOf<number | null>(owner, 'desiredSize');
    after(owner, method, (self) => {
      const stream = webStateOf(self, 'stream');
      if (stream === undefined) return;
      used(stream, 'write');
      const room = apply(desiredSize, self, []) ?? 0;
      if (room > -minExcess) return;
      const controller = isReadable ? self : webStateOf(stream, 'controller');
      const mark = webStateOf(controller, 'highWaterMark') as number;
      const queue = webStateOf(controller, 'queue') as { readonly length: number };
      const size = Math.round(mark - room);
      if (size > minExcess * mark)
        topicOf('overfilled').publish(undefined, self, { size, mark: Math.ceil(mark), isObjects: size <= queue.length, isReadable });
    });
  };

  observeGetter(name, web.TransformStream.prototype, 'writable', {
    after(transform, _args, writable) {
      const readable = webStateOf(transform, 'readable') as object;
      otherSides.set(writable as object, readable).set(readable, writable as object);
    },
  });
  after(web.ReadableStream.prototype, 'pipeThrough', (self, _args, readable) => {
    fed(readable);
    used(self, 'pipe');
    created(readable, 'pipeThrough');
  });
  after(web.ReadableStream.prototype, 'pipeTo', (self, args) => {
    fed(otherSides.get(args[0] as object));
    used(self, 'pipe');
    used(args[0], 'pipe', 'target');
  });
  after(web.ReadableStream.prototype, 'tee', (_self, _args, branches) => {
    created((branches as object[])[0], 'tee');
    created((branches as object[])[1], 'tee');
  });
  after(web.ReadableStream.prototype, 'getReader', (self) => {
    checkOnce('ReadableStream', self);
    used(self, 'listen', 'getReader');
  });
  after(web.WritableStreamDefaultWriter.prototype, 'close', (self) => used(webStateOf(self, 'stream'), 'end'));
  after(web.WritableStream.prototype, 'getWriter', (writable) => fed(otherSides.get(writable)));
  checkQueue(web.WritableStreamDefaultWriter.prototype, 'write', false);
  checkQueue(web.ReadableStreamDefaultController.prototype, 'enqueue', true);
}
