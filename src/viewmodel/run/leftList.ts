// Lists what is still there for a view.

import { declaredReasonOfLeft } from '../../analysis/declared.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { describeMissingSnapshots } from '../../analysis/left/describeHolders.ts';
import { findAllAtEnd, findLeft, findLeftAt, pidsWithLongWaits } from '../../analysis/left/findLeft.ts';
import { isTelling, type Left } from '../../analysis/left/left.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { LeftList } from '../../protocol/leftList.ts';

const maxEntries = 30;

/** `atNs`: null for the end of the trace, or the present. Leaves out the waits that `findings` report. */
export function leftListOf(trace: Trace, atNs: Nanoseconds | null, findings: readonly Finding[] = []): LeftList {
  const listed = atNs === null ? findLeft(trace) : findLeftAt(trace, atNs);
  const all = (atNs === null && listed.length === 0 ? findAllAtEnd(trace) : listed).filter((entry) => !isReported(entry, findings));
  const reason = reasonToFold(trace, listed);
  return {
    ...(atNs === null && all.length > 0 && reason !== null && { foldedBecause: reason }),
    entries: all.slice(0, maxEntries),
    count: all.length,
    notes: atNs === null ? describeMissingSnapshots(trace) : [],
    pids: atNs === null && trace.header.isRunning && trace.header.trigger === undefined ? pidsWithLongWaits(trace) : [],
  };
}

/** Why the entries are no news; null if they may be. */
function reasonToFold(trace: Trace, listed: readonly Left[]): TranslatableText | null {
  if (listed.length === 0) return translatableText('The run ended normally.');
  const isHealthyServer = listed.some(({ isServer }) => isServer) && !listed.some(isTelling);
  if (isHealthyServer) return translatableText('A server keeps its sockets and timers open while it runs.');
  return declaredReasonOfLeft(trace);
}

/** An entry that names what holds the wait says more than its finding. */
function isReported({ evidence, hasHolder, isAbandoned }: Left, findings: readonly Finding[]): boolean {
  if (evidence?.kind !== 'wait' || (hasHolder && !isAbandoned)) return false;
  return findings.some((finding) => finding.evidence.some(({ kind, index }) => kind === 'wait' && index === evidence.index));
}
