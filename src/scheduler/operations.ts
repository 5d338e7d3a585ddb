// Operations, such as a read, a socket or a timer, and their callbacks that are held back until their turn.

import { hashText } from '../model/schedule/random.ts';
import type { StepId } from '../model/schedule/schedule.ts';
import { type StepKind, stepTraits } from '../model/schedule/stepKinds.ts';
import { shortLocation } from '../model/trace/sourceLocation.ts';
import type { AnswerEnds } from './servers/answerEnds.ts';
import type { Site } from './sites.ts';
import type { VirtualTime } from './virtualTime.ts';
import type { WallClock } from './wallClock.ts';

export interface Operation {
  readonly id: string;
  readonly site: Site;
  readonly lineage: string;
  /** How many operations the thread had created before. */
  readonly serial: number;
  /** The cause of its next step. */
  cause: StepId | undefined;
  stepCount: number;
  /** In the order of arrival, which never changes. */
  readonly held: Callback[];
  /** The libuv handle, if it has one. A stream doesn't deliver data while it is not reading. */
  handle?: { readonly reading?: boolean };
  isClosed?: boolean;
  /** Of a stream: whether its end, or an error, has arrived. */
  hasEnded?: boolean;
  /** Of a stream that reads into a buffer of the program. No step has more bytes than fit into it. */
  userBuffer?: Uint8Array | undefined;
  /** Of a stream: gets its bytes when they arrive, which is before their step. */
  onBytes?: (bytes: Uint8Array) => void;
  /** Where the answers end, if this is a connection to a database. */
  answers?: AnswerEnds;
  /** Of a file operation that is called with a path. */
  path?: string;
  /** What the next step of a file operation does. */
  fileCall?: FileCall;
  /** Of a socket: the id of the server that has accepted it, or the address that it has dialed. */
  server?: string;
  /** Of an accepted socket: its other end, or null if that is not in this thread. */
  client?: Operation | null;
  /** Of a socket: the last step that has used it. */
  usedIn?: StepId;
  /** Of a write: the stream that it belongs to. */
  stream?: Operation | undefined;
  /** Of a worker: its ports, whose messages come before its exit. */
  ports?: Operation[];
  /** Whether another process or thread causes its callbacks. */
  isExternal?: boolean;
}

export interface FileCall {
  /** The native function, or the class of a job. */
  readonly name: string;
  /** Its path or descriptor. */
  readonly file: unknown;
  /** The arguments of the native function, unless the step is a part of a split operation. */
  readonly args?: readonly unknown[] | undefined;
  /** Set if the step writes the contents of a split operation. */
  readonly writtenBytes?: number | undefined;
  /** Set if this or a later step of the operation uses a further file. */
  readonly usesOtherFiles?: boolean;
}

export interface RunningStep {
  readonly id: StepId;
  readonly lineage: string;
  readonly site: Site;
  /** How many operations it has started. */
  operationCount: number;
  hasSent?: boolean;
}

export interface Arrival {
  readonly kind: StepKind;
  /** The arguments of the callback, unless it has bytes. */
  readonly args?: readonly unknown[];
  /** Bytes of a stream, which may be joined with those that follow, or split. */
  readonly bytes?: Uint8Array | undefined;
  /** Whether this is the end of a stream, or an error that ends it. */
  readonly isEnd?: boolean;
  /** Set if it has already taken its time, as what comes from a simulated network has. */
  readonly latencyMs?: number;
  /** Of a file operation that has yet to take place: the native function, and whether it changes a file. */
  readonly call?: string;
  readonly isChange?: boolean;
  /** Of a command: whether it has to wait for others. */
  readonly isBlocked?: (isDue: boolean) => boolean;
  readonly run: (bytes: Uint8Array | undefined) => void;
  /** Called instead of `run` if its handle is closed, or its run ends, before its turn. */
  readonly discard?: () => void;
}

export interface Latencies {
  /** The time until the operation's step with this index can run, in virtual milliseconds. */
  latencyOf(operation: Operation, index: number, arrival: Arrival): number;
  /** How long the thread pauses before the step. */
  pauseBefore(id: string, site: Site): number;
}

export interface Callback extends Arrival {
  readonly dueMs: number;
}

export function nextStepId({ id, stepCount }: Operation): StepId {
  return `${id}#${stepCount}`;
}

export class Operations {
  readonly #time: VirtualTime;
  readonly #wallClock: WallClock;
  readonly #delays: Latencies;
  readonly #onArrival: () => void;
  /** The number of operations so far. */
  count = 0;
  onCreate: ((operation: Operation) => void) | undefined;
  readonly #waiting = new Map<string, Operation>();
  /** Operations that are running in the thread pool. No step runs before they have arrived, so that their speed has no effect. */
  readonly inPool: Set<Operation> = new Set();
  /** The ids of streams whose end comes again in the schedule that is replayed. */
  readonly endingAgain: Set<string> = new Set();

  constructor(time: VirtualTime, wallClock: WallClock, delays: Latencies, onArrival: () => void) {
    this.#time = time;
    this.#wallClock = wallClock;
    this.#delays = delays;
    this.#onArrival = onArrival;
  }

