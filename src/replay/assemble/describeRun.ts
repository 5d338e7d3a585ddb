// The part of a trace's header that follows from the manifest and the threads of its run.

import type { RunManifest } from '../../model/contract/launch.ts';
import { lacksOf } from '../../model/olderLayouts/convert.ts';
import type { TraceHeader } from '../../model/trace/trace.ts';
import type { KnownThread } from '../processes/processes.ts';
import { combineLevels } from '../thread/levels.ts';

export function isRunning({ ended, savedNs, trigger, excerpt }: RunManifest): boolean {
  return ended === undefined && (savedNs ?? trigger) !== undefined && excerpt?.toNs === excerpt?.runNs;
}

export function describeRun(
  manifest: RunManifest,
  threads: readonly KnownThread[],
  durationNs: number,
): Omit<TraceHeader, 'lost' | 'lostAtMost' | 'dropped' | 'gaps' | 'hasUnreadRecords' | 'processes' | 'sampler'> {
  const unrecorded = lacksOf(manifest).map((lacks) => lacks.unrecorded);
  return {
    runId: manifest.runId,
    startedAt: manifest.startedAt,
    durationNs,
    clockErrorNs: threads.reduce((most, { header }) => Math.max(most, header.clockErrorNs), 0),
    records: threads.reduce((sum, { replay }) => sum + replay.records, 0),
    bytes: threads.reduce((sum, { replay }) => sum + replay.bytes, 0),
    command: manifest.command,
    cwd: manifest.cwd,
    level: combineLevels(threads.map(({ replay }) => replay.levels)),
    machine: manifest.machine,
    ended: manifest.ended === undefined ? null : { code: manifest.ended.code, signal: manifest.ended.signal },
    ...(manifest.ended?.stoppedNs !== undefined && { stoppedNs: manifest.ended.stoppedNs }),
    ...(isRunning(manifest) && { isRunning: true }),
    ...(manifest.endlessStalls === undefined ? {} : { endlessStalls: manifest.endlessStalls }),
    ...(manifest.trigger === undefined ? {} : { trigger: manifest.trigger }),
    excerpt: manifest.excerpt ?? null,
    ...(manifest.imported && { imported: manifest.imported }),
    ...(unrecorded.length > 0 && { unrecorded }),
  };
}
