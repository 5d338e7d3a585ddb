// The connection of a thread to the coordinator. It blocks, so that the thread does nothing while another one has the turn.

import { isMainThread } from 'node:worker_threads';
import type { Deed, Effect, Notice, Place, Question, Questions, Report } from '../../model/schedule/lockstep.ts';
import type { Internals, Methods } from '../internals.ts';
import type { TraceClock } from './enter.ts';

interface ControlPipe {
  readonly fd: number;
  connect(request: object, path: string): number;
  setBlocking(isOn: boolean): number;
  unref(): void;
}

interface NativeFiles {
  read(fd: number, buffer: Uint8Array, offset: number, length: number, position: number): number;
  writeBuffer(fd: number, buffer: Uint8Array, offset: number, length: number, position: null, request: undefined, context: object): number;
}

// Captured at startup, because the program may replace them.
const { parse, stringify } = JSON;
const { wait } = Atomics;
const { from: toBytes, concat } = Buffer;
const newline = 0x0a;

/** Create it before the functions of Node.js are replaced. */
export class Line {
  /** The virtual time of the thread. */
  nowMs: () => number = () => 0;
  /** Returns where the first write to a file was started that has yet to take place. */
  onNotice: (notice: Notice) => Place = () => null;
  /** Whether the thread has done something since its turn began that others may react to. */
  hasActed = false;
  /** The number of lines that the coordinator has got. */
  sentLines = 0;
  readonly #pipe: ControlPipe;
  readonly #files: NativeFiles;
  readonly #clock: TraceClock;
  readonly #end: () => void;
  readonly #buffer = Buffer.allocUnsafeSlow(1 << 16);
  #effects: Effect[] = [];
  #isExiting = false;

  /** @param end - ends the process, because the coordinator is gone */
  constructor({ binding }: Internals, path: string, clock: TraceClock, end: () => void) {
    const { Pipe, PipeConnectWrap, constants } = binding('pipe_wrap') as Methods & {
      readonly Pipe: new (type: unknown) => ControlPipe;
      readonly PipeConnectWrap: new () => object;
    };
    const files = binding('fs') as unknown as NativeFiles;
    this.#files = { read: files.read.bind(files), writeBuffer: files.writeBuffer.bind(files) };
    this.#clock = clock;
    this.#end = end;
    this.#pipe = new Pipe((constants as Methods).SOCKET);
    this.#pipe.connect(Object.assign(new PipeConnectWrap(), { oncomplete: () => undefined }), path);
    this.#pipe.setBlocking(true);
    this.#pipe.unref();
  }

  /** Sends a line, and returns the answer. */
  exchange<Answer>(message: object): Answer {
    this.#write(message);
    for (;;) {
      const answer = this.#read() as Answer | Notice;
      if (!Object.hasOwn(answer as object, 'noted')) return answer as Answer;
      this.#clock.advanceTo((answer as Notice).traceMs);
      const pendingWrite = this.onNotice(answer as Notice);
      this.#write({ effects: [], nowMs: this.nowMs(), traceMs: this.#clock.ms, pendingWrite } satisfies Report);
    }
  }

  tell(deed: Deed): void {
    this.#effects[this.#effects.length] = { ...deed, atMs: this.nowMs() };
    this.hasActed = true;
    this.#isExiting ||= deed.kind === 'exiting';
    if (this.#isExiting) this.flush();
  }

  ask<Kind extends keyof Questions>(kind: Kind, question: Questions[Kind][0]): Questions[Kind][1] {
    this.hasActed = true;
    return this.exchange(this.#report({ kind, ...question } as Question));
  }

  flush(): void {
    if (this.#effects.length > 0) this.#write(this.#report());
  }

  #report(question?: Question): Report {
    const effects = this.#effects;
    this.#effects = [];
    return { effects, nowMs: this.nowMs(), traceMs: this.#clock.ms, ...(question && { question }) };
  }

  #write(message: object): void {
    this.sentLines++;
    const bytes = toBytes(`${stringify(message)}\n`);
    for (let at = 0; at < bytes.length;) {
      const context: { errno?: number } = {};
      at += this.#files.writeBuffer(this.#pipe.fd, bytes, at, bytes.length - at, null, undefined, context);
      if (context.errno !== undefined) this.#hangUp();
    }
  }

  #read(): unknown {
    const parts: Buffer[] = [];
    for (;;) {
      const length = this.#readSome();
      if (length === 0) this.#hangUp();
      const isLast = this.#buffer[length - 1] === newline;
      if (isLast && parts.length === 0) return parse(this.#buffer.toString('utf8', 0, length));
      parts[parts.length] = toBytes(this.#buffer.subarray(0, length));
      if (isLast) return parse(concat(parts).toString());
    }
  }

  #readSome(): number {
    try {
      return this.#files.read(this.#pipe.fd, this.#buffer, 0, this.#buffer.length, -1);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EINTR' ? this.#readSome() : 0;
    }
  }

  /** A worker waits for its parent to stop it. Unlike a read, this wait can be interrupted. */
  #hangUp(): never {
    if (isMainThread) this.#end();
    for (;;) wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  }
}
