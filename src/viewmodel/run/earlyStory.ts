// The story of a large run while only its findings are known.

import type { Finding } from '../../analysis/findings/finding.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { RunStory } from '../../protocol/runStory.ts';
import { t } from '../../text/translate.ts';
import { tallyOf } from '../activities/tallyOf.ts';
import { allTime } from '../statistics/laneTimes.ts';
import { numberFindings } from './numberFindings.ts';

/** Null without findings, because only the whole story can say what their absence means. */
export function earlyStoryOf(trace: Trace, findings: readonly Finding[]): RunStory | null {
  if (findings.length === 0) return null;
  return {
    ...numberFindings(trace, findings, allTime),
    ...(trace.values && { hasValues: true as const }),
    headline: t('Analyzing the trace'),
    tally: tallyOf(trace),
    isFinal: false,
    isAllClear: false,
    lastOutput: null,
    noFindings: '',
    missing: [],
    timeSpent: { totalNs: 0, knownFromNs: null, parts: [] },
    traffic: { messages: 0, unreceived: 0, nodes: [], links: [], names: [] },
    routes: { routes: [], note: '' },
    waiting: [],
    left: { entries: [], count: 0, notes: [], pids: [] },
    program: [],
    path: [],
  };
}
