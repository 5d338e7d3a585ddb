// The nodes of a run, the points on their lines, and the messages between them: the data of a space-time diagram.

import type { FaultKind } from '../../model/kinds/faultKinds.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Delivery, NodeState } from '../../model/trace/nodes.ts';

/** The points after `end` only give an order. */
export const pointCode = {
  send: 0,
  receive: 1,
  state: 2,
  mark: 3,
  down: 4,
  up: 5,
  partition: 6,
  /** A node has ended in an orderly way, while others went on. */
  end: 7,
  /** A node has ended with the run, and keeps its last state. */
  exit: 8,
  /** A thread learns of the end of one that it has created. */
  join: 9,
  /** A thread terminates a worker, or kills a child process. */
  terminate: 10,
  spawn: 11,
  start: 12,
  /** An end of any other edge that is no message, such as the creation of an instance. */
  link: 13,
} as const;
/** The detail of the link at which a server accepts a connection. Its cause is the call of `connect`. */
export const acceptDetail = 1;
export type PointKind = keyof typeof pointCode;
export const pointKinds = Object.keys(pointCode) as readonly PointKind[];

/** Whether a point of this kind is at an end of the arrow for the start of a thread, or for its ordinary end. */
export function isOfLife(code: number): boolean {
  return code >= pointCode.end && code <= pointCode.start;
}

/** `lost`: it certainly did not arrive. `unknown`: one of its ends has no record. */
export const fateCode = { delivered: 0, lost: 1, unknown: 2 } as const;

export interface GraphNode {
  readonly name: string;
  /** Several if it was restarted. Empty for a peer that was not traced, or a node that others have only named. */
  readonly threads: ThreadIndex[];
}

/** A point comes after the earlier points of its node, and after its cause. */
export interface Points {
  readonly count: number;
  readonly node: Int32Array;
  /** See {@link pointCode}. */
  readonly kind: Uint8Array;
  /** In the program's own time, if the graph has one. Never before that of the cause. */
  readonly timeNs: Float64Array;
  /** In the trace. One event can have several points. */
  readonly event: Int32Array;
  /** The send of a receive, or the other end of a link; otherwise −1. */
  readonly cause: Int32Array;
  /** The index of its first message, its state (−1 if it has become unknown), its text, its partition, the node that it spawns, or the thread that it terminates. */
  readonly detail: Int32Array;
}

/** The messages of a broadcast share their send. An end without a record is −1, and so is an unknown node. */
export interface NodeMessages {
  readonly count: number;
  readonly send: Int32Array;
  readonly receive: Int32Array;
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** Index in `names`. */
  readonly name: Int32Array;
  /** See {@link fateCode}. */
  readonly fate: Uint8Array;
  /** Its row in the messages of the trace; −1 if an annotation has declared it, or if it is among `deliveries`. */
  readonly row: Int32Array;
  /** Index in `texts` of its recorded values, such as `(2, yes)`; −1 if it has none. */
  readonly values: Int32Array;
}

/**
 * `handshake`: changes the protocol of a connection. `background`: output, a part of a body, or a message of Node.js itself.
 * `loader`: within a tool such as tsx. `launcher`: of the folded node.
 */
export type Aside = 'handshake' | 'background' | 'loader' | 'launcher';

export interface MessageName {
  /** The first one is empty. */
  readonly text: string;
  /** Whether its status or its annotation says so. */
  readonly isReply: boolean;
  /** Set for the messages that are no steps of an algorithm. `text` is then empty. */
  readonly aside?: Aside;
  /** Set for a command to a service through which the nodes also publish to each other, and for its answer. */
  readonly isForBroker?: true;
}

/** What a simulation has done to a message or a node. */
export interface GraphFault {
  readonly kind: FaultKind;
  /** The send of its message, or where it hits its node. */
  readonly point: number;
  /** Where a pause or a partition is over; otherwise −1. */
  readonly end: number;
  /** Those that it hits. */
  readonly messages: readonly number[];
  /** A few words for the picture. */
  readonly label: TranslatableText;
  readonly sentence: TranslatableText;
}

export interface SimulatedGraph {
  /** In order of time. */
  readonly faults: readonly GraphFault[];
  /** By message: its number among those of its sender; 0 if no fault can be tied to it. */
  readonly nth: Int32Array;
  /** By node. The id is empty for one that the simulation does not know. */
  readonly nodes: readonly { readonly id: string; readonly isServer: boolean }[];
}

export interface NodeGraph {
  readonly nodes: readonly GraphNode[];
  /** The nodes that are instances or ports within a thread. */
  readonly innerNodes?: readonly number[];
  /** The node that only starts and stops the others. */
  readonly launcher?: number | undefined;
  /** The launcher, in a graph that has folded it away. */
  readonly foldedNode?: number;
  readonly points: Points;
  readonly messages: NodeMessages;
  /** By message, for those between the instances of a thread. */
  readonly deliveries: ReadonlyMap<number, Delivery>;
  readonly names: readonly MessageName[];
  readonly texts: readonly (string | TranslatableText)[];
  /** See `Opening.at`. */
  readonly openingMark?: string;
  /** See `ThreadNode.hiddenNames`. */
  readonly hiddenNames?: ReadonlySet<string>;
  readonly states: readonly NodeState[];
  /**
   * By the point of each change of state: the receive that has caused it, or else the first change of its step, which may be itself.
   * Set by `withStateTriggers`.
   */
  readonly stateTriggers?: ReadonlyMap<number, number>;
  /** Each is a list of groups of nodes. Empty when all can reach each other again. */
  readonly partitions: readonly (readonly (readonly number[])[])[];
  readonly hasOwnTime: boolean;
  /** The indexes of the names whose messages only acknowledge their requests. */
  readonly acknowledgements?: readonly number[];
  /** Whether an addon may have sent messages that have no records. */
  readonly hasUnseenSockets?: boolean;
  /** Only for a simulated run. */
  readonly simulation?: SimulatedGraph;
}
