// Removes the standstills from each snapshot of a trace.

import { spanCode } from '../../model/codes.ts';
import type { Standstill } from '../../model/trace/standstills.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ThreadPart } from '../assemble/assembleMetadata.ts';
import { findStandstills } from './findStandstills.ts';
import { removeStandstills } from './removeStandstills.ts';

export class ProgramClock {
  #key = '';
  #revision = 0;

  /**
   * O(spans) without pauses, else O(rows). An excerpt keeps the time of the clock, because the standstills before it are unknown.
   * @param parts - have the newest pauses, also if the snapshot reuses older spans
   */
  convert(snapshot: Trace, parts: readonly ThreadPart[]): Trace {
    const pauses = parts.map(({ spans }) =>
      spans.filter(({ kind }) => kind === spanCode.paused).map(({ startNs, endNs }) => ({ fromNs: startNs, toNs: endNs })),
    );
    if (snapshot.header.excerpt !== null || pauses.every((own) => own.length === 0)) return snapshot;
    const standstills = findStandstills(snapshot, pauses);
    const key = keyOf(standstills, snapshot.header.durationNs);
    if (key !== this.#key) this.#revision++;
    this.#key = key;
    const trace = standstills.length === 0 ? snapshot : removeStandstills(snapshot, standstills);
    return { ...trace, tasks: { ...trace.tasks, revision: trace.tasks.revision + this.#revision } };
  }
}

/** Changes if earlier rows may get other times. A standstill that lasts until now moves none when it grows. */
function keyOf(standstills: readonly Standstill[], nowNs: number): string {
  return standstills.map(({ clockFromNs, clockToNs }) => `${clockFromNs}-${clockToNs < nowNs ? clockToNs : ''}`).join();
}
