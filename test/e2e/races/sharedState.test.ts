// The probes of shared state are invisible to the program, and keep its data out of the trace.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { lazily } from '../support/inTurn.ts';
import { record, recordSource } from '../support/record.ts';
import { exportLines, run } from '../support/runs.ts';

it.each(['full', 'watch'])('at level %s, conflicts are recorded without their keys, and the program notices nothing', async (level) => {
  const node = process.execPath;
  const [plain, traced] = await Promise.all([run(node, ['sharedState.cjs']), record(['--level', level, 'sharedState.cjs'], { node })]);
  expect(traced.stdout).toBe(plain.stdout);
  const lines = exportLines(traced.trace);
  expect(lines.filter(({ kind, otherNs }) => kind === 'secondAccess' && otherNs !== null)).toHaveLength(3);
  expect(JSON.stringify(lines)).not.toContain('SECRET');
});

describe('a program that counts in maps while it sleeps', () => {
  const source = `import { setTimeout as sleep } from 'node:timers/promises';
    const [byName, byUser, user] = [new Map(), new WeakMap(), {}];
    async function count() {
      const seen = byName.getOrInsert('ann', 0);
      await sleep(1);
      byName.set('ann', seen + 1);
    }
    async function countUser() {
      const seen = byUser.getOrInsertComputed(user, () => 0);
      await sleep(1);
      byUser.set(user, seen + 1);
    }
    await Promise.all([count(), count(), countUser(), countUser()]);`;
  const recorded = lazily(async () => loadTrace((await recordSource('app.mjs', source, ['--variables'])).trace).trace);

  it('loses the updates of entries that it has read with getOrInsert and getOrInsertComputed', async () => {
    const races = collectFindings(await recorded()).filter(({ rule }) => rule === 'read-await-write');
    expect(races.map(({ location, severity }) => `${location?.line} ${severity}`)).toEqual(['6 error', '11 error']);
  });

  it('has the timers of node:timers/promises in the history of the line that awaits them', async () => {
    const { things } = reportHistory(await recorded(), 'app.mjs:5');
    expect(things.filter(({ kind }) => kind === 'timer').map(({ steps }) => steps.at(-1)!.message)).toEqual(['fired', 'fired']);
  });
});
