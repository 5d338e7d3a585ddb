// The state of a debug session on a recording: its position and its breakpoints.

import type { DebugProtocol } from '@vscode/debugprotocol';
import type { LineBreakpoint } from '../../analysis/stepping/breakpoints.ts';
import type { Place } from '../../analysis/values/places.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { Motion, RecordedStop, Recording, SteppingSource } from '../../protocol/steppingSource.ts';
import { t } from '../../text/translate.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { ClientFormat } from './clientFormat.ts';
import { StopHandles } from './stopHandles.ts';
import { VariableRequests } from './variableRequests.ts';

/** The id of a thread is its index + 1. */
export class RecordingSession {
  stop: RecordedStop;
  format: ClientFormat = new ClientFormat();
  readonly variables: VariableRequests;
  readonly #source: SteppingSource;
  readonly #sources: RecordedSources;
  /** By local path. */
  readonly #lines = new Map<string, readonly LineBreakpoint[]>();
  #places: readonly Place[] = [];
  /** By the id for a data breakpoint. */
  readonly #offered = new Map<string, Place>();
  readonly #frames = new StopHandles<ValueIndex>();

  constructor(source: SteppingSource, { stop }: Recording, sources: RecordedSources) {
    this.#source = source;
    this.#sources = sources;
    this.stop = stop;
    this.variables = new VariableRequests(source, stop.row);
  }

  async move(threadId: number, motion: Motion): Promise<void> {
    const breakpoints = { lines: [...this.#lines.values()].flat(), places: this.#places };
    this.goTo(await this.#source.stepFrom(this.stop.row, threadId - 1, motion, breakpoints));
  }

  goTo(stop: RecordedStop): void {
    this.stop = stop;
    this.variables.goTo(stop.row);
    this.#frames.expire();
  }

  /** A request without a frame is about the current stop. @throws Error for the frame of an earlier stop */
  rowOfFrame(frameId: number | undefined): ValueIndex {
    const row = frameId ? this.#frames.get(frameId) : this.stop.row;
    if (row === undefined) throw new Error(t('This frame belongs to an earlier stop.'));
    return row;
  }

  /** The frame of an earlier stop has none. */
  async scopes({ frameId }: DebugProtocol.ScopesArguments): Promise<DebugProtocol.ScopesResponse['body']> {
    const row = this.#frames.get(frameId);
    return row === undefined ? { scopes: [] } : this.variables.scopes(row);
  }

  async stackTrace({
    threadId,
    startFrame = 0,
    levels,
  }: DebugProtocol.StackTraceArguments): Promise<DebugProtocol.StackTraceResponse['body']> {
    const frames = await this.#source.recordedStack(this.stop.row, threadId - 1);
    const stackFrames = frames
      .slice(startFrame, startFrame + (levels || Infinity))
      .map(({ name, row, location }): DebugProtocol.StackFrame => {
        const id = this.#frames.add(row);
        if (location === null) return { id, name, line: 0, column: 0, presentationHint: 'label' };
        const [{ file, line, column }, local] = [location, this.#sources.find(location.file)];
        // VS Code opens whatever a source names.
        if (local === null) return { id, name: `${name} (${baseName(file)}:${line})`, line: 0, column: 0 };
        return {
          id,
          name: local.isChanged ? t('{0} (source changed)', name) : name,
          ...this.format.positionToClient({ line, column }),
          source: { name: baseName(local.path), path: this.format.pathToClient(local.path) },
        };
      });
    return { stackFrames, totalFrames: frames.length };
  }

  async setBreakpoints({
    source: { path = '' },
    breakpoints = [],
  }: DebugProtocol.SetBreakpointsArguments): Promise<DebugProtocol.SetBreakpointsResponse['body']> {
    const [files, active] = [this.#sources.recordedAs(this.format.pathFromClient(path)), [] as LineBreakpoint[]];
    const add = async ({
      line,
      column = 0,
      condition = '',
      hitCondition,
      logMessage,
    }: DebugProtocol.SourceBreakpoint): Promise<DebugProtocol.Breakpoint> => {
      if (hitCondition || logMessage)
        return { verified: false, message: t('Logpoints and hit counts are not supported when you debug a recording.') };
      const wanted = files.map((file) => ({ file, line, column, condition: condition.trim() }));
      const checked = await Promise.all(wanted.map((each) => this.#source.checkBreakpoint(each)));
      const found = checked.find(({ problem }) => problem === null);
      active.push(...wanted);
      return found
        ? this.format.positionToClient({ verified: true, line: found.line, ...(column > 0 && { column: found.column }) })
        : { verified: false, message: checked[0]?.problem ?? t('The recording has no values of this file.') };
    };
    this.#lines.set(path, active);
    return { breakpoints: await Promise.all(breakpoints.map((each) => add(this.format.positionFromClient(each)))) };
  }

  /** VS Code also sends those of other sessions. */
  setDataBreakpoints({ breakpoints }: DebugProtocol.SetDataBreakpointsArguments): DebugProtocol.SetDataBreakpointsResponse['body'] {
    const places = breakpoints.map(({ dataId, condition, hitCondition }) =>
      condition || hitCondition ? undefined : this.#offered.get(dataId),
    );
    this.#places = places.filter((place) => place !== undefined);
    return { breakpoints: places.map((place) => ({ verified: place !== undefined })) };
  }

  async dataBreakpointInfo({
    frameId,
    variablesReference,
    name,
  }: DebugProtocol.DataBreakpointInfoArguments): Promise<DebugProtocol.DataBreakpointInfoResponse['body']> {
    const found = await this.variables.placeOf(this.rowOfFrame(frameId), variablesReference ?? 0, name);
    if (found === null) return { dataId: null, description: t('The writes of this value are not recorded.') };
    const dataId = crypto.randomUUID();
    this.#offered.set(dataId, found.place);
    return { dataId, description: found.path, accessTypes: ['write'] };
  }
}
