// What a survey records. That is the first run of `--instances auto`, in which any class or factory can be that of the nodes.
//
// A candidate is an instance of a class, or a call of a function whose closures or objects run later. A visit starts when control enters
// the code of a candidate, and is recorded if it has an effect. Its cause is the visit that has called or scheduled it. Its origin is
// the visit that has first passed on its arguments. So one run gives the messages for any choice of classes.

export const autoInstances = 'auto';
/** Bounds the time that the launcher needs for its choice. */
export const maxVisits = 20_000;

export interface Candidate {
  readonly name: string;
  readonly isClass: boolean;
  readonly isStream: boolean;
  /** The candidate of which it is a part, unless it is a node itself. */
  readonly owner: this | undefined;
  /** The candidate that was running when it was created. */
  readonly creator: this | undefined;
  /** Empty for user code. */
  readonly packageFolder: string;
}

export interface Visit {
  /** Undefined for code outside of all candidates that gets a connection. */
  readonly candidate: Candidate | undefined;
  /** Of the function. */
  readonly site: number;
  readonly cause: this | undefined;
  readonly origin: this | undefined;
  readonly isBirth: boolean;
  /** Whether its cause had returned, as with a timer. */
  readonly isLater: boolean;
  readonly isAsync: boolean;
  /** Whether its arguments have a word. */
  readonly hasContent: boolean;
  /** Tells the servers of a thread apart, if it gets a connection or a datagram. Otherwise 0. */
  readonly port: number;
  readonly packageFolder: string;
  /** The site of the last call in the code of its cause. */
  readonly callSite: number;
  /** Whether the candidate has returned a value from an earlier visit. */
  readonly hasAnswered: boolean;
}

/** Values for `--instances` and `--include`. */
export interface NodeChoice {
  readonly instances: readonly string[];
  readonly include: readonly string[];
}

/** Whether `--instances` asks for a survey. Among other names, `auto` is the name of a class. */
export function isAuto(instances: readonly string[] | undefined): boolean {
  return instances?.length === 1 && instances[0] === autoInstances;
}
