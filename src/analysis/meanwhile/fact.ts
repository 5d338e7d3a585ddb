// A fact about what ran beside a failure. It has no severity, and does not claim to be the cause.

import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { accessOfCommand } from '../databases/describeCommands.ts';
import type { Access } from '../findings/finding.ts';
import { deedOf, lineOfUse } from '../shared/describeUses.ts';
import type { Use } from '../shared/resource.ts';

/**
 * - `shared`: another call used a row, key, channel, connection, file, stream or lock of the failing one.
 * - `stall`: a stall or a pause covered its wait.
 * - `start`: a timer or a message started it while other work of its flow was open.
 */
type FactKind = 'shared' | 'stall' | 'start';

export interface Fact {
  readonly kind: FactKind;
  readonly message: TranslatableText;
  /** The line of the other code. Null only for a pause, and for a stall without a stack. */
  readonly location: SourceLocation | null;
  /** When the other code acted. The latest fact is the nearest to the failure. */
  readonly atNs: Nanoseconds;
  /** What each side did, for the lanes of its picture. */
  readonly accesses: readonly Access[];
}

/** Undefined if `other` has no line. `uses`: those that the message names. */
export function factOfUses(trace: Trace, message: TranslatableText, other: Use, uses: readonly Use[]): Fact | undefined {
  const location = lineOfUse(trace, other);
  if (location === null) return undefined;
  return { kind: 'shared', message, location, atNs: other.startNs, accesses: uses.map((use) => accessOfUse(trace, use)) };
}

function accessOfUse(trace: Trace, use: Use): Access {
  const deed = deedOf(trace, use);
  const atNs = use.command === undefined ? use.startNs : accessOfCommand(trace, use.command).atNs;
  return { task: use.task, atNs, location: lineOfUse(trace, use), deed };
}
