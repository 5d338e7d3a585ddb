// A small debugger: controls one thread through the Chrome DevTools Protocol.

import { EventEmitter, on, once } from 'node:events';
import type { Debugger, Runtime } from 'node:inspector';
import { columnEditsExpression } from '../../../src/model/contract/debugging.ts';
import { type ColumnEdits, editedColumn, originalColumn } from '../../../src/model/source/columnEdits.ts';

/** As VS Code is configured for a traced program. */
const skippedFiles = ['^node:', '/dist/\\w+\\.cjs$'];

export class Debuggee {
  readonly #write: (message: string) => void;
  readonly #events = new EventEmitter();
  readonly #stops = on(this.#events, 'Debugger.paused', { close: ['NodeRuntime.waitingForDisconnect'] });
  readonly #workers = on(this.#events, 'NodeWorker.attachedToWorker');
  readonly #scripts = new Map<string, Debugger.ScriptParsedEventDataType>();
  #lastId = 0;
  /** The stack at the last stop; empty after the end of the thread. */
  frames: readonly Debugger.CallFrame[] = [];

  constructor(write: (message: string) => void) {
    this.#write = write;
    this.#events.on('Debugger.scriptParsed', (script) => this.#scripts.set(script.scriptId, script));
  }

  /** The script of the last stop. */
  get script(): Debugger.ScriptParsedEventDataType {
    return this.#scripts.get(this.frames[0].location.scriptId)!;
  }

  receive(message: string): void {
    const { id, method, params, result, error } = JSON.parse(message);
    this.#events.emit(method ?? String(id), params ?? result, error);
  }

  async send<Result>(method: string, params: object = {}): Promise<Result> {
    this.#write(JSON.stringify({ id: ++this.#lastId, method, params }));
    const [result, error] = await once(this.#events, String(this.#lastId));
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  }

  async enable(): Promise<void> {
    await this.send('Debugger.enable');
    await this.send('Debugger.setAsyncCallStackDepth', { maxDepth: 32 });
    await this.send('Debugger.setBlackboxPatterns', { patterns: skippedFiles });
    await this.send('NodeRuntime.notifyWhenWaitingForDisconnect', { enabled: true });
  }

  /** Lets the thread run. Resolves with false if it ends instead of stopping. */
  async run(command: 'start' | 'resume' | 'stepOver' | 'stepInto' | 'stepOut'): Promise<boolean> {
    await this.send(command === 'start' ? 'Runtime.runIfWaitingForDebugger' : `Debugger.${command}`);
    const stop = (await this.#stops.next()).value?.[0];
    this.frames = stop?.callFrames ?? [];
    if (stop === undefined) return false;
    // V8 can't skip the scripts in Node's startup snapshot. VS Code leaves them like this.
    if (this.#scripts.get(this.frames[0].location.scriptId)?.url.startsWith('node:') === false || stop.data?.uncaught) return true;
    return this.run(stop.data?.uncaught === false ? 'resume' : 'stepOut');
  }

  async evaluate<Value = string>(expression: string, frame = 0): Promise<Value> {
    const request = { callFrameId: this.frames[frame].callFrameId, expression, returnByValue: true };
    const { result, exceptionDetails } = await this.send<Runtime.EvaluateReturnType>('Debugger.evaluateOnCallFrame', request);
    if (exceptionDetails !== undefined) throw new Error(result.description);
    return result.value;
  }

  /** Sets a breakpoint in the original source of the current script. Lines and columns count from 1. */
  async setBreakpoint(line: number, column = 1, condition = ''): Promise<void> {
    const columnNumber = editedColumn(await this.#columnEdits(), line, column) - 1;
    await this.send('Debugger.setBreakpointByUrl', { url: this.script.url, lineNumber: line - 1, columnNumber, condition });
  }

  /** The last stop in the original source, as `function line:column`. */
  async describeStop(): Promise<string> {
    const { functionName, location } = this.frames[0];
    const line = location.lineNumber + 1;
    return `${functionName} ${line}:${originalColumn(await this.#columnEdits(), line, location.columnNumber! + 1)}`;
  }

  /** Continues the thread, and attaches to the worker that it starts. */
  async resumeToWorker(): Promise<Debuggee> {
    await this.send('NodeWorker.enable', { waitForDebuggerOnStart: true });
    await this.send('Debugger.resume');
    const [{ sessionId }] = (await this.#workers.next()).value!;
    const worker = new Debuggee((message) => void this.send('NodeWorker.sendMessageToWorker', { sessionId, message }));
    this.#events.on('NodeWorker.receivedMessageFromWorker', ({ message }) => worker.receive(message));
    await worker.enable();
    return worker;
  }

  async #columnEdits(): Promise<ColumnEdits> {
    return JSON.parse(await this.evaluate(columnEditsExpression(this.script.url))) ?? {};
  }
}
