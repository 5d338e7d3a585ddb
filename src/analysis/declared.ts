// What a program has declared about its own run: its title, its first picture, and the findings that it causes on purpose.

import { clusterOf } from '../model/contract/cluster.ts';
import { type TranslatableText, translatableText } from '../model/texts/translatableText.ts';
import type { Opening } from '../model/trace/nodes.ts';
import type { Trace } from '../model/trace/trace.ts';

/** Only the program's own thread decides it, and not one that a test or a cluster has started. */
export function openingOf({ threads, header }: Trace): Opening | undefined {
  return header.merged === undefined && clusterOf(header.command) === null ? threads[0]?.node?.opening : undefined;
}

/** The names of the messages that any thread has asked to hide at first. */
export function hiddenNamesOf({ threads }: Trace): ReadonlySet<string> {
  return new Set(threads.flatMap(({ node }) => node?.hiddenNames ?? []));
}

/** A warning or an error keeps its severity, so that a declaration can't hide one from `check`. */
export function withDeclaredReasons<Found extends { readonly rule: string }>(
  { threads }: Trace,
  findings: readonly Found[],
): readonly Found[] {
  const reasons = new Map(threads.flatMap(({ node }) => node?.intended ?? []));
  return findings.map((finding) => {
    const reason = reasons.get(finding.rule);
    return reason === undefined
      ? finding
      : { ...finding, isIntended: true, suggestion: translatableText('The program says that this is intended: {0}', reason) };
  });
}

/** Why the program leaves calls waiting and resources open. Null unless it has ended with the code 0: a failure is not what it has planned. */
export function declaredReasonOfLeft({ threads, header }: Trace): TranslatableText | null {
  const reason = new Map(threads[0]?.node?.intended).get('left');
  if (reason === undefined || header.merged !== undefined || header.ended?.code !== 0 || header.stoppedNs !== undefined) return null;
  return translatableText('The program says that this is intended: {0}', reason);
}
