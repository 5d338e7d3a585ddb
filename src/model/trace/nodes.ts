// What a thread has recorded about the nodes of a distributed algorithm, and the user's predicates on their states.

import type { Traits } from '../texts/copyNames.ts';
import type { Nanoseconds } from '../units.ts';
import type { EventIndex, ThreadIndex } from './indexes.ts';

/** Of the name that a message gets from its content. */
export const maxNameLength = 40;
/** The rest of a write is one message without a name. So much is data in bulk. */
export const maxNamesPerWrite = 64;
/** Of the calls that have sent a message, the innermost ones are recorded. */
export const maxPathCalls = 8;
/** The tracer usually reads at least so many stacks for the names of a thread's messages before it slows down. */
export const stackBurst = 2000;
/** In `--message-fields` and in `--node-state`. */
export const maxValueFields = 16;
/** Of the names of fields that one thread has seen in its messages. */
export const maxSeenFields = 64;

/** Of `--instances`, in one thread. */
export const maxInstances = 2000;

/** The position of a name is its code in files, so only append. */
export const annotationSteps = [
  'name',
  'state',
  'send',
  'reply',
  'receive',
  'drop',
  'down',
  'up',
  'partition',
  'mark',
  'malformed',
  'opening',
  'intended',
  'hide',
] as const;
export type AnnotationStep = (typeof annotationSteps)[number];

/**
 * What has happened to a state that the source spells. The position of a name is its code in files, so only append.
 * `data`: it has had a value that the source does not spell, or too many holders. After that and after `tooFast`, it is not followed.
 */
export const spelledSteps = ['value', 'data', 'tooFast'] as const;
export type SpelledStep = (typeof spelledSteps)[number];

/** What a program has published on the channel `trace-concurrency`. */
export interface Annotation {
  readonly step: Exclude<AnnotationStep, 'name' | 'malformed' | 'opening' | 'intended' | 'hide'>;
  readonly event: EventIndex;
  /** Empty for the node that the thread itself is. */
  readonly node: string;
  /** Connects a send with its receives, or with its drop. Empty for a message that was dropped instead of sent. */
  readonly id: string;
  readonly to: string;
  /** The name of a message, the text of a mark, or the reason of a crash. For a state or a partition, its JSON. */
  readonly text: string;
  /** In the program's own time, such as that of a simulation; NaN if it has given none. */
  readonly ownNs: Nanoseconds;
}

/** How a message has reached an instance. The position of a name is its code in files, so only append. */
export const deliveryWays = [
  'call', // the sender has called the receiver, and waits on the stack
  'scheduled', // a timer or a promise of the sender has called the receiver
  'queued', // other code has called the receiver with an object of the sender
  'taken', // the receiver has taken it from a queue, or has awaited it
  'result', // it is the result of a message
  'driven', // code outside of the instances has called the receiver, which is no message
] as const;
export type DeliveryWay = (typeof deliveryWays)[number];

export interface RecordedInstance {
  /** Unique within its thread. */
  readonly name: string;
  /** Its creation; −1 if that has no record. */
  readonly event: EventIndex;
  /** Is shown instead of a name such as `Judge #1`: its class with the value that tells it from its peers. */
  readonly label?: string;
  /** The name of the instance that has created it, or empty. */
  readonly creator: string;
}

/** A message between two instances of one thread. An empty name stands for the code outside of them. */
export interface Delivery {
  /** −1 if it has no record. */
  readonly send: EventIndex;
  readonly receive: EventIndex;
  /** Null if the sender is not certain. */
  readonly from: string | null;
  readonly to: string;
  readonly name: string;
  readonly way: DeliveryWay;
  readonly isReply: boolean;
  /** The fields of `--message-fields` as JSON, or empty. */
  readonly values: string;
  /** The value on which its receiver branches. If it is named after that function, also the name in its bytes, or its text as far as the source spells it. */
  readonly text?: string;
  /** Set if a simulation can hold it. See `InnerMessage`. */
  readonly simulated?: { readonly nth: number; readonly isAwaited: boolean };
}

/** How a program wants its run to open. */
export interface Opening {
  readonly title: string;
  /** Empty leaves the choice to the trace. */
  readonly view: 'timeline' | 'messages' | '';
  /** The name of a function on the timeline, or a part of a mark in the Messages view. Empty for the usual place. */
  readonly at: string;
}

export interface ThreadNode {
  readonly opening?: Opening;
  /** The rules whose findings the program causes on purpose, each with its reason. */
  readonly intended?: readonly (readonly [rule: string, reason: string])[];
  /** The names of the messages that the program wants the Messages view to hide at first. */
  readonly hiddenNames?: readonly string[];
  /** The names of the test files that a runner has run in the thread, in their order. */
  readonly testFiles?: readonly string[];
  /** From an annotation; empty if there is none. */
  readonly name: string;
  /** Empty unless the program has set `process.title`. */
  readonly title: string;
  readonly addresses: readonly string[];
  /** For each address: when it was first recorded, which is when the thread began to listen, unless a gap precedes. Absent if there are none. */
  readonly listenedNs?: readonly Nanoseconds[];
  /** Those of a main thread. The port is the busiest that the program has chosen itself. `entry` is the file that a wrapper runs. */
  readonly traits: Traits;
  /** In a cluster: the position of the command that has started its process; otherwise −1. */
  readonly start: number;
  /** In a simulated cluster: the id of its node. */
  readonly simulated?: string;
  /** The thread that was the same node before a restart; −1 if there is none. */
  readonly predecessor: ThreadIndex;
  /** In order of time. */
  readonly annotations: readonly Annotation[];
  /** Both are absent without `--instances`, and in order of time. */
  readonly instances?: readonly RecordedInstance[];
  readonly deliveries?: readonly Delivery[];
  /** Those that a simulation has lost, or still holds. */
  readonly heldDeliveries?: readonly Delivery[];
  /** Whether some were malformed, so that states or messages are missing. */
  readonly hasMalformed: boolean;
}

/** Whether annotations or `--instances` have recorded anything about the nodes of a thread. */
export function hasNodeFacts(node: ThreadNode | undefined): boolean {
  return node !== undefined && (node.annotations.length > 0 || node.instances !== undefined);
}

export type NodeState = Readonly<Record<string, string | number | boolean | null>>;

/** In the JSON of a state, the object under this key has the constants that its numbers stand for, by field. */
export const constantNamesKey = '#names';

/** A predicate of the user. `nodes` has the state of each node that is up, and has published one. */
export interface Invariant {
  readonly name: string;
  readonly holds: (nodes: Readonly<Record<string, NodeState>>) => unknown;
}

/** The names of fields. `values`: of messages, by `--message-fields`. `states`: of nodes, followed or published. `seen`: in messages, without values. `changed`: in an instance, during the run. `instances`, `followed`: the names of `--instances` and `--node-state`. */
export type TraceFields = Readonly<
  Record<'values' | 'states' | 'seen', readonly string[]> &
    Partial<Record<'changed' | 'instances' | 'included' | 'followed', readonly string[]>>
>;
