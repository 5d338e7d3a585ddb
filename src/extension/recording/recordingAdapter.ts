// The debug adapter for recordings. It only reads: no request runs code or changes a value. Does not import `vscode`.

import { Event, Response } from '@vscode/debugadapter/lib/messages.js';
import { ProtocolServer } from '@vscode/debugadapter/lib/protocol.js';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { motions, type RecordedStop, type Recording, type RecordingCursor, type SteppingSource } from '../../protocol/steppingSource.ts';
import { t } from '../../text/translate.ts';
import { RecordedSources, type SourceAccess } from '../recordedSources.ts';
import { ClientFormat } from './clientFormat.ts';
import { RecordingSession } from './recordingSession.ts';

export interface RecordingHost extends SourceAccess {
  onCursor(cursor: RecordingCursor): void;
  /** Called once for each file, at the first stop in it. */
  onChangedSource(path: string): void;
}

const capabilities: DebugProtocol.Capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsStepBack: true,
  supportsConditionalBreakpoints: true,
  supportsDataBreakpoints: true,
  supportsEvaluateForHovers: true,
  supportsRestartRequest: true,
};

const reasons: Readonly<Record<RecordedStop['kind'], string>> = { step: 'step', line: 'breakpoint', place: 'data breakpoint', end: 'step' };

/** The package's `DebugSession` would add a TCP server to the bundle, and report success for requests that it does not handle. */
export class RecordingAdapter extends ProtocolServer {
  readonly #source: SteppingSource;
  readonly #recording: Recording;
  readonly #host: RecordingHost;
  readonly #sources: RecordedSources;
  readonly #session: RecordingSession;
  readonly #reported = new Set<string>();
  /** A request refers to the position after the earlier ones. */
  #queue: Promise<void> = Promise.resolve();

  constructor(source: SteppingSource, recording: Recording, host: RecordingHost) {
    super();
    this.#source = source;
    this.#recording = recording;
    this.#host = host;
    this.#sources = new RecordedSources(recording, host);
    this.#session = new RecordingSession(source, recording, this.#sources);
  }

  protected override dispatchRequest(request: DebugProtocol.Request): void {
    const response: DebugProtocol.Response = new Response(request);
    const fail = ({ message }: Error): void => this.sendResponse({ ...response, success: false, message, body: {} });
    if (request.command === 'disconnect') this.sendResponse(response);
    else this.#queue = this.#queue.then(() => this.#handle(request, response)).catch(fail);
  }

  async #handle(request: DebugProtocol.Request, response: DebugProtocol.Response): Promise<void> {
    const { command } = request;
    const motion = motions.find((each) => each === command);
    if (motion !== undefined) await this.#session.move(request.arguments.threadId, motion);
    else if (command === 'restart' || command === 'configurationDone') this.#session.goTo(this.#recording.stop);
    else {
      this.sendResponse({ ...response, body: await this.#answer(request) });
      if (command === 'launch') this.sendEvent(new Event('initialized'));
      return;
    }
    await this.#checkSource(this.#session.stop);
    this.sendResponse({ ...response, body: { allThreadsContinued: true } });
    this.#reportStop(this.#session.stop, motion === undefined);
  }

  #answer({ command, arguments: args }: DebugProtocol.Request): unknown {
    const session = this.#session;
    const answers: Readonly<Record<string, () => unknown>> = {
      initialize: () => {
        session.format = new ClientFormat(args);
        return capabilities;
      },
      launch: () => undefined,
      pause: () => undefined,
      setExceptionBreakpoints: () => undefined,
      threads: () => ({ threads: this.#recording.threads.map(({ index, name }) => ({ id: index + 1, name })) }),
      stackTrace: () => session.stackTrace(args),
      scopes: () => session.scopes(args),
      variables: () => session.variables.variables(args),
      evaluate: () => session.variables.evaluate(session.rowOfFrame(args.frameId), args.expression),
      setBreakpoints: () => session.setBreakpoints(args),
      dataBreakpointInfo: () => session.dataBreakpointInfo(args),
      setDataBreakpoints: () => session.setDataBreakpoints(args),
    };
    if (!Object.hasOwn(answers, command)) throw new Error(t('This is not possible in a recording.'));
    return answers[command]!();
  }

  async #checkSource({ file }: RecordedStop): Promise<void> {
    const local = await this.#sources.findOrAsk(file);
    if (!local?.isChanged || this.#reported.has(local.path)) return;
    this.#reported.add(local.path);
    this.#host.onChangedSource(local.path);
  }

  #reportStop({ row, thread, kind, notes }: RecordedStop, isEntry: boolean): void {
    for (const note of notes) this.sendEvent(new Event('output', { category: 'console', output: `${note}\n` }));
    const texts = notes.length > 0 && { description: notes.at(-1), text: notes.join(' ') };
    this.sendEvent(
      new Event('stopped', { reason: isEntry ? 'entry' : reasons[kind], threadId: thread + 1, allThreadsStopped: true, ...texts }),
    );
    // It fails if the session has ended meanwhile.
    this.#source.cursorAt(row).then(this.#host.onCursor, () => undefined);
  }
}
