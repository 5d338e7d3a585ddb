// The probes of shared state are invisible to the program, and keep its data out of the trace.

import { expect, it } from 'vitest';
import { record } from '../support/record.ts';
import { exportLines, run } from '../support/runs.ts';

it.each(['full', 'watch'])('at level %s, conflicts are recorded without their keys, and the program notices nothing', async (level) => {
  const node = process.execPath;
  const [plain, traced] = await Promise.all([run(node, ['sharedState.cjs']), record(['--level', level, 'sharedState.cjs'], { node })]);
  expect(traced.stdout).toBe(plain.stdout);
  const lines = exportLines(traced.trace);
  expect(lines.filter(({ kind, otherNs }) => kind === 'secondAccess' && otherNs !== null)).toHaveLength(3);
  expect(JSON.stringify(lines)).not.toContain('SECRET');
});
