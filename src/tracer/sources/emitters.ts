// Watches the event emitters and streams of any library. They all call `EventEmitter.init`, and a stream is known by its methods.

import type { LaunchContract } from '../../model/contract/launch.ts';
import type { Loading } from '../loading/installLoading.ts';
import { type Spelling, spelledName } from '../features/messages/names/nameTexts.ts';
import { guarded, patchMethod } from '../base/patchMethod.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { WorkOrigins } from '../features/calls/workOrigins.ts';
import { EmitterThings } from '../features/history/streamHistory.ts';
import { ListenerCounts } from '../features/history/listenerCounts.ts';
import type { Things } from '../features/history/history.ts';
import { WebStreamThings } from '../features/history/webStreamThings.ts';
import { GrowingBuffers } from '../features/hangs/growingBuffers.ts';
import { MissedEvents } from '../features/hangs/missedEvents.ts';
import { patchEvents } from '../features/hangs/patchEvents.ts';
import { createPatcher, type EmitterTools, ownerOf, RemovablePatches } from '../features/hangs/tools.ts';
import { WatchedStreams } from '../features/hangs/blockedStreams.ts';
import { watchWebStreams } from './webStreams.ts';

type OnInstance = (emitter: object) => void;

const maxHeldStreams = 16;
/** Node.js spells these itself, when it listens to a stream or a signal for the program. */
const eventsOfNode = ['abort', 'close', 'data', 'drain', 'end', 'error', 'finish', 'readable', 'unpipe'];
// Captured at startup, because the program may replace them.
const { apply, getPrototypeOf } = Reflect;
const { get, set } = WeakMap.prototype;
const workerClasses = new WeakMap<object, true>();

interface Dependencies extends Pick<EmitterTools, 'recorder' | 'stacks' | 'obstacles'> {
  readonly contract: LaunchContract;
  readonly things: Things;
  readonly workOrigins: WorkOrigins;
  readonly loading: Loading;
  readonly spelling: Spelling | undefined;
}

/** @returns a function that removes or restores the wrappers of `emit` and `on` */
export function installEmitters({
  contract,
  recorder,
  stacks,
  obstacles: all,
  things,
  workOrigins,
  loading,
  spelling,
}: Dependencies): (isInPlace: boolean) => void {
  const EventEmitter = process.getBuiltinModule('node:events');
  const patch = createPatcher(loading.registerPatch);
  const nameEvent = (event: string): string =>
    spelling === undefined ? '' : eventsOfNode.includes(event) ? event : spelledName(event, spelling);
  const tools: EmitterTools = { recorder, stacks, patch, nameEvent, obstacles: all.createGroup(maxHeldStreams) };
  const buffers = new GrowingBuffers(recorder, stacks);
  const ofEvents = new RemovablePatches(patch);
  // Under a debugger, a step into `emit` must lead to the listener.
  const events = contract.level === 'watch' || contract.isDebugged ? undefined : new MissedEvents(tools);
  const emitterThings = new EmitterThings({ ...tools, patch: events === undefined ? () => {} : ofEvents.patch }, things);
  const streams = new WatchedStreams(tools, buffers, emitterThings);
  if (events !== undefined) {
    const counts = new ListenerCounts(tools, things);
    patchEvents(EventEmitter.prototype, ofEvents.patch, events, emitterThings, counts);
    guarded(() => counts.watchEventTargets(ofEvents.patch));
  }
  const byClass = new WeakMap<object, OnInstance>();
  const addClass = (prototype: object): OnInstance => {
    watchWorkerHeaps(prototype, recorder, loading);
    const onStream = streams.addClass(prototype);
    const onEmitter = events?.addClass();
    const onOrigin = workOrigins.addClass();
    const onInstance: OnInstance = (emitter) => {
      if (!recorder.hasFullDetail || recorder.isSuppressed) return;
      onOrigin();
      onEmitter?.(emitter);
      onStream?.(emitter);
    };
    apply(set, byClass, [prototype, onInstance]);
    return onInstance;
  };
  patch(EventEmitter, 'init', (init) => ({
    method(this: object) {
      try {
        const prototype = getPrototypeOf(this)!;
        (apply(get, byClass, [prototype]) ?? addClass(prototype))(this);
      } catch {
        // Node.js reports a receiver that is no object.
      }
      // biome-ignore lint/complexity/noArguments: a rest parameter would be allocated for each call
      return apply(init, this, arguments);
    },
  }));
  guarded(() => watchWebStreams(tools, buffers, new WebStreamThings(tools, things), loading));
  return (isInPlace) => ofEvents.setInPlace(isInPlace);
}

/** The error that Node.js emits for this may be handled, and then leaves no other record. */
function watchWorkerHeaps(prototype: object, recorder: Recorder, { registerPatch }: Loading): void {
  const owner = ownerOf(prototype, 'getHeapSnapshot');
  const onExit = owner && Object.getOwnPropertySymbols(owner).find(({ description }) => description === 'kOnExit');
  if (owner === undefined || onExit === undefined || apply(get, workerClasses, [owner])) return;
  apply(set, workerClasses, [owner, true]);
  patchMethod(owner, onExit, registerPatch, (worker, args, proceed) => {
    if (args[1] === 'ERR_WORKER_OUT_OF_MEMORY')
      guarded(() => recorder.observe('workerOutOfMemory', 0, { threadId: (worker as { threadId: number }).threadId }));
    return proceed();
  });
}
