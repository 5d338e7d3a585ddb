// Describes the runs of a merged trace as a whole.

import { isStop, type RunManifest } from '../../model/contract/launch.ts';
import type { MergedHeader, TraceHeader } from '../../model/trace/trace.ts';

type Counted = 'lost' | 'lostAtMost' | 'dropped' | 'records' | 'bytes';

const maxGaps = 1000;

export function combineHeaders(whole: RunManifest, merged: MergedHeader): TraceHeader {
  const headers = merged.runs.map(({ header }) => header);
  const sum = (field: Counted): number => headers.reduce((total, header) => total + header[field], 0);
  const latestNs = Math.max(...headers.map(({ durationNs }) => durationNs));
  const gaps = merged.runs.flatMap(({ machine, header }) => header.gaps.map((gap) => `${merged.machines[machine].name}: ${gap}`));
  const trigger = headers.flatMap((header) => header.trigger ?? []).sort((a, b) => a.atNs - b.atNs)[0];
  const recorded = headers.filter(({ imported }) => imported === undefined);
  const isKnown = recorded.length > 0 && recorded.every(({ ended, isRunning }) => ended !== null || isRunning);
  const ended = isKnown && recorded.every((header) => header.ended !== null) ? worstEnding(recorded) : null;
  const union = (
    field: 'unrecorded' | 'recordedValues' | 'valueFields' | 'stateFields' | 'messageFields' | 'changedFields' | 'includedPaths',
  ): Partial<TraceHeader> =>
    headers.some((header) => header[field]) ? { [field]: [...new Set(headers.flatMap((header) => header[field] ?? []))] } : {};
  return {
    runId: whole.runId,
    startedAt: whole.startedAt,
    command: whole.command,
    cwd: whole.cwd,
    machine: whole.machine,
    durationNs: latestNs,
    clockErrorNs: Math.max(...headers.map(({ clockErrorNs }) => clockErrorNs)),
    lost: sum('lost'),
    lostAtMost: sum('lostAtMost'),
    dropped: sum('dropped'),
    records: sum('records'),
    bytes: sum('bytes'),
    level: headers.every(({ level }) => level === headers[0].level) ? headers[0].level : 'mixed',
    processes: headers.flatMap(({ processes }) => processes),
    sampler: headers.find(({ sampler }) => sampler !== null)?.sampler ?? null,
    hasUnreadRecords: headers.some(({ hasUnreadRecords }) => hasUnreadRecords),
    ...(headers.some(({ hasLostDetail }) => hasLostDetail) && { hasLostDetail: true }),
    ...(headers.some(({ hasUnseenProcesses }) => hasUnseenProcesses) && { hasUnseenProcesses: true }),
    ...union('unrecorded'),
    ...(headers.some(({ isDeep }) => isDeep) && { isDeep: true }),
    ...(headers.some(({ hasVariables }) => hasVariables) && { hasVariables: true }),
    ...union('recordedValues'),
    ...union('valueFields'),
    ...union('stateFields'),
    ...union('messageFields'),
    ...union('changedFields'),
    ...union('includedPaths'),
    ...(recorded.length > 0 && recorded.every(({ isUninstrumented }) => isUninstrumented) && { isUninstrumented: true }),
    ...(recorded.some(({ hasCoverage }) => hasCoverage) && { hasCoverage: true }),
    ended,
    ...(ended === null && isKnown && { isRunning: true }),
    ...(trigger !== undefined && { trigger }),
    ...(recorded.length === 0 && { imported: { ...headers[0].imported!, file: headers.map(({ imported }) => imported!.file).join(', ') } }),
    excerpt: whole.excerpt ?? null,
    gaps: [
      ...describePlacement(merged),
      ...gaps.slice(0, maxGaps),
      ...(gaps.length > maxGaps ? [`${gaps.length - maxGaps} more gaps are not listed.`] : []),
    ],
    merged,
  };
}

/** A failure before a stop, and that before a success. */
function worstEnding(headers: readonly TraceHeader[]): TraceHeader['ended'] {
  const rank = ({ ended }: TraceHeader): number => (ended!.code === 0 ? 0 : isStop(ended!) ? 1 : 2);
  return headers.reduce((worst, header) => (rank(header) > rank(worst) ? header : worst)).ended;
}

function describePlacement({ machines }: MergedHeader): readonly string[] {
  return machines.flatMap(({ name, anchor }, index) =>
    index > 0 && anchor === index
      ? `${name} is placed by its wall clock, because no messages in both directions tie it to ${machines[0].name}. Times between them can be wrong by any amount.`
      : [],
  );
}
