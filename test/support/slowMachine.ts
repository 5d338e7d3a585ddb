// The findings that are true of any program if the machine is slow enough. `npm run soak -- rules` allows none of them.

import type { Finding } from '../../src/analysis/findings/finding.ts';

/** By rule. All other rules are judged in every program. */
const exceptions: Readonly<Record<string, (finding: Finding) => boolean>> = {
  // Code that runs for the first time can take 50 ms. A warning needs 200 ms without the waits for a CPU, and is judged.
  'event-loop-blocked': ({ severity }) => severity === 'information',
  // Starting a worker or a process can take more than 250 ms, and then it is most of a short run.
  'slow-await': () => true,
};

export function isCausedBySlowMachine(finding: Finding): boolean {
  return exceptions[finding.rule]?.(finding) ?? false;
}
