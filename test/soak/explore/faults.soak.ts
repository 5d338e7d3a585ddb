// Simulated clusters repeat themselves, also on a busy machine. The search finds planted bugs, and passes the correct programs.
//
// FAULT_RUNS sets the number of runs of each search, and FAULT_ONLY a part: `same`, `commit`, `raft`, `vote` or `planted`.
// The last takes hours and only measures, so it runs only if it is named. FAULT_BUGS is a pattern for the names of its bugs.

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { checksumsOf } from '../../../src/explore/cluster/compareRuns.ts';
import type { FaultsReport } from '../../../src/model/schedule/report.ts';
import {
  lockstepPrograms,
  printedBy,
  raftClients,
  raftServers,
  raftTemplate,
  usualRules,
  withSession,
} from '../../support/simulatedRuns.ts';
import { attempt, commandLine, type SoakResult } from '../soak.ts';
import { bugs } from '../templates/plantedBugs/raft.ts';
import { searchRaft } from './searchRaft.ts';

const runs = process.env.FAULT_RUNS ?? '1000';
const plantedRuns = Number(process.env.FAULT_RUNS ?? 100);
const seeds = [1000, 2000, 3000, 4000, 5000];
const repeats = 20;
const transports = ['tcp', 'unix', 'tls', 'http', 'http2', 'websocket', 'grpc', 'udp', 'ipc', 'ports'];
/** Two of the changes in the README of the template. */
const raftVariants = {
  read: ['reads', 'if (round <= confirmedRound) ', ''],
  disk: ['replication', 'sendAfterWrite(node, from,', 'send(node, from,'],
} as const;

/** The second half of the runs shares each core with a busy process. */
async function repeat(command: readonly string[], options: Parameters<typeof withSession>[1]): Promise<string> {
  const results = await withSession(command, options, async (session) => {
    const half = async () => {
      const all: string[] = [];
      while (all.length < repeats / 2) {
        const run = await session.run({ seed: 0, faults: [] }, usualRules);
        assert.deepEqual([run.failure, run.ending?.code], [null, 0]);
        all.push(`${checksumsOf(run)} ${printedBy(run)}`);
      }
      return all;
    };
    const quiet = await half();
    const load = Array.from({ length: availableParallelism() }, () => spawn(process.execPath, ['-e', 'for (;;);'], { timeout: 300_000 }));
    return [...quiet, ...(await half().finally(() => load.map((child) => child.kill())))];
  });
  assert.equal(new Set(results).size, 1);
  return `${repeats} of ${repeats} runs are equal`;
}

async function search(source: string, args: readonly string[], isBuggy: boolean, change?: readonly string[]): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'faults-soak-'));
  const cli = (...words: readonly string[]) => spawnSync(process.execPath, [commandLine, ...words], { cwd, encoding: 'utf8' });
  try {
    cpSync(source, cwd, { recursive: true });
    const path = join(cwd, `src/core/${change?.[0]}.ts`);
    if (change) writeFileSync(path, readFileSync(path, 'utf8').replace(change[1], change[2]));
    const { stdout, stderr } = cli('explore', '--faults=all', '--json', '--no-timeline', '--runs', runs, ...args);
    const report = JSON.parse(stdout || assert.fail(stderr)) as FaultsReport;
    assert.equal(report.kind, isBuggy ? 'failure' : 'noFailure', stdout.slice(0, 2000));
    if (report.kind !== 'failure') {
      assert.deepEqual(report, { ...report, unconfirmed: 0 });
      return `passes ${report.runs} runs`;
    }
    assert.match(cli('replay', report.failure.file, '--times=3').stderr, /^3 of 3: The same failure, in the same order/);
    return `found in ${report.runs} runs, needs ${report.failure.cluster!.faults.map(({ kind }) => kind).join(', ')}`;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const isChosen = (part: string): boolean => (process.env.FAULT_ONLY ?? part) === part;
  if (isChosen('same')) {
    const ensureTools = join(import.meta.dirname, '../../../scripts/installing/ensureTools.mjs');
    const environment = { PACKAGES: execFileSync(process.execPath, [ensureTools, 'protocols'], { encoding: 'utf8' }) };
    for (const name of transports) yield await attempt(name, () => repeat(['transports.mjs', name], { environment }));
    yield await attempt('raft', () => repeat([...raftServers, ...raftClients], { cwd: raftTemplate }));
  }
  for (const bug of isChosen('commit') ? ['timeout', 'log', 'correct'] : []) {
    const starts = ['coordinator', 'a', 'b'].flatMap((name) => ['--start', `node commit.cjs ${name} ${bug}`]);
    const args = ['--duration=4s', '--expect', 'never outcome=commit and outcome=abort', ...starts];
    yield await attempt(`two-phase commit, ${bug}`, () => search(lockstepPrograms, args, bug !== 'correct'));
  }
  const raft = ['--invariants=invariants.ts', ...raftServers, ...raftClients];
  for (const [name, change] of isChosen('raft') ? [...Object.entries(raftVariants), ['correct'] as const] : [])
    yield await attempt(`raft, ${name}`, () => search(raftTemplate, raft, change !== undefined, change));
  const [doubleVote, ...others] = bugs;
  const missed = `not found in ${plantedRuns} runs`;
  for (const seed of isChosen('vote') ? seeds : [])
    yield await attempt(
      `${doubleVote.name}, seed ${seed}`,
      async () => (await searchRaft(doubleVote, seed, plantedRuns)) ?? assert.fail(missed),
    );
  if (process.env.FAULT_ONLY !== 'planted') return;
  for (const bug of others.filter(({ name }) => name.match(process.env.FAULT_BUGS ?? '')))
    yield await attempt(bug.name, async () => (await searchRaft(bug, seeds[0], plantedRuns)) ?? missed);
}
