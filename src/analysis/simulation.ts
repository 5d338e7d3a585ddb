// What the trace of a simulated cluster says about its nodes, its faults and its verdict.

import type { Observation } from '../model/facts/observations.ts';
import { hostId } from '../model/schedule/innerNodes.ts';
import { type TextValue, type TranslatableText, translatableText } from '../model/texts/translatableText.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';
import { nodeName } from './threadNames.ts';

export interface Verdict extends Observation<'verdict'> {
  /** One sentence. */
  readonly message: TranslatableText;
  /** A few words, in lower case. */
  readonly label: TranslatableText;
}

/** The starts and ends of all faults, in order of time. */
export const faultsOf: (trace: Trace) => readonly Observation<'fault'>[] = oncePerTrace((trace) =>
  observationsOf(trace, 'fault').toSorted((a, b) => a.timeNs - b.timeNs),
);

const verdictsOf = oncePerTrace((trace: Trace) => observationsOf(trace, 'verdict'));

/** Null unless the simulation has recorded a failure. */
export function verdictOf(trace: Trace): Verdict | null {
  const verdict = verdictsOf(trace).at(0);
  if (verdict === undefined) return null;
  const thread = trace.threads.findIndex(({ node }) => node?.simulated === hostId(verdict.node));
  const name = thread < 0 ? null : nodeName(trace, thread);
  const [message, label] = describeVerdict(verdict, name ?? translatableText('The cluster'));
  return { ...verdict, message, label };
}

/** Whether the thread belongs to a node that can crash and be cut off: one that was started as a server, or listens. */
export function isSimulatedServer({ threads }: Trace, thread: ThreadIndex): boolean {
  const { simulated: id, addresses = [] } = threads[thread].node ?? {};
  return id !== undefined && id !== 'main' && (/^start\d+$/.test(id) || addresses.length > 0);
}

function describeVerdict({ failure, detail }: Observation<'verdict'>, who: TextValue): readonly [TranslatableText, TranslatableText] {
  if (failure === 'invariant')
    return [translatableText('The invariant "{0}" is violated.', detail), translatableText('invariant violated')];
  if (failure === 'error')
    return [translatableText('{0} ends with an uncaught error: {1}', who, detail.split('\n')[0]), translatableText('uncaught error')];
  if (failure !== 'exit') return [translatableText('{0} does not finish.', who), translatableText('does not finish')];
  const status = /^\d/.test(detail) ? translatableText('exit code {0}', detail) : translatableText('killed by {0}', detail);
  return [translatableText('{0} fails: {1}.', who, status), status];
}
