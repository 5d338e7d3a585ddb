// Records which synchronous function of the user a port, socket, channel or server is about to call: see transform/listeners.ts.

import { factProbes } from '../../../model/source/factProbes.ts';
import { guarded } from '../../base/guard.ts';
import { getOwnPropertyDescriptor, isProxy } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { ReturnsItsArgument } from '../../base/promiseStamp.ts';
import { dataProperty, isObject, ownerOf, symbolOf } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';

/** The fields used of Node's `EventEmitter` and `Readable`. */
interface Emitter {
  readonly _events?: Readonly<Record<string, unknown>>;
  readonly _readableState?: { readonly flowing: boolean | null; readonly length: number; readonly sync: boolean };
}

/** The fields used of the list in which an `EventTarget` keeps the listeners of an event. */
interface ListenerList {
  readonly size: number;
  readonly next?: { readonly listener: unknown };
}

const { isAsyncFunction } = util.types;

/** Has the site at which the function was first passed as a listener. */
class SiteStamp extends ReturnsItsArgument {
  readonly #site: number;

  constructor(listener: object, site: number) {
    super(listener);
    this.#site = site;
  }

  static of(value: unknown): number {
    return typeof value === 'function' && #site in value ? (value as SiteStamp).#site : 0;
  }
}

/** Looks at the listeners before each call, because they can change. If there are several, none is recorded. Does nothing at level `watch`. */
export class Listeners {
  readonly #recorder: Recorder;
  /** By port: the `Worker` that emits its messages. */
  readonly #workers = new WeakMap<object, Emitter>();
  /** By stream: the interface of `node:readline` that reads it. */
  readonly #lineReaders = new WeakMap<object, Emitter>();
  #hasSites = false;
  #eventsSymbol: symbol | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** Extends a probe by the kind `listenerPassed`. */
  extendProbe(other: LockProbe): LockProbe {
    return (site, kind, operands) => {
      if (factProbes[kind] !== 'listenerPassed') return other(site, kind, operands);
      if (this.#recorder.hasFullDetail) guarded('messages', () => this.#stamp(operands[0], site));
      return operands;
    };
  }

  #stamp(listener: unknown, site: number): void {
    if (typeof listener !== 'function' || SiteStamp.of(listener) !== 0 || isAsyncFunction(listener)) return;
    new SiteStamp(listener, site);
    this.#hasSites = true;
  }

  followWorker(port: object, worker: object): void {
    this.#workers.set(port, worker);
  }

  followLineReader(reader: object): void {
    const input = dataProperty(reader, 'input');
    if (isObject(input)) this.#lineReaders.set(input, reader);
  }

  beforeMessage(port: object): void {
    if (!this.#isActive) return;
    const worker = this.#workers.get(port);
    this.#record(worker === undefined ? this.#listenerOfPort(port) : worker._events?.message);
  }

  /** Unless the stream flows and has no backlog, it calls its listener later. */
  beforeData(handle: object): void {
    if (!this.#isActive) return;
    const stream = (ownerOf(handle) ?? {}) as Emitter;
    const { _events: events, _readableState: state } = stream;
    const listener = SiteStamp.of(events?.data) === 0 ? this.#lineReaders.get(stream)?._events?.line : events?.data;
    if (SiteStamp.of(listener) !== 0 && state?.flowing === true && state.length === 0 && !state.sync) this.#record(listener);
  }

  /** Node.js emits each message of an IPC channel in a tick of its own. */
  beforeChannelRead(owner: Emitter, resources: Tracer['resources']): void {
    if (!this.#isActive || SiteStamp.of(owner._events?.message) === 0) return;
    resources.watchOwnTicks(({ args }: { readonly args?: readonly unknown[] }) => {
      if (args?.[0] === 'message') this.#record(owner._events?.message);
    });
  }

  beforeConnection(server: object): void {
    if (this.#isActive) this.#record((ownerOf(server) as Emitter | undefined)?._events?.connection);
  }

  get #isActive(): boolean {
    return this.#hasSites && this.#recorder.hasFullDetail;
  }

  #listenerOfPort(port: object): unknown {
    this.#eventsSymbol ??= symbolOf(port, 'kEvents');
    const list = this.#eventsSymbol && (port as Record<symbol, ReadonlyMap<string, ListenerList>>)[this.#eventsSymbol]?.get('message');
    const listener = list?.size === 1 ? list.next?.listener : undefined;
    if (typeof listener !== 'function' || SiteStamp.of(listener) !== 0 || isProxy(listener)) return listener;
    // Node.js wraps the function that is assigned to `onmessage`.
    return getOwnPropertyDescriptor(listener, 'handler')?.value;
  }

  #record(listener: unknown): void {
    const site = SiteStamp.of(listener);
    if (site !== 0) this.#recorder.begin().listener(site);
  }
}

export const listenersOf: (tracer: Tracer) => Listeners = shared(({ recorder }) => new Listeners(recorder));
