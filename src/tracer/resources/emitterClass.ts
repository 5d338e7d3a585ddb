// What the tracer keeps for each class of emitters. Each has its own budgets, so that requests don't take those of rare emitters.

import { Budget } from '../base/budget.ts';
import { definerOf } from '../base/properties.ts';
import { refuse } from '../base/refusals.ts';
import { retain } from './registry.ts';
import type { Resource } from './resource.ts';
import { Share, Shares } from './stackBudget.ts';
import { closed } from './states.ts';
import { type Family, familyOf } from './streamStates.ts';

/** New streams are held until their state is read, so this limits the memory that a long callback can tie up. */
const maxNewStreams = 2000;
const minReleaseInterval = 25;

export class EmitterClass {
  /** Undefined if the instances are no streams. */
  readonly family: Family | undefined;
  /** Whether JavaScript completes its writes. For a socket, the peer decides when they do. */
  readonly hasOwnWrites: boolean;
  /** Whether the instances are streams or HTTP messages. */
  readonly carriesData: boolean;
  /** All instances are checked for findings. Once there have been many, only a sample gets the details that explain them. */
  readonly sample: Budget = new Budget(2000, 50e6);
  /** The shares of the stacks of its constructor and, by name, of its methods, listeners and events. */
  readonly created: Share = new Share();
  readonly called: Shares = new Shares('small');
  readonly listened: Shares = new Shares('small');
  readonly emitted: Shares = new Shares('small');
  readonly missed: Shares = new Shares('large');

  readonly #newStreams: Resource[] = [];
  #untilRelease = minReleaseInterval;

  constructor(prototype: object) {
    this.family = familyOf(prototype);
    this.carriesData = definerOf(prototype, 'pipe') !== undefined;
    this.hasOwnWrites = definerOf(prototype, 'write') !== undefined && definerOf(prototype, 'setTimeout') === undefined;
  }

  /** An emitter that closes makes room. A stream has had its cost by then, so for streams the sample is a rate. */
  noteClose(): void {
    if (!this.carriesData) this.sample.giveBack();
  }

  /** Streams that have been read or have ended make room. @returns whether there was room */
  holdNewStream(resource: Resource, stream: object): boolean {
    const streams = this.#newStreams;
    const isOutdated = streams.length === maxNewStreams && !awaitsFirstReading(streams[0]!);
    if (--this.#untilRelease <= 0 || isOutdated) {
      retain(streams, (each) => this.#isStillNew(each));
      this.#untilRelease = minReleaseInterval + streams.length / 8;
    }
    if (streams.length === maxNewStreams) return refuse(this.hasOwnWrites ? 'objects' : 'details') ?? false;
    streams[streams.length] = resource;
    resource.held = stream;
    return true;
  }

  #isStillNew(resource: Resource): boolean {
    if (!awaitsFirstReading(resource)) return false;
    resource.hasEndedEarly = this.family!.stateOf(resource.held!) === closed;
    if (resource.hasEndedEarly) resource.held = undefined;
    return !resource.hasEndedEarly;
  }
}

function awaitsFirstReading({ held, subject }: Resource): boolean {
  return held !== undefined && subject === undefined;
}
