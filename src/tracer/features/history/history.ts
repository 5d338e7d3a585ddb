// Records the history of a stream, a child process or a list of listeners: the line that made it, what is done to it, and its state.

import type { ThingKind, ThingStep } from '../../../model/kinds/thingKinds.ts';
import type { Part } from '../../base/guard.ts';
import { createObject } from '../../base/intrinsics.ts';
import { classNameOf } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Resource, Watch } from '../../resources/resource.ts';
import { closed, idle, type ReadState, type ResourceState } from '../../resources/states.ts';
import type { Tracer } from '../../sources/feature.ts';
import { nameEvent } from '../messages/names/naming.ts';

/** Of one resource. Its end always has records. */
const maxEvents = 24;
/** Further writes to a stream have no records. */
const maxWrites = 4;
const lastEvents: Readonly<Partial<Record<ThingStep, true>>> = { endOfData: true, finish: true, exit: true, close: true };
const omittedClasses: Record<string, true> = createObject(null);

/** A resource whose origin is unknown has no records until the user's code touches it. Most streams of a busy server end before that. */
export class History implements Watch {
  readonly part: Part = 'history';
  readonly #tracer: Tracer;
  readonly #resource: Resource;
  readonly #kind: ThingKind;
  readonly #read: ReadState;
  #state = idle;
  #events = 0;
  #writes = 0;
  #isDescribed = false;
  /** Each request is passed to a listener, so that counts as a touch only if the stream lasts. */
  #recordHandOver: (() => void) | undefined;
  hasBeenRead = false;

  constructor(tracer: Tracer, resource: Resource, kind: ThingKind, read: ReadState) {
    this.#tracer = tracer;
    this.#resource = resource;
    this.#kind = kind;
    this.#read = read;
  }

  /** Whether its resource has records. */
  get isDescribed(): boolean {
    return this.#isDescribed;
  }

  /** `event`: the name of the event, for a list of listeners. */
  start(subject: object, event = ''): History | undefined {
    if (!this.#tracer.registry.watch(this.#resource, subject, this)) return omit(this.#tracer, subject);
    this.#resource.history = this;
    if (this.#resource.origin !== undefined) this.#describe(subject, event, 0);
    return this;
  }

  #describe(subject: object, event: string, createdNs: number): void {
    const { recorder, stacks } = this.#tracer;
    const { id, origin } = this.#resource;
    this.#isDescribed = true;
    this.#resource.held = subject;
    const fields = {
      thing: id,
      thingKind: this.#kind,
      name: classNameOf(subject),
      event,
      callerSource: stacks.siteOf(origin?.[1]),
      createdNs,
    };
    recorder.observe('thing', stacks.siteOf(origin?.[0]), fields);
    this.#recordHandOver?.();
  }

  /** Counts a call, and returns whether it would get a record. */
  takes(step: ThingStep): boolean {
    const hasRoom = (step !== 'write' || this.#writes++ < maxWrites) && this.#events < maxEvents;
    return (hasRoom || (refuse('details') ?? false)) && this.#state !== closed;
  }

  step(step: ThingStep, frame?: Frame, detail = '', amount = 0): void {
    const { recorder, stacks } = this.#tracer;
    const resource = this.#resource;
    if (step === 'close') this.#state = closed;
    resource.pass = 0;
    if (!recorder.hasFullDetail) return;
    if (this.#events >= maxEvents && !lastEvents[step]) return refuse('details');
    if (!this.#isDescribed && (frame === undefined || this.#state === closed || resource.hasEndedEarly)) return;
    const subject = resource.held ?? resource.subject?.deref();
    if (!this.#isDescribed) this.#describe(subject!, '', resource.createdNs ?? 0);
    this.#events++;
    if (this.#state !== closed) resource.held = subject;
    recorder.observe('thingStep', stacks.siteOf(frame), { thing: resource.id, step, amount, detail, packageSource: stacks.packageSite() });
  }

  /** A step holds its subject until the state is read. This does the same for an event or a call that has no step, if there is room. */
  noteUse(subject: object): void {
    const hasEnded = this.#state === closed || this.#resource.hasEndedEarly;
    if (this.#isDescribed && !hasEnded) this.#tracer.registry.holdUntilRead(this.#resource, subject);
  }

  /** `emitter` is about to pass the subject to the listener from `frame`. */
  handOver(frame: Frame, event: string, emitter: Resource): void {
    const record = (): void => {
      this.step('handOver', frame, nameEvent(this.#tracer, event));
      if (emitter.history !== undefined)
        this.#tracer.recorder.observe('thingEmitted', 0, { thing: this.#resource.id, emitter: emitter.id }, true);
    };
    if (!this.#isDescribed) this.#recordHandOver = record;
    else if (this.takes('handOver')) record();
  }

  /** A stream that the collector has taken keeps its last state: nothing has read it. */
  update(subject: object | undefined): boolean {
    const { recorder } = this.#tracer;
    if (subject === undefined && this.#state !== closed && this.#kind !== 'listeners' && !this.#resource.hasEndedEarly) return false;
    // At level `watch`, states have no records, and readers rely on none after it.
    if (!recorder.hasFullDetail) this.#state = closed;
    const read = subject === undefined || this.#state === closed ? closed : this.#read(subject);
    // A stream that nothing was written to needs no end.
    const state = read.step === 'unended' && this.#writes === 0 ? idle : read;
    const isLasting = state !== closed && state.step !== 'idle';
    if (isLasting && !this.#isDescribed) {
      if (this.#recordHandOver === undefined) omit(this.#tracer, subject!);
      else recorder.clock.keepingReading(() => this.#describe(subject!, '', this.#resource.createdNs ?? 0));
    }
    if (this.#isDescribed) this.#recordState(state);
    else if (state === closed) this.#state = closed;
    return state !== closed;
  }

  canDrop(): boolean {
    return this.#resource.hasEndedEarly && !this.#isDescribed;
  }

  #recordState(state: ResourceState): void {
    const { step, amount } = state;
    if (step !== this.#state.step || (step === 'count' && amount !== this.#state.amount))
      this.#tracer.recorder.observe('thingStep', 0, { thing: this.#resource.id, step, amount, detail: '', packageSource: 0 }, true);
    this.#state = state;
  }
}

export function historyOf(resource: Resource | undefined): History | undefined {
  return resource?.history as History | undefined;
}

/** Records once that objects of the subject's class are missing, so that readers take their numbers as lower bounds. */
export function omit({ recorder }: Tracer, subject: object): undefined {
  const name = classNameOf(subject);
  if (!omittedClasses[name]) recorder.observe('thingsOmitted', 0, { name }, true);
  omittedClasses[name] = true;
}
