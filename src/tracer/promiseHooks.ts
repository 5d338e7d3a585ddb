// Installs V8's promise hooks for the duration of the recording.

import type { Recorder } from './recorder.ts';

export interface PromiseHooks {
  init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void;
  settled(promise: Promise<unknown>): void;
  before?(promise: Promise<unknown>): void;
  after?(promise: Promise<unknown>): void;
}

export function installPromiseHooks({ init, settled, before, after }: PromiseHooks, recorder: Recorder): void {
  // Loaded only here, because the light level usually doesn't need the module.
  // Not `createHook`: the function that it returns uses the array iterator, which the program may have replaced.
  const { onInit, onBefore, onAfter, onSettled } = process.getBuiltinModule('node:v8').promiseHooks;
  const stops = [onInit(init), before && onBefore(before), after && onAfter(after), onSettled(settled)];
  recorder.onEnded = () => {
    for (let index = 0; index < stops.length; index++) stops[index]?.();
  };
}
