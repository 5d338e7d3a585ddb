// Talks to the debug adapter for recordings as an editor does.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { RecordingAdapter } from '../../../src/extension/recording/recordingAdapter.ts';
import { findInWorkspace } from '../../../src/extension/workspacePath.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import type { RecordingStart } from '../../../src/protocol/recordingStart.ts';
import type { Motion } from '../../../src/protocol/steppingSource.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';

export async function openSource(trace: string): Promise<TimelineSource> {
  const source = openRun(readRecordedRun(trace), async () => undefined)();
  await source.whenComplete();
  return source;
}

export class DebugClient {
  readonly asked: string[] = [];
  readonly changed: string[] = [];
  stopped!: DebugProtocol.StoppedEvent['body'];
  readonly #folder: string;
  readonly #pending: ((response: DebugProtocol.Response) => void)[] = [];
  #adapter!: RecordingAdapter;

  /** `folder` is the workspace. The user refuses files outside of it. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  async start(source: TimelineSource, start: RecordingStart = {}): Promise<this> {
    const folders = [this.#folder];
    this.#adapter = new RecordingAdapter(source, (await source.startStepping(start))!, {
      folders,
      inWorkspace: (path) => findInWorkspace(folders, path) && path,
      confirm: async (path) => {
        this.asked.push(path);
        return null;
      },
      onCursor: () => undefined,
      onChangedSource: (path) => this.changed.push(path),
    });
    this.#adapter.onDidSendMessage((sent) => {
      const message = sent as DebugProtocol.Response & DebugProtocol.Event;
      if (message.type === 'response') this.#pending[message.request_seq - 1]!(message);
      else if (message.event === 'stopped') this.stopped = message.body;
    });
    for (const command of ['initialize', 'launch', 'configurationDone']) await this.request(command);
    return this;
  }

  request(command: string, args: object = {}): Promise<DebugProtocol.Response['body']> {
    return new Promise((resolve, reject) => {
      const seq = this.#pending.push(({ success, body, message }) =>
        success ? resolve(body) : reject(new Error(body ? message : 'The error has no body')),
      );
      this.#adapter.handleMessage({ type: 'request', seq, command, arguments: { threadId: this.stopped?.threadId, ...args } });
    });
  }

  /** Replaces the breakpoints of a file with one on a line, or on the first line that contains a text. */
  async breakAt(file: string, where: number | string, condition?: string): Promise<DebugProtocol.Breakpoint> {
    const path = join(this.#folder, file);
    const line = typeof where === 'number' ? where : readFileSync(path, 'utf8').split(where)[0]!.split('\n').length;
    return (await this.request('setBreakpoints', { source: { path }, breakpoints: [{ line, condition }] })).breakpoints[0];
  }

  /** Resolves to the top frame after each. */
  async move(...motions: readonly Motion[]): Promise<readonly string[]> {
    const tops: string[] = [];
    for (const motion of motions) {
      await this.request(motion);
      tops.push((await this.stack())[0]!);
    }
    return tops;
  }

  async stack(): Promise<readonly string[]> {
    const { stackFrames }: DebugProtocol.StackTraceResponse['body'] = await this.request('stackTrace');
    return stackFrames.map(({ name, source, line }) => (source ? `${name}:${line}` : name));
  }

  /** Those of the top frame. */
  async scopes(): Promise<readonly DebugProtocol.Scope[]> {
    const { stackFrames } = await this.request('stackTrace');
    return (await this.request('scopes', { frameId: stackFrames[0].id })).scopes;
  }

  /** The value, or the error. */
  show(expression: string, frameId?: number): Promise<string> {
    return this.request('evaluate', { expression, frameId }).then(
      ({ result }) => result,
      ({ message }: Error) => message,
    );
  }
}
