// Watches web streams. Their classes are patched when a file of the program mentions them, because loading them takes 3 ms.

import type { Loading } from '../loading/installLoading.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { ObstacleState } from '../obstacles/obstacles.ts';
import { getSymbolProperty, getterOf, guarded, withPropertiesOf } from '../patching/patchMethod.ts';
import { type GrowingBuffers, minExcess } from './growingBuffers.ts';
import type { EmitterTools } from './tools.ts';

/** Reading the global classes, or only their descriptors, would load them. */
const words = ['ReadableStream', 'WritableStream', 'TransformStream', 'ompressionStream', 'coderStream', 'pipeThrough', 'pipeTo', 'toWeb'];
// Captured at startup, because the program may replace them.
const { apply, defineProperty } = Reflect;
const { get, set } = WeakMap.prototype;

export function watchWebStreams(tools: EmitterTools, buffers: GrowingBuffers, { triggers, registerPatch }: Loading): void {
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
    guarded(() => recorder.withoutRecording(() => patchClasses(tools, buffers, registerPatch)));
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

/** No state of web streams is public. */
function stateOf(object: unknown, field: string): unknown {
  return dataProperty(getSymbolProperty(object as object, 'kState'), field);
}

function patchClasses({ patch, obstacles, stacks }: EmitterTools, buffers: GrowingBuffers, registerPatch: Loading['registerPatch']): void {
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
      const room = apply(desiredSize, self, []) ?? 0;
      if (room > -minExcess) return;
      const controller = isReadable ? self : stateOf(stateOf(self, 'stream'), 'controller');
      const mark = stateOf(controller, 'highWaterMark') as number;
      const queue = stateOf(controller, 'queue') as { readonly length: number };
      const size = Math.round(mark - room);
      if (size > minExcess * mark)
        buffers.written(self, { size, mark: Math.ceil(mark), isObjects: size <= queue.length, isReadable }, undefined);
    });
  };
  replaceGetter(web.TransformStream.prototype, 'writable', registerPatch, (transform, writable) => {
    const readable = stateOf(transform, 'readable') as object;
    apply(set, otherSide, [writable, readable]);
    apply(set, otherSide, [readable, writable]);
  });
  after(web.ReadableStream.prototype, 'pipeThrough', (_self, _args, readable) => watchOutput(readable as object));
  after(web.ReadableStream.prototype, 'pipeTo', (_self, args) => watchOutput(apply(get, otherSide, [args[0]])));
  after(web.WritableStream.prototype, 'getWriter', (writable) => watchOutput(apply(get, otherSide, [writable])));
  checkQueue(web.WritableStreamDefaultWriter.prototype, 'write', false);
  checkQueue(web.ReadableStreamDefaultController.prototype, 'enqueue', true);
}

/** `writable` is unknown for the transforms that wrap a stream of Node.js. */
function stateOfOutput(readable: object, writable: object | undefined): ObstacleState {
  if (stateOf(readable, 'reader') !== undefined || stateOf(readable, 'disturbed') || stateOf(readable, 'state') !== 'readable')
    return 'done';
  const isWriting = writable === undefined || dataProperty(stateOf(writable, 'inFlightWriteRequest'), 'promise') !== undefined;
  return isWriting ? 'unreadTransform' : 'none';
}
