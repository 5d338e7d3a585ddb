// The verdict of `check`, which its exit code, its formats, the library and the tools for agents share.

import { compareSeverity, type Finding } from '../../analysis/findings/finding.ts';
import type { Extent } from '../../report/extent.ts';

/** The lowest severity that fails a check. */
export type FailingSeverity = 'error' | 'warning';

export type Verdict = 'passed' | 'failed' | 'incomplete' | 'nothing checked';

const withoutFailure: Readonly<Record<Extent, Verdict>> = {
  checked: 'passed',
  incomplete: 'incomplete',
  empty: 'nothing checked',
  imported: 'nothing checked',
  'no test': 'nothing checked',
};

export function verdictOf(extent: Extent, findings: readonly Pick<Finding, 'severity'>[], failOn: FailingSeverity): Verdict {
  const hasFailed = findings.some(({ severity }) => compareSeverity(severity, failOn) <= 0);
  return hasFailed ? 'failed' : withoutFailure[extent];
}