  create(site: Site, cause: RunningStep | undefined): Operation {
    const id = `${site.key}.${++site.count}`;
    // What starts background steps varies from run to run.
    const isOwn = cause !== undefined && !cause.site.isBackground && !site.isBackground;
    const lineage = hashText(isOwn ? `${cause.lineage} ${++cause.operationCount} ${site.key}` : id).toString(36);
    const operation = { id, site, lineage, serial: this.count++, cause: cause?.id, stepCount: 0, held: [] };
    this.onCreate?.(operation);
    return operation;
  }

  /** Another process or thread causes the callbacks of this operation, in real time. */
  markExternal(operation: Operation): void {
    operation.isExternal = true;
    this.#wallClock.share();
  }

  hold(operation: Operation, arrival: Arrival): void {
    const { id, held, stepCount } = operation;
    // While the end is held, the program may start to read again. Whether the system then reports a second end is a matter of chance.
    if (arrival.isEnd && operation.hasEnded && !this.endingAgain.has(id)) return;
    if (arrival.isEnd) operation.hasEnded = true;
    if (arrival.bytes !== undefined) operation.onBytes?.(arrival.bytes);
    if (operation.isExternal || arrival.kind === 'message' || arrival.kind === 'connection') this.#time.endWait();
    const latencyMs = arrival.latencyMs ?? this.#delays.latencyOf(operation, stepCount + held.length, arrival);
    held.push({ ...arrival, dueMs: Math.max(held.at(-1)?.dueMs ?? 0, this.#time.nowMs + latencyMs) });
    this.inPool.delete(operation);
    this.#waiting.set(id, operation);
    this.#onArrival();
  }

  /** Returns the next callback, unless its stream is paused or messages or commands must come first. */
  peek({ held, handle, ports }: Operation): Callback | undefined {
    if (ports?.some((port) => port.held.length > 0)) return undefined;
    if (held[0]?.isBlocked?.(held[0].dueMs <= this.#time.nowMs)) return undefined;
    return held[0]?.kind === 'data' && handle?.reading === false ? undefined : held[0];
  }

  /** The operations that have a held callback. */
  holding(): readonly Operation[] {
    return [...this.#waiting.values()];
  }

  /** The operations for which {@link peek} has a callback. */
  ready(): readonly Operation[] {
    return this.holding().filter((operation) => this.peek(operation) !== undefined);
  }

  /** Forgets all callbacks that are held, because their run is over. */
  dropAll(): void {
    for (const { held } of this.#waiting.values()) for (const callback of held) callback.discard?.();
    this.#waiting.clear();
  }

  find(id: string): Operation | undefined {
    return this.#waiting.get(id);
  }

  /** Removes the next callback. With `length`, it has up to that many bytes, which must have arrived. */
  take(operation: Operation, length?: number): Callback {
    const { held, userBuffer } = operation;
    const wanted = length ?? held[0]!.bytes?.length;
    const callback = wanted === undefined ? held.shift()! : takeBytes(held, Math.min(wanted, userBuffer?.length ?? wanted));
    if (held.length === 0) this.#waiting.delete(operation.id);
    return callback;
  }

  /** As libuv does for a closed handle: drops its input, and completes its requests in the phase of close callbacks. */
  close(operation: Operation): void {
    operation.isClosed = true;
    const { held } = operation;
    for (const callback of held.splice(0)) {
      if (stepTraits[callback.kind].isInput) callback.discard?.();
      else held.push({ ...callback, dueMs: 0 });
    }
    if (held.length === 0) this.#waiting.delete(operation.id);
    for (const request of this.#waiting.values()) {
      if (request.stream === operation) request.held[0] = { ...request.held[0]!, kind: 'close' };
    }
  }
}

/** The chunks at the start of `held`, up to the first callback without bytes. */
export function leadingChunks(held: readonly Callback[]): readonly Callback[] {
  const end = held.findIndex(({ bytes }) => bytes === undefined);
  return end < 0 ? held : held.slice(0, end);
}

export function countBytes(held: readonly Callback[]): number {
  return held.reduce((sum, { bytes }) => sum + (bytes?.length ?? 0), 0);
}

/** The first `length` bytes of these chunks. */
export function joinBytes(chunks: readonly Callback[], length: number): Uint8Array {
  const joined = new Uint8Array(length);
  let offset = 0;
  for (const { bytes } of chunks) {
    if (offset >= length) break;
    joined.set(bytes!.subarray(0, length - offset), offset);
    offset += bytes!.length;
  }
  return joined;
}

function takeBytes(held: Callback[], length: number): Callback {
  if (held[0]!.bytes!.length === length) return held.shift()!;
  const taken = { ...held[0]!, bytes: joinBytes(held, length) };
  for (let missing = length; missing > 0;) {
    const chunk = held.shift()!;
    if (chunk.bytes!.length > missing) held.unshift({ ...chunk, bytes: chunk.bytes!.slice(missing) });
    missing -= chunk.bytes!.length;
  }
  return taken;
}

/** Such as `cp (backup.js:12)`. */
export function describeCall({ site }: Operation): string {
  const location = site.userCode ?? site.call;
  return location === null ? site.api : `${site.api} (${shortLocation(location)})`;
}
