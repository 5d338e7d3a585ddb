// Finds the messages between the machines of runs whose clocks have not been aligned yet.

import type { RunManifest } from '../../model/contract/launch.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import { pairMessages } from '../assemble/pairMessages.ts';
import type { SegmentInput } from '../replay.ts';
import { replayForTotals } from '../totals/runTotals.ts';
import type { Crossings, MachineClock } from './alignClocks.ts';

interface FoundCrossings {
  readonly crossings: Crossings;
  readonly machines: readonly (Omit<MachineClock, 'wallNs'> & { readonly messages: number })[];
  readonly ambiguous: number;
}

/** `whole` maps each machine to its own clock. */
export function findCrossings(whole: RunManifest, segments: readonly SegmentInput[], onProgress?: (share: number) => void): FoundCrossings {
  const { metadata } = replayForTotals(whole, segments, { onProgress });
  const machines = whole.merged!.machines.map(() => ({ endNs: 1, errorNs: 0, messages: 0 }));
  for (const { machine, header } of metadata.header.merged!.runs) {
    machines[machine].endNs = Math.max(machines[machine].endNs, header.durationNs);
    machines[machine].errorNs = Math.max(machines[machine].errorNs, header.clockErrorNs);
  }
  const crossings: Record<keyof Crossings, number[]> = { from: [], to: [], sentNs: [], receivedNs: [] };
  let ambiguous = 0;
  // No time says anything about another machine yet.
  const known = metadata.known.map((thread) => ({ ...thread, header: { ...thread.header, clockErrorNs: Infinity } }));
  pairMessages({ ...metadata, known }, ({ sendThread, sendRow, receiveThread, receiveRow, reason, transport }, threads) => {
    if (reason === 'ambiguous' && transportTraits[transport].matching === 'tcpSockets') ambiguous++;
    if (reason !== 'none' || threads[sendThread].machine === threads[receiveThread].machine) return;
    const [from, to] = [threads[sendThread], threads[receiveThread]];
    crossings.from.push(from.machine!);
    crossings.to.push(to.machine!);
    crossings.sentNs.push(from.operations.timeNs[sendRow]);
    crossings.receivedNs.push(to.operations.timeNs[receiveRow]);
    machines[from.machine!].messages++;
    machines[to.machine!].messages++;
  });
  return { crossings, machines, ambiguous };
}
