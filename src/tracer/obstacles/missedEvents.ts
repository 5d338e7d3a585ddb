// Records that code begins to wait for an event that its emitter has already emitted.

import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { streamState } from './obstacleStates.ts';

const webSocketOpen = 1;
const maxRecords = 10_000;
// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { create } = Object;
const { get, set } = WeakMap.prototype;

/** By event: the site that emitted it without a listener, or 0. */
type Unheard = Record<string, number>;

export class MissedEvents {
  readonly #recorder: Recorder;
  readonly #unheard = new WeakMap<object, Unheard>();
  #count = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  emittedUnheard(site: number, emitter: object, event: string): void {
    const known: Unheard | undefined = apply(get, this.#unheard, [emitter]);
    const sites: Unheard = known ?? create(null);
    sites[event] = site;
    if (known === undefined) apply(set, this.#unheard, [emitter, sites]);
  }

  listening(site: number, emitter: object, event: string): void {
    const sites: Unheard | undefined = apply(get, this.#unheard, [emitter]);
    const emitSite = sites?.[event] ?? 0;
    if ((emitSite === 0 && !hasPassed(emitter, event)) || this.#count++ >= maxRecords) return;
    if (sites !== undefined) sites[event] = 0;
    this.#recorder.observe('lateListener', site, { emitSource: emitSite });
  }
}

/** For events that streams, servers, child processes and the package `ws` emit once. It may also be about to be emitted. */
function hasPassed(emitter: object, event: string): boolean {
  const readable = streamState(emitter, '_readableState');
  const writable = streamState(emitter, '_writableState');
  if (event === 'end') return readable?.endEmitted === true;
  if (event === 'finish') return writable?.finished === true;
  if (event === 'listening') return !!dataProperty(emitter, '_handle');
  if (event === 'open') return dataProperty(emitter, '_readyState') === webSocketOpen || typeof dataProperty(emitter, 'fd') === 'number';
  const closes = dataProperty(emitter, '_closesGot');
  if (event === 'exit') return closes !== undefined && dataProperty(emitter, '_handle') === null;
  if (event !== 'close') return false;
  return closes === undefined ? (readable ?? writable)?.closeEmitted === true : closes === dataProperty(emitter, '_closesNeeded');
}
