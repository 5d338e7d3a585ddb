// Gives each async resource of Node.js an operation when it is created.

import { createHook, executionAsyncResource } from 'node:async_hooks';
import files from 'node:fs';
import { Server } from 'node:net';
import type { StepKind } from '../../model/schedule/stepKinds.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { LoopParts } from '../loop/phases.ts';
import type { Operation } from '../operations.ts';
import type { Site, Sites } from '../sites.ts';

export interface Resource {
  readonly type: string;
  readonly traits: ResourceType;
  readonly operation: Operation;
}

/** These start their operation in a later tick, which has no user code on its stack. */
const deferringCalls = [
  [Server.prototype, 'listen'],
  [files, 'createReadStream'],
  [files, 'createWriteStream'],
] as const;

type Listener = (resource: object, known: Resource, asyncId: number) => void;

interface ResourceType {
  /** The kind of its callbacks, except for the close callback. */
  readonly kind: StepKind;
  /**
   * What causes them. `pool`: the thread pool. `external`: another process or thread. `connect` and `write`: a request on a
   * stream. `peer`: a socket or port in this thread or another. `self`: nothing that takes time.
   */
  readonly source: 'pool' | 'external' | 'connect' | 'write' | 'peer' | 'self';
}

const job: ResourceType = { kind: 'completion', source: 'pool' };

/** The types of Node's async resources whose callbacks are scheduled. All others run when they arrive. */
const types: Readonly<Record<string, ResourceType>> = {
  FSREQCALLBACK: job,
  GETADDRINFOREQWRAP: job,
  GETNAMEINFOREQWRAP: job,
  ZLIB: job,
  QUERYWRAP: { kind: 'completion', source: 'external' },
  TCPWRAP: { kind: 'data', source: 'peer' },
  PIPEWRAP: { kind: 'data', source: 'peer' },
  TLSWRAP: { kind: 'data', source: 'external' },
  UDPWRAP: { kind: 'data', source: 'external' },
  TCPSERVERWRAP: { kind: 'connection', source: 'self' },
  PIPESERVERWRAP: { kind: 'connection', source: 'self' },
  TCPCONNECTWRAP: { kind: 'completion', source: 'connect' },
  PIPECONNECTWRAP: { kind: 'completion', source: 'connect' },
  WRITEWRAP: { kind: 'notification', source: 'write' },
  SHUTDOWNWRAP: { kind: 'notification', source: 'write' },
  MESSAGEPORT: { kind: 'message', source: 'peer' },
  SIGNALWRAP: { kind: 'notification', source: 'self' },
  FSEVENTWRAP: { kind: 'change', source: 'external' },
  STATWATCHER: { kind: 'change', source: 'external' },
  PROCESSWRAP: { kind: 'exit', source: 'external' },
  WORKER: { kind: 'exit', source: 'external' },
};

/** Types that are not scheduled, and whose work in native code takes real time. */
const nativeWork: readonly { readonly prefix: string; readonly name: string }[] = [
  { prefix: 'HTTP2SESSION', name: 'HTTP/2' },
  { prefix: 'QUIC_', name: 'QUIC' },
  { prefix: 'DTLS_', name: 'DTLS' },
  { prefix: 'LOCKS', name: 'Web Locks' },
];

export class Resources {
  onTick: ((tick: object) => void) | undefined;
  /** Gets the type of each new resource but promises, ticks and timers. If it returns false, the resource is not scheduled. */
  admits: ((type: string) => boolean) | undefined;
  onNativeWork: ((name: string) => void) | undefined;
  readonly #parts: LoopParts;
  readonly #sites: Sites;
  readonly #known = new WeakMap<object, Resource>();
  /** Servers by async id, because their connections are created in native code. */
  readonly #servers = new Map<number, Operation>();
  /** The site of the running one of the {@link deferringCalls}, and those of the ticks that they have scheduled. */
  #deferring: Site | undefined;
  readonly #deferredSites = new WeakMap<object, Site>();
  readonly #listeners: Listener[] = [];

  constructor(parts: LoopParts, sites: Sites) {
    this.#parts = parts;
    this.#sites = sites;
  }

