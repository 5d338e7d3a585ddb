// The terms of a dynamic backward slice: the rows on which a value depends, and how it depends on each.

import type { Observation } from '../../../model/facts/observations.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { EventIndex } from '../../../model/trace/indexes.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import type { Change } from '../../values/places.ts';

/** A slicing criterion: a value whose dependences are wanted. */
export interface Criterion {
  readonly row: ValueIndex;
  /** The latest use of the same value. Its steps are about this row. */
  readonly subject: ValueIndex;
  /** The members of an object count as they were at this row. With −1, only the object itself matters. */
  readonly asOf: ValueIndex;
  /** A field that was read from this object, or from a copy of it, and has no recorded write. */
  readonly sought: { readonly key: string; readonly row: ValueIndex } | null;
}

/** `same`: it is or contains the value. `data`: an operand. `address`: it has chosen the place. `control`: it has decided that code runs. */
export type Dependence = 'same' | 'data' | 'address' | 'control';

/** How a value has got from one row to the next, unchanged. */
export type Passing = 'stored' | 'passed' | 'returned' | 'resolved' | 'yielded';

export interface SliceNode extends Criterion {
  readonly parent: SliceNode | undefined;
  /** How its parent depends on it. */
  readonly dependence: Dependence;
  /** Only for a copy of its parent's value. */
  readonly passing: Passing | 'copied' | undefined;
  /** The weighted length of the way from the question. */
  readonly distance: number;
  /** How many dependences on that way are of addresses or of control. */
  readonly indirections: number;
  /** The nearest read on that way whose value has come from a known write. */
  readonly lastRead: SliceRead | undefined;
}

/** A read of shared state. */
export interface Read {
  readonly row: ValueIndex;
  /** What was read: a variable, field or entry, all of an object, what a package keeps, or a table of a service. */
  readonly of: 'place' | 'object' | 'package' | 'service';
  /** Equal for the reads of the same state. */
  readonly state: string;
  /** The changes of that state, in their order. For a package or a service, these are the calls that can have changed it. */
  readonly changes: readonly Change[];
  /** The change whose value it has got; undefined if that is unknown. */
  readonly source: Change | undefined;
}

export interface SliceRead extends Read {
  readonly node: SliceNode;
}

/** A value or a closure that has got from `origin` to `use` through code without records. */
export interface Handover {
  readonly use: ValueIndex;
  readonly origin: ValueIndex;
}

export type StepKind =
  | 'write'
  | 'change'
  | 'wake'
  | 'message'
  | 'command'
  | 'presumed'
  | 'outside'
  | 'unknown'
  | 'computed'
  | 'result'
  | 'argument'
  | 'reason'
  | 'constant';

/** The facts of a step, by its type. wording/wordStep.ts has a sentence for each. */
type StepFacts =
  | { readonly type: 'equalCopy' | 'equalOutside' | 'unwritten' | 'created' | 'literal' | 'import' | 'loop' | 'argument' | 'result' }
  | { readonly type: 'ended' | 'returned' | 'woken' | 'caught' | 'tested' | 'calledThrough' }
  | { readonly type: 'computed'; readonly operands: readonly ValueIndex[] }
  | { readonly type: 'write' | 'moved' | 'element' | 'outsideWrite' | 'sharedWrite'; readonly change: Change }
  /** A write of shared memory whose value has no record. */
  | { readonly type: 'sharedBytes'; readonly write: Observation<'memoryStep'> }
  | { readonly type: 'contents'; readonly changes: readonly Change[] }
  /** `doubt`: see `Writer`. For `hot`, the call without records. */
  | { readonly type: 'doubt' | 'hot'; readonly change: Change | null; readonly doubt: ValueIndex }
  /** `calls` have got `given`: the object of a package, the key of its call, or the object whose field was read. */
  | { readonly type: 'effects'; readonly given: 'object' | 'key' | 'holder'; readonly calls: readonly ValueIndex[] }
  /** `sender` is −1 if its line is unknown. */
  | {
      readonly type: 'message';
      readonly send: EventIndex;
      readonly sender: ValueIndex;
      readonly isKnown: boolean;
      readonly sent: readonly ValueIndex[];
    }
  | { readonly type: 'command'; readonly command: Command; readonly isKnown: boolean; readonly earlier: readonly Change[] };

/** A point of the slice that an answer can show. `from` and `to` are those of an `Origin`, and `to` is the subject by default. */
export type OriginLink = StepFacts & {
  readonly kind: StepKind;
  readonly from: ValueIndex;
  readonly to?: ValueIndex;
  /** It tells less than others of its kind. */
  readonly isMinor?: boolean;
};

/** Takes the dependences of one criterion. */
export interface Slicer {
  step(step: OriginLink): void;
  read(read: Read): void;
  handover(handover: Handover): void;
  /** The same value was at this row before. That costs no distance. */
  copy(row: ValueIndex, passing?: Passing): void;
  /** As `copy`, where nothing but their equality connects the two. Numbers and texts can be equal by chance, so a step says so. */
  presume(row: ValueIndex, passing: Passing): void;
  /** `rank`: orders the rows with the same dependence, from 0. */
  depend(row: ValueIndex, dependence: Dependence, more?: Partial<Criterion> & { readonly rank?: number }): void;
}
