// Says which code of a run counts as the user's, and whether none of it was instrumented.

import type { RunManifest } from '../../model/contract/launch.ts';
import type { TraceHeader } from '../../model/trace/trace.ts';
import { maxIncludedPaths } from '../../model/userCode.ts';
import type { KnownThread } from '../processes/processes.ts';

/** That no file was instrumented is unknown while the run grows, and if the record of such a file may be missing. */
export function describeUserCode(
  { excerpt, expired }: RunManifest,
  threads: readonly KnownThread[],
  isGrowing: boolean,
): Pick<TraceHeader, 'includedPaths' | 'isDeep' | 'hasCoverage' | 'isUninstrumented'> {
  const includedPaths = [...new Set(threads.flatMap(({ replay }) => [...replay.node.includedPaths]))].slice(0, maxIncludedPaths);
  const hasAllRecords =
    excerpt === undefined && expired === undefined && threads.every(({ replay, damage }) => damage === null && !replay.gaps.hasAny);
  const facts = threads.map(({ replay }) => replay.node.hasInstrumentedFile);
  const isUninstrumented = !isGrowing && hasAllRecords && facts.includes(false) && !facts.includes(true);
  const isDeep = threads.some(({ replay }) => replay.node.isDeep);
  const hasCoverage = threads.some(({ replay }) => replay.node.hasCoverage);
  return {
    ...(isDeep && { isDeep }),
    ...(hasCoverage && { hasCoverage }),
    ...(includedPaths.length > 0 && { includedPaths }),
    ...(isUninstrumented && { isUninstrumented }),
  };
}
