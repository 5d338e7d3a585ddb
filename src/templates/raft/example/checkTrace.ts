// Checks the safety properties of Raft on a recorded run, which must have started with `MARKS=all`.
//
// node example/checkTrace.ts run.ndjson

import { readFileSync } from 'node:fs';
import { parseObservation } from '../test/support/marks.ts';
import { SafetyMonitor } from '../test/support/monitor.ts';

interface Line {
  readonly type: string;
  readonly kind?: string;
  readonly name?: string;
  readonly thread?: string;
}

const monitor = new SafetyMonitor();
let count = 0;
for (const text of readFileSync(process.argv[2]!, 'utf8').trimEnd().split('\n')) {
  const { type, kind, name = '', thread = '' } = JSON.parse(text) as Line;
  const observation = type === 'event' && kind === 'mark' ? parseObservation(name) : null;
  if (observation === null) continue;
  count += 1;
  const violation = monitor.observe(thread, observation);
  if (violation === null) continue;
  console.log(`${violation.property} is violated: ${violation.reason}`);
  process.exitCode = 1;
}
console.log(`${count} observations were checked.`);
