// Watches web streams. Their classes are patched when a file of the program mentions them, because loading them takes 3 ms.

import type { Loading } from '../loading/installLoading.ts';
import type { ObstacleState } from '../features/hangs/obstacles.ts';
import { getterOf, guarded, withPropertiesOf } from '../base/patchMethod.ts';
import { hasRequest, type WebStreamThings, webStateOf } from '../features/history/webStreamThings.ts';
import { type GrowingBuffers, minExcess } from '../features/hangs/growingBuffers.ts';
import type { EmitterTools } from '../features/hangs/tools.ts';

/** Reading the global classes, or only their descriptors, would load them. */
const words = ['ReadableStream', 'WritableStream', 'TransformStream', 'ompressionStream', 'coderStream', 'pipeThrough', 'pipeTo', 'toWeb'];
// Captured at startup, because the program may replace them.
const { apply, defineProperty } = Reflect;
const { get, set } = WeakMap.prototype;

export function watchWebStreams(
  tools: EmitterTools,
  buffers: GrowingBuffers,
  things: WebStreamThings,
  { triggers, registerPatch }: Loading,
): void {
  let isPatched = false;
  const install = (): void => {
    if (isPatched) return;
    isPatched = true;
    const { recorder } = tools;
    const wasSuppressed = recorder.isSuppressed;
    // These modules create a promise that the streams of the program wait for, so it needs a record.
    recorder.isSuppressed = false;
    guarded(() => process.getBuiltinModule('node:stream/web'));
    recorder.isSuppressed = wasSuppressed;
    guarded(() => recorder.withoutRecording(() => patchClasses(tools, buffers, things, registerPatch)));
  };
  triggers.add(/^node:stream\/web$/, install);
  triggers.addForWords(words, install);
}

function replaceGetter(
  owner: object,
  name: string,
  registerPatch: Loading['registerPatch'],
  onRead: (self: object, value: object) => void,
): void {
  const original = getterOf<object>(owner, name);
  const { read } = {
    read(this: object): object {
      const value = apply(original, this, []);
      guarded(() => onRead(this, value));
      return value;
    },
  };
  registerPatch(withPropertiesOf(original, read), original);
  defineProperty(owner, name, { get: read });
}

function patchClasses(
  { patch, obstacles, stacks }: EmitterTools,
  buffers: GrowingBuffers,
  things: WebStreamThings,
  registerPatch: Loading['registerPatch'],
): void {
  const web = process.getBuiltinModule('node:stream/web');
  const capture = stacks.createCapture();
  /** The two sides of each transform stream lead to each other. */
  const otherSide = new WeakMap<object, object>();
  const read = (readable: object): ObstacleState => stateOfOutput(readable, apply(get, otherSide, [readable]));
  const siteHere = (): number => stacks.siteOf(capture(1)?.[0]);
  const watchOutput = (readable: object | undefined): void => {
    const site = readable === undefined || read(readable) === 'done' ? 0 : siteHere();
    if (site !== 0) obstacles.watch(readable!, site, read);
  };
  const after = (owner: object, name: string, action: (self: object, args: readonly unknown[], result: unknown) => void): void =>
    patch(owner, name, (original) => ({
      method(this: object, ...args) {
        const result = apply(original, this, args);
        try {
          action(this, args, result);
        } catch {
          // The state differs in this version of Node.js.
        }
        return result;
      },
    }));
  const checkQueue = (owner: object, name: string, isReadable: boolean): void => {
    const desiredSize = getterOf<number | null>(owner, 'desiredSize');
    after(owner, name, (self) => {
      things.used(webStateOf(self, 'stream') as object, 'write');
      const room = apply(desiredSize, self, []) ?? 0;
      if (room > -minExcess) return;
      const controller = isReadable ? self : webStateOf(webStateOf(self, 'stream'), 'controller');
      const mark = webStateOf(controller, 'highWaterMark') as number;
      const queue = webStateOf(controller, 'queue') as { readonly length: number };
      const size = Math.round(mark - room);
      if (size > minExcess * mark)
        buffers.written(self, { size, mark: Math.ceil(mark), isObjects: size <= queue.length, isReadable }, undefined);
    });
  };
  replaceGetter(web.TransformStream.prototype, 'writable', registerPatch, (transform, writable) => {
    const readable = webStateOf(transform, 'readable') as object;
    apply(set, otherSide, [writable, readable]);
    apply(set, otherSide, [readable, writable]);
  });
  after(web.ReadableStream.prototype, 'pipeThrough', (self, _args, readable) => {
    watchOutput(readable as object);
    things.used(self, 'pipe');
    things.created(readable as object);
  });
  after(web.ReadableStream.prototype, 'pipeTo', (self, args) => {
    watchOutput(apply(get, otherSide, [args[0]]));
    things.used(self, 'pipe');
    things.used(args[0] as object, 'pipe', 'target');
  });
  after(web.ReadableStream.prototype, 'tee', (_self, _args, branches) => {
    things.created((branches as object[])[0]!);
    things.created((branches as object[])[1]!);
  });
  after(web.ReadableStream.prototype, 'getReader', (self) => things.used(self, 'listen', 'getReader'));
  after(web.WritableStreamDefaultWriter.prototype, 'close', (self) => things.used(webStateOf(self, 'stream') as object, 'end'));
  after(web.WritableStream.prototype, 'getWriter', (writable) => watchOutput(apply(get, otherSide, [writable])));
  checkQueue(web.WritableStreamDefaultWriter.prototype, 'write', false);
  checkQueue(web.ReadableStreamDefaultController.prototype, 'enqueue', true);
}

/** `writable` is unknown for the transforms that wrap a stream of Node.js. */
function stateOfOutput(readable: object, writable: object | undefined): ObstacleState {
  if (webStateOf(readable, 'reader') !== undefined || webStateOf(readable, 'disturbed') || webStateOf(readable, 'state') !== 'readable')
    return 'done';
  const isWriting = writable === undefined || hasRequest(writable, 'inFlightWriteRequest');
  return isWriting ? 'unreadTransform' : 'none';
}
