// Counts the runs that the search needs for a planted bug of the raft template. It leaves out the shrinking.

import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FaultSearch } from '../../../src/explore/cluster/search.ts';
import { headlineOf } from '../../../src/explore/cluster/tellFailure.ts';
import { faultKinds } from '../../../src/model/kinds/faultKinds.ts';
import { raftClients, raftServers, raftTemplate, usualRules, withSession } from '../../support/simulatedRuns.ts';
import type { bugs } from '../templates/plantedBugs/raft.ts';

const found = new Error('found');

/** Returns null if it finds nothing. */
export async function searchRaft({ file, from, to }: (typeof bugs)[number], seed: number, maxRuns: number): Promise<string | null> {
  const cwd = mkdtempSync(join(tmpdir(), 'faults-soak-'));
  try {
    cpSync(raftTemplate, cwd, { recursive: true });
    const parts = readFileSync(join(cwd, file), 'utf8').split(from);
    assert.equal(parts.length, 2);
    writeFileSync(join(cwd, file), parts.join(to));
    const checks = { invariants: join(cwd, 'invariants.ts') };
    return await withSession([...raftServers, ...raftClients], { cwd, checks }, async (session) => {
      const search: FaultSearch = new FaultSearch({
        seed,
        kinds: faultKinds.filter((kind) => kind !== 'kill'),
        rules: usualRules,
        maxRuns,
        jobs: 1,
        isTimeUp: () => false,
        onProgress: () => undefined,
        run: (plan, rules) => (search.failing === undefined ? session.run(plan, rules) : Promise.reject(found)),
        checkBaseline: async () => undefined,
      });
      await search.search().catch((error) => error === found || Promise.reject(error));
      assert.equal(search.unconfirmed.length, 0);
      return search.failing === undefined ? null : `found in ${search.runs} runs: ${headlineOf(search.failing.failure!)}`;
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
