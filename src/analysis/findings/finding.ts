// Findings: problems in a run, with their source location and the rows of the trace that show them.

import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';

export type Severity = 'error' | 'warning' | 'information';

const severities: readonly Severity[] = ['error', 'warning', 'information'];

/** Negative if the first is more severe. */
export function compareSeverity(a: Severity, b: Severity): number {
  return severities.indexOf(a) - severities.indexOf(b);
}

/** A row of the trace that shows the problem. The index is valid only in this trace. */
export interface Evidence {
  readonly kind: 'task' | 'wait' | 'event' | 'span';
  readonly index: number;
}

/** A problem with its explanation, as users see it. */
export interface Finding {
  /** Unique within a trace, and the same for the same finding in every trace of the program, including live traces. */
  readonly id: string;
  readonly severity: Severity;
  /** The function that the finding is about: `top-level code` outside of functions, empty if unknown. */
  readonly name: string;
  /** Null if unknown. */
  readonly location: SourceLocation | null;
  /** Number of occurrences at this location. */
  readonly count: number;
  /** At least one row, the most relevant first. */
  readonly evidence: readonly Evidence[];
  /** Set if the evidence is one example, from the last restart that had the problem. */
  readonly isOfLastRestart?: true;
  /** As its rule says. Only the findings of a view have it. */
  readonly recursWith?: Recurrence;
  /** The exact name of its first request, if it recurs with that. */
  readonly request?: string;
  /** Name of the rule that found it. */
  readonly rule: string;
  /** One sentence. */
  readonly message: TranslatableText;
  /** What to try next, in one sentence. */
  readonly suggestion: TranslatableText | null;
  /** Other source locations that are part of the problem. */
  readonly related: readonly { readonly message: TranslatableText; readonly location: SourceLocation }[];
  /** Of a deadlock: each party waits for the next one, and the last for the first. */
  readonly cycle?: readonly Party[];
  /** What the calls have done to the state that they share. The picture of the finding marks these. */
  readonly accesses?: readonly Access[];
  /** What the calls have done with an error, from its throw on. The picture of the finding has these calls. */
  readonly errorSteps?: readonly Access[];
  /** Set for calls that have overlapped in a database, if nothing shows harm. The summary of `run` leaves them out. */
  readonly isUnproven?: true;
  /** The folders of the packages whose code decides whether it does harm, for `--include`. */
  readonly foldersToInclude?: readonly string[];
  /** Set if a retry of its job has repeated an effect. Only a search shows whether that does harm. */
  readonly hasRepeats?: true;
  /** Set if the program has declared that it causes this on purpose. */
  readonly isIntended?: true;
}

/**
 * `call`: a call of the function has returned. `overlap`: two calls have, which were concurrent. `request`: a request with the same method
 * and path, or the same operation, has succeeded.
 */
export type Recurrence = 'call' | 'overlap' | 'request';

/** A use of shared state: of a variable, a row or a key. */
export interface Access {
  readonly task: TaskIndex;
  readonly atNs: number;
  readonly location: SourceLocation | null;
  /** What the call has done, such as `reads balance`. It has no value. */
  readonly deed: TranslatableText | string;
}

/** A call, with those that it awaits, or a thread in the cycle of a deadlock. */
export interface Party {
  readonly name: TextValue;
  /** Absent for a session of a database. */
  readonly task?: TaskIndex;
  /** The request or test for which it works; null if no record shows one. */
  readonly activity: string | null;
  /** The lock that the previous party wants; null if that one waits for something else. */
  readonly holds: LockCall | null;
  /** Null if it waits for a promise or a message. */
  readonly wants: LockCall | null;
  /** Where it waits. */
  readonly location: SourceLocation | null;
}

export interface LockCall {
  /** Numbers the locks of a cycle, from 1. The same call can lead to different locks. */
  readonly lock: number;
  /** `locks[to].acquire()` */
  readonly call: string;
  /** Who has got or requested it, and when. Absent for a lock of a database. */
  readonly task?: TaskIndex;
  readonly atNs?: number;
  readonly location: SourceLocation | null;
}

/** Whether a cycle shows a location already, so that a list of related locations need not repeat it. */
export function isInCycle(
  cycle: readonly { readonly location: SourceLocation | null; readonly holds: Pick<LockCall, 'location'> | null }[],
  { file, line }: SourceLocation,
): boolean {
  return cycle.some(({ location, holds }) => [location, holds?.location].some((each) => each?.file === file && each.line === line));
}

/** Builds a finding's id from its kind, location and name. */
export function findingId(kind: string, location: SourceLocation | null, name: string): string {
  return location === null ? `${kind} ${name}` : `${kind} ${location.file}:${location.line}:${location.column} ${name}`;
}

/** For lists: drops a suggestion that an earlier finding of the same rule has too. */
export function withoutRepeatedSuggestions<Listed extends { readonly rule: string; readonly suggestion: unknown }>(
  findings: readonly Listed[],
): readonly Listed[] {
  const seen = new Set<string>();
  return findings.map((finding) => {
    const key = JSON.stringify([finding.rule, finding.suggestion]);
    const isRepeated = seen.has(key);
    seen.add(key);
    return isRepeated ? { ...finding, suggestion: null } : finding;
  });
}

/** Builds a related location from a row of the source table. Empty if the source is unknown. */
export function relatedAt(trace: Trace, source: SourceIndex, message: TranslatableText): Finding['related'] {
  const location = sourceLocation(trace, source);
  return location === null ? [] : [{ location, message }];
}

export function relatedInPackage(trace: Trace, source: SourceIndex = 0): Finding['related'] {
  return relatedAt(trace, source, translatableText('This is the line in the package'));
}