  get(resource: object): Resource | undefined {
    return this.#known.get(resource);
  }

  onCreate(listener: Listener): void {
    this.#listeners.push(listener);
  }

  /** Schedules the callbacks of a channel to the parent, which was opened before the scheduler started. */
  adopt(resource: object, type: string): void {
    const { operations } = this.#parts;
    const operation = operations.create(this.#sites.derive('the parent', undefined, false), undefined);
    operations.markExternal(operation);
    this.#known.set(resource, { type, traits: findResourceType(type)!, operation });
  }

  /** The handle of a `BoundSocket` is created as a client's, and becomes a server when it listens. */
  noteListening(handle: { getAsyncId(): number }): void {
    const known = this.#known.get(handle);
    if (known?.traits.kind !== 'data') return;
    const type = known.type === 'TCPWRAP' ? 'TCPSERVERWRAP' : 'PIPESERVERWRAP';
    this.#add(handle.getAsyncId(), type, 0, handle);
  }

  /** While a hook with `before` is enabled, Node.js makes all callbacks through its trampoline. */
  enable(): void {
    const hook = {
      trackPromises: false,
      init: (asyncId: number, type: string, triggerId: number, resource: object): void => this.#add(asyncId, type, triggerId, resource),
      before: (): void => this.#parts.timers.onCallback(executionAsyncResource()),
    };
    createHook(hook).enable();
    for (const [owner, name] of deferringCalls) {
      intercept(owner, name, (call, self, args) => {
        this.#deferring = this.#sites.current(name, this.#parts.steps.running?.site);
        try {
          return Reflect.apply(call, self, args);
        } finally {
          this.#deferring = undefined;
        }
      });
    }
  }

  #add(asyncId: number, type: string, triggerId: number, resource: object): void {
    if (type === 'TickObject') this.onTick?.(resource);
    if (type === 'TickObject' && this.#deferring !== undefined) this.#deferredSites.set(resource, this.#deferring);
    if (type === 'TickObject' || type === 'PROMISE') return;
    const { time, timers, operations } = this.#parts;
    if (type === 'Timeout' || type === 'Immediate') return timers.onCreate(type, resource);
    if (this.admits?.(type) === false) return;
    const work = nativeWork.find(({ prefix }) => type.startsWith(prefix));
    if (work !== undefined) {
      time.stopSkipping();
      this.onNativeWork?.(work.name);
    }
    const traits = findResourceType(type);
    // Node.js gives a reused socket a new async id, with another object as its resource.
    if (traits === undefined || resource.constructor?.name === 'ReusedHandle') return;
    const known = { type, traits, operation: this.#createOperation(type, traits, triggerId) };
    this.#known.set(resource, known);
    if (traits.kind === 'connection') this.#servers.set(asyncId, known.operation);
    if (traits.kind === 'data') known.operation.handle = resource;
    if (traits.source === 'external') operations.markExternal(known.operation);
    for (const listener of this.#listeners) listener(resource, known, asyncId);
  }

  #createOperation(type: string, { source }: ResourceType, triggerId: number): Operation {
    const { steps, operations } = this.#parts;
    // Whether a write completes at once depends on the buffers of the system, so a replay can't expect its callback.
    // A connection is reported as a step of its socket.
    if (source === 'write' || source === 'connect') return operations.create(this.#sites.derive(type, undefined), steps.running);
    const caller = this.#deferredSites.get(executionAsyncResource());
    if (caller !== undefined) return operations.create(this.#sites.derive(type, caller), steps.running);
    const server = steps.running === undefined ? this.#servers.get(triggerId) : undefined;
    if (server === undefined) return steps.startOperation(type);
    return { ...operations.create(this.#sites.derive(type, server.site), undefined), server: server.id, client: null };
  }
}

/** The jobs of `node:crypto` end in REQUEST. */
function findResourceType(type: string): ResourceType | undefined {
  if (Object.hasOwn(types, type)) return types[type];
  return /^[A-Z\d]+REQUEST$/.test(type) && type !== 'HTTPCLIENTREQUEST' ? job : undefined;
}
