// A node within a thread, and the moments at which something leaves it.

export class Instance {
  /** The class or function that `--instances` names, or its subclass. */
  readonly className: string;
  /** Undefined for the call of a function, and until `super` has returned. */
  self: WeakRef<object> | undefined;
  /** The value by which the program tells it from its peers; undefined if none was found. */
  key: string | number | undefined;
  /** The node whose code has created it. */
  creator: Instance | undefined;
  /** Empty until it has its first record. */
  name = '';
  nameId = 0;
  /** See `RecordedInstance.label`. */
  label = '';
  /** The latest one since its last event. A line that runs again in the same callback uses its departure again. */
  departure: Departure | undefined;

  constructor(className: string) {
    this.className = className;
  }

  /** To be called when it receives, sends or changes its state, because what leaves it afterwards comes after that. */
  advance(): void {
    this.departure = undefined;
  }
}

/** The code of the thread that belongs to no instance, such as the harness of a simulation. */
export const outside: Instance = new Instance('');
/** It stands for a sender that is not certain, and for the instances beyond the limit. */
export const unknownNode: Instance = new Instance('');

/** A recorded moment at which a node has passed something on. It is a send only if that reaches another node. */
export interface Departure {
  readonly from: Instance;
  /** Counts those of the thread from 1. */
  readonly id: number;
  readonly site: number;
  /** Counts the callbacks of the thread. */
  readonly callback: number;
  /** The time of its record. */
  readonly timeNs: number;
  /** The one before it, if its node has had no event in between, and the callback is the same. */
  readonly previous?: Departure | undefined;
}

export const unknownDeparture: Departure = { from: unknownNode, id: 0, site: 0, callback: 0, timeNs: 0 };
