// Records which line of the user's code has called an async function, started an operation or printed, and the words of that call.
//
// They come from stacks, so the source needs no probe. Only the first calls of a thread pay for one, which covers a small run.

import { lastName, type Site, siteKinds } from '../../../model/facts/sites.ts';
import { ranSinceReading } from '../../base/clock.ts';
import { guarded } from '../../base/guard.ts';
import { createObject } from '../../base/intrinsics.ts';
import { refuse } from '../../base/refusals.ts';
import { failedCalls } from '../../base/stackOverflow.ts';
import type { RunningCode } from '../../loading/errorPlaces.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Timer } from '../../resources/handleState.ts';
import { Share } from '../../resources/stackBudget.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { ownRealm } from '../values/realm.ts';
import { CallWords, type WrittenCall } from './callWords.ts';

const part = 'the lines of calls';
const maxCalls = 128;
const maxOperations = 64;
/** Only the first timers of a thread have their delay recorded, which covers a small run. The order of later ones is not explained. */
const maxTimers = 128;
/** Finding a line takes longer in a bundle, whose words are not the user's anyway. */
const maxLine = 5000;
/** The resources that end with one callback of the program. */
const operations = ['FSREQCALLBACK', 'GETADDRINFOREQWRAP', 'QUERYWRAP', 'PBKDF2REQUEST', 'SCRYPTREQUEST', 'RANDOMBYTESREQUEST'];

export const callers: Feature = {
  name: part,
  level: 'full',
  start(tracer) {
    const own = callersOf(tracer);
    own.start();
    tracer.resources.onInit(part, operations, () => own.recordOperation());
    tracer.resources.onInit(part, ['Timeout'], (_asyncId, _type, timer) => own.recordDelay(timer as Timer));
    return { sitesAdded: (first, sites) => own.addSites(first, sites) };
  },
};

export const callersOf: (tracer: Tracer) => Callers = shared((tracer) => new Callers(tracer));

class Callers {
  callsLeft = 0;
  #operationsLeft = maxOperations;
  #timersLeft = maxTimers;
  #words: CallWords | undefined;
  readonly #tracer: Tracer;
  readonly #outputShare = new Share();
  readonly #functions: Record<number, Site | undefined> = createObject(null);

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  start(): void {
    this.callsLeft = maxCalls;
    const { recordsNames, variablesIn } = this.#tracer.contract;
    if (recordsNames) this.#words = new CallWords(ownRealm(), variablesIn !== undefined);
  }

  addSites(first: number, sites: readonly Site[]): void {
    if (this.callsLeft === 0) return;
    for (let at = 0; at < sites.length; at++) if (siteKinds[sites[at]!.kind] === 'async function') this.#functions[first + at] = sites[at];
  }

  /** Records the start of a coroutine with its caller, while {@link callsLeft} is positive. @returns its id */
  enter(site: number): number {
    const { recorder } = this.#tracer;
    if (--this.callsLeft === 0) refuse('stacks');
    recorder.clock.ran = ranSinceReading.program;
    const caller = guarded(part, () => this.#readStack()?.caller);
    const task = recorder.enter(site);
    // A stack overflow must not keep the coroutine from learning its id.
    try {
      if (caller !== undefined) guarded(part, () => this.#recordCall(this.#functions[site], caller));
    } catch (error) {
      failedCalls.count++;
      failedCalls.lastError = error;
    }
    return task;
  }

  #recordCall(called: Site | undefined, frame: Frame): void {
    const call = this.#callAt(frame);
    // Under another name, as in `callback()`, the call says less than the function.
    const isByName = called !== undefined && call?.name === lastName(called.name);
    const words = isByName ? call.callee + (called.takesSecret ? '' : call.inputs) : '';
    this.#tracer.recorder.observe('called', this.#siteOf(frame), { words: words === call?.name ? '' : words }, true);
  }

  recordOperation(): void {
    if (this.#operationsLeft === 0 || !this.#tracer.recorder.isFollowing) return;
    if (--this.#operationsLeft === 0) refuse('stacks');
    const frame = this.#readStack()?.innermost;
    // The arguments of Node's functions are contents, such as the data of a file or the password of a hash.
    const words = (frame && this.#callAt(frame)?.callee) ?? '';
    this.#tracer.recorder.observe('operationStarted', this.#siteOf(frame), { words }, true);
  }

  recordDelay(timer: Timer): void {
    const { recorder } = this.#tracer;
    if (this.#timersLeft === 0 || !recorder.isFollowing) return;
    this.#timersLeft--;
    recorder.observe('timerDelay', 0, { ms: timer._idleTimeout >>> 0 }, true);
  }

  /** The line that is printing; 0 if unknown. */
  siteOfOutput(): number {
    const { recorder, stacks } = this.#tracer;
    return recorder.isFollowing && stacks.take(this.#outputShare) ? this.#siteOf(this.#readStack()?.innermost) : 0;
  }

  /** Also records if a reaction runs user code, because neither a module nor a thenable has a probe at its start. */
  #readStack(): RunningCode | undefined {
    const { recorder, stacks } = this.#tracer;
    const code = stacks.places?.runningCode();
    const isInReaction = recorder.reaction !== undefined && !recorder.isContinuation;
    if (isInReaction && code !== undefined) recorder.observe('userCodeInReaction', this.#siteOf(code.module), {}, true);
    return code;
  }

  #siteOf(frame: Frame | undefined): number {
    const { recorder, stacks } = this.#tracer;
    return recorder.clock.keepingReading(() => stacks.siteOf(frame));
  }

  #callAt({ script, line, column }: Frame): WrittenCall | undefined {
    if (this.#words === undefined || line > maxLine) return undefined;
    const { recorder, stacks } = this.#tracer;
    return this.#words.at(recorder.withoutRecording(() => stacks.places?.sourceOf(script)) ?? '', line, column);
  }
}
