// Records each error that a probe has seen once, and then each step of it. Its message is held back: see heldMessages.ts.

import type { FieldsOf } from '../../../model/facts/observations.ts';
import { droppedErrorsNote, type ErrorStep } from '../../../model/kinds/errorSteps.ts';
import { chainOf, copyStart, isError, messageOf, nameError, namesIn, readMessage } from '../../base/describeError.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { keepingLastMatch } from '../../base/lastMatch.ts';
import { isObject } from '../../base/properties.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { ErrorStack } from '../../loading/errorPlaces.ts';
import { shared, type Tracer } from '../../sources/feature.ts';
import { currentActivity } from '../../tasks/currentActivity.ts';
import { type HeldError, HeldMessages, noOwner, unknownOwner } from './heldMessages.ts';
import { type HeldMessage, messageWriterOf } from './messageWriter.ts';

interface Described extends HeldError {
  /** The start of its message. */
  readonly message: string;
  /** A reader may lack the records before the last checkpoint. */
  readonly checkpoints: number;
}

type StepFacts = Omit<FieldsOf<'errorStep'>, 'error' | 'step'>;

/** For each probe. Reading a stack takes about 50 µs. A server gets more, because each of its failed requests needs its error. */
const maxPerSecond = { program: 100, server: 1000 };
/** So many steps of a thread need no budget, so that a short burst is complete. */
const freeSteps = 2000;
const noFacts: StepFacts = { isAwaited: false, arrivalNs: 0, isArrivalExact: false, returnedNs: 0 };
const maxFrames = 6;
const comparedLength = 200;

export const errorRecorderOf: (tracer: Tracer) => ErrorRecorder = shared((tracer) => new ErrorRecorder(tracer));

export class ErrorRecorder {
  /** Whether the thread has received a request or a job. */
  isServer = false;
  readonly held: HeldMessages;
  readonly #tracer: Tracer;
  readonly #described = new SafeWeakMap<object, Described>();
  /** A primitive has no identity. */
  #lastPrimitive: Described | undefined;
  #lastId = 0;
  #steps = 0;
  #budgets: Readonly<Record<keyof typeof maxPerSecond, SiteBudgets>> | undefined;
  #notedAtCheckpoint = -1;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    this.held = new HeldMessages(tracer.recorder, messageWriterOf(tracer));
  }

  /** Whether a value is an error, or has been thrown. */
  isErrorValue(value: unknown): boolean {
    if (value === undefined || value === null) return false;
    return this.#find(value) !== undefined || isError(value);
  }

  /** Whether the probe at a site may record another step. If not, the trace says so. */
  takeBudget(site: number): boolean {
    const { recorder } = this.#tracer;
    if (recorder.isBusy || recorder.hasEnded) return false;
    if (this.#steps++ < freeSteps) return true;
    const { clock } = recorder;
    this.#budgets ??= { program: new SiteBudgets(clock, maxPerSecond.program), server: new SiteBudgets(clock, maxPerSecond.server) };
    if ((this.isServer ? this.#budgets.server : this.#budgets.program).take(site)) return true;
    if (this.#notedAtCheckpoint === recorder.checkpoints) return false;
    this.#notedAtCheckpoint = recorder.checkpoints;
    const limits = `${maxPerSecond.program} errors a second, or ${maxPerSecond.server} in a server`;
    keepingLastMatch(() => recorder.note(`${droppedErrorsNote}, because a line records at most ${limits}.`));
    return false;
  }

  /** `owner`: see `Arrival`. */
  record(site: number, step: ErrorStep, error: unknown, facts: StepFacts & { readonly owner: number }): void {
    const described = this.#describeOnce(error);
    this.#tracer.recorder.observe('errorStep', site, { error: described.id, step, ...facts });
    // A returned promise is found late, so it does not say what has happened last.
    if (step !== 'returned') described.isCaught = step === 'caught';
    this.held.add(described, this.#ownerOf(facts.owner));
  }

  /** Records the error with which a job or a handler has failed, with its message. @returns its id */
  recordFailure(error: unknown): number {
    const described = this.#describeOnce(error);
    this.held.write(described);
    return described.id;
  }

  /** No later failure writes the message of this error or of its causes. */
  withhold(error: unknown): void {
    for (const link of chainOf(error)) {
      const known = this.#find(link);
      if (known !== undefined) known.isWritten = true;
    }
  }

  /** Writes the message of an error that nothing has caught, if it has passed a probe. */
  writeIfKnown(error: unknown): void {
    const known = this.#find(error);
    if (known !== undefined) this.held.write(known);
  }

  #ownerOf(contextId: number): number {
    if (contextId > 0) return contextId;
    // Node.js 22 has no async context, so the code of a server may work for any request.
    const isOutside = contextId === 0 && (currentActivity.followsContext || !this.isServer);
    return isOutside ? noOwner : unknownOwner;
  }

  #find(error: unknown): Described | undefined {
    if (isObject(error)) return this.#described.get(error);
    return this.#lastPrimitive?.message === startOfMessage(error) ? this.#lastPrimitive : undefined;
  }

  #describeOnce(error: unknown): Described {
    const { recorder, contract } = this.#tracer;
    const known = this.#find(error);
    const message = startOfMessage(error);
    const { checkpoints } = recorder;
    if (known?.message === message && known.checkpoints === checkpoints) return known;

    const id = known?.id ?? ++this.#lastId;
    const messages: HeldMessage[] = [];
    const described = { id, message, checkpoints, messages, isCaught: false, isWritten: false };
    if (isObject(error)) this.#described.set(error, described);
    else this.#lastPrimitive = described;
    keepingLastMatch(() => {
      for (const [depth, link] of chainOf(error).entries()) {
        const stack = this.#stackOf(link);
        this.#describe(id, depth, link, this.#sitesOf(stack, depth === 0 ? maxFrames : 1));
        if (contract.recordsOutput) messages.push(holdMessage(link, stack));
      }
    });
    if (contract.variablesIn !== undefined && !contract.tracksAccesses) messageWriterOf(this.#tracer).writeAsValue(id, messages);
    return described;
  }

  /** Returns the message of an error that the program may never print, for a record that is written now. */
  reduceMessage(error: unknown, isThreadEnding: boolean): string {
    return messageWriterOf(this.#tracer).reduceNow(holdMessage(error, this.#stackOf(error)), isThreadEnding);
  }

  #describe(id: number, depth: number, error: unknown, sites: readonly number[]): void {
    const { recorder } = this.#tracer;
    recorder.observe('error', sites[0] ?? 0, { error: id, depth, className: nameError(error), text: '', ...namesIn(error) });
    for (const caller of sites.slice(1)) recorder.observe('errorStep', caller, { error: id, step: 'called', ...noFacts }, true);
  }

  #stackOf(error: unknown): ErrorStack | undefined {
    const { recorder, stacks, contract } = this.#tracer;
    return recorder.withoutRecording(() => stacks.places?.stackOf(error, contract.recordsOutput));
  }

  #sitesOf(stack: ErrorStack | undefined, count: number): readonly number[] {
    const { recorder, stacks } = this.#tracer;
    // It may read a source map.
    const places = recorder.withoutRecording(() => stack && stacks.places?.placesIn(stack, count));
    return places?.map((place) => stacks.sites.siteOf(place)) ?? [];
  }
}

function holdMessage(error: unknown, stack: ErrorStack | undefined): HeldMessage {
  return { ...readMessage(error), scripts: stack?.frames.map(({ script }) => script) ?? [] };
}

function startOfMessage(error: unknown): string {
  return copyStart(messageOf(error), comparedLength);
}
