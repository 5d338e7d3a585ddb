// Records when a debugger holds the thread. V8 notifies an inspector session on the same thread synchronously, so the times are exact.

import type { Debugger } from 'node:inspector';
import { pathToFileURL } from 'node:url';
import { guarded } from '../../base/guard.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { StallDetector } from '../../tasks/stallDetector.ts';

export class Pauses {
  readonly #recorder: Recorder;
  readonly #stallDetector: StallDetector;
  readonly #nodeScripts = new Set<string>();
  #tracerScript: string | undefined;
  /** `creationSite` belongs to the call at which the thread has stopped, not to code that the debugger evaluates. */
  #pause: { readonly startNs: number; readonly creationSite: number; readonly endsStep: boolean } | undefined;

  constructor(recorder: Recorder, stallDetector: StallDetector) {
    this.#recorder = recorder;
    this.#stallDetector = stallDetector;
  }

  /** Undefined while the thread runs. */
  get startNs(): number | undefined {
    return this.#pause?.startNs;
  }

  install(preload: string): void {
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    const preloadUrl = pathToFileURL(preload).href;
    this.#recorder.withoutRecording(() => session.connect());
    session.on('Debugger.scriptParsed', ({ params: { url, scriptId } }) => {
      if (url.startsWith('node:')) this.#nodeScripts.add(scriptId);
      else if (url === preloadUrl) this.#tracerScript = scriptId;
    });
    session.on('Debugger.paused', ({ params }) => guarded('a debugged program', () => this.#begin(params)));
    session.on('Debugger.resumed', () => guarded('a debugged program', () => this.#end()));
    session.post('Debugger.enable', { maxScriptsCacheSize: 0 });
    // V8 skips a file or ignores breakpoints only if all sessions want that. This leaves the decision to the debugger.
    session.post('Debugger.setBlackboxPatterns', { patterns: ['.'], skipAnonymous: true });
    session.post('Debugger.setBreakpointsActive', { active: false });
  }

  #begin(stop: Debugger.PausedEventDataType): void {
    if (this.#mayInterruptRecord(stop)) return;
    const recorder = this.#recorder;
    const startNs = recorder.now();
    this.#pause = { startNs, creationSite: recorder.creationSite, endsStep: stop.reason === 'step' };
    recorder.creationSite = 0;
    recorder.begin().pauseStart(startNs);
    recorder.flush();
  }

  #end(): void {
    if (this.#pause === undefined) return;
    const recorder = this.#recorder;
    const { startNs, creationSite, endsStep } = this.#pause;
    const endNs = recorder.now();
    this.#pause = undefined;
    recorder.creationSite = creationSite;
    recorder.begin().pauseEnd(endNs);
    this.#stallDetector.skip(startNs, endNs, endsStep);
    recorder.flush();
  }

  /** A debugger that does not skip the tracer's file can stop in the middle of a record. */
  #mayInterruptRecord({ callFrames, data }: Debugger.PausedEventDataType): boolean {
    if (data !== undefined && 'uncaught' in data && data.uncaught === true) return false;
    const frame = callFrames.find(({ location }) => !this.#nodeScripts.has(location.scriptId));
    return frame !== undefined && frame.location.scriptId === this.#tracerScript;
  }
}
