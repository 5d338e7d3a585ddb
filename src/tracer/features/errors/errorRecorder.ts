// Records each error that a probe has seen once, and then each step of it.

import type { FieldsOf } from '../../../model/facts/observations.ts';
import { droppedErrorsNote, type ErrorStep } from '../../../model/kinds/errorSteps.ts';
import { causeOf, isError, maskedMessageOf, maxCauses, messageOf, nameError } from '../../base/describeError.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { keepingLastMatch } from '../../base/lastMatch.ts';
import { dataProperty, isObject } from '../../base/properties.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

interface Described {
  readonly id: number;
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
const maxNameLength = 128;
const comparedLength = 200;

export const errorRecorderOf: (tracer: Tracer) => ErrorRecorder = shared((tracer) => new ErrorRecorder(tracer));

export class ErrorRecorder {
  /** Whether the thread has received a request or a job. */
  isServer = false;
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
  }

  /** Whether a value is an error, or has been thrown. */
  isErrorValue(value: unknown): boolean {
    if (isObject(value)) return this.#described.has(value) || isError(value);
    return value !== undefined && value !== null && this.#lastPrimitive?.message === startOfMessage(value);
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

  record(site: number, step: ErrorStep, error: unknown, facts: StepFacts): void {
    this.#tracer.recorder.observe('errorStep', site, { error: this.identify(error), step, ...facts });
  }

  /** Describes an error, unless the trace has it already. @returns its id */
  identify(error: unknown): number {
    const { recorder } = this.#tracer;
    const known = isObject(error) ? this.#described.get(error) : this.#lastPrimitive;
    const message = startOfMessage(error);
    const isSame = known !== undefined && (isObject(error) || known.message === message);
    const id = isSame ? known.id : ++this.#lastId;
    if (known?.message !== message || known.checkpoints !== recorder.checkpoints) {
      const described = { id, message, checkpoints: recorder.checkpoints };
      if (isObject(error)) this.#described.set(error, described);
      else this.#lastPrimitive = described;
      keepingLastMatch(() => this.#describe(id, error));
    }
    return id;
  }

  #describe(id: number, error: unknown): void {
    const { recorder, contract } = this.#tracer;
    let link = error;
    for (let depth = 0; depth === 0 || (link !== undefined && depth <= maxCauses); depth++) {
      const sites = this.#sitesOf(link, depth === 0 ? maxFrames : 1);
      recorder.observe('error', sites[0] ?? 0, {
        error: id,
        depth,
        className: nameError(link),
        errorCode: nameIn(link, 'code'),
        text: contract.recordsOutput ? maskedMessageOf(link) : '',
        table: nameIn(link, 'table') || nameIn(link, 'table_name'),
        constraint: nameIn(link, 'constraint') || nameIn(link, 'constraint_name'),
      });
      for (const caller of sites.slice(1)) recorder.observe('errorStep', caller, { error: id, step: 'called', ...noFacts }, true);
      link = causeOf(link) === link ? undefined : causeOf(link);
    }
  }

  #sitesOf(error: unknown, count: number): readonly number[] {
    const { recorder, stacks, contract } = this.#tracer;
    // It may read a source map.
    const places = recorder.withoutRecording(() => stacks.places?.find(error, contract.recordsOutput, count));
    return places?.map((place) => stacks.sites.siteOf(place)) ?? [];
  }
}

/** A copy, because a slice would keep the whole message in memory. */
function startOfMessage(error: unknown): string {
  return ` ${messageOf(error).slice(0, comparedLength)}`.slice(1);
}

/** A code or a name. Anything else in such a property can be data, which `--no-output` must not record. */
function nameIn(error: unknown, property: string): string {
  const value = dataProperty(error, property);
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value.length <= maxNameLength && /^[\w.$-]+$/.test(value) ? value : '';
}
