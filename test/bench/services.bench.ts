// Overhead on a server that makes two queries to Postgres for each request: CPU time of its process. Needs Linux.
//
// Relative to the same server alone, and traced by the reference. The two of a pair get their requests at the same time.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepareRun, programEnvironment } from '../../src/host/launch/prepareRun.ts';
import { serviceFolder } from '../support/serviceCases.ts';
import { host, startPostgres } from '../support/serviceServers.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { rounds, selected } from './pairs.ts';
import { referenceBuild, referenceName, root } from './reference.ts';
import { startServer, type WarmServer } from './warmServer.ts';

/** V8 compiles for about this many requests. */
const warmUpRequests = 30_000;
const measuredMs = 4000;
/** Of `full` relative to the reference, and of `watch` relative to the server alone. */
const targets = { full: 1.02, watch: 1.1 };
type Level = keyof typeof targets;

function start(build: string | undefined, level: Level, folder: string, environment: NodeJS.ProcessEnv): Promise<WarmServer> {
  const options = { command: [], cwd: root, environment, level, preload: join(build ?? root, 'dist/preload.cjs') };
  const traced = programEnvironment(environment, prepareRun(mkdtempSync(join(folder, 'ctrace-tmp-')), options).contract);
  return startServer([join(serviceFolder, 'server.mjs')], build === undefined ? environment : traced, { connections: 8 });
}

/** `base`: a checkout; undefined for the server alone. */
async function measureRatio(base: string | undefined, level: Level, folder: string, environment: NodeJS.ProcessEnv): Promise<number> {
  const pair = await Promise.all([base, root].map((build) => start(build, level, folder, environment)));
  const measure = async (): Promise<number> => {
    const before = pair.map((server) => server.usage());
    await sleep(measuredMs);
    const [old, own] = pair.map(
      (server, at) => (server.usage().cpuNs - before[at].cpuNs) / (server.usage().responses - before[at].responses),
    );
    return own / old;
  };
  try {
    await Promise.all(pair.map((server) => server.load(warmUpRequests, () => {})));
    return await pair[0].load(200, () => pair[1].load(200, measure));
  } finally {
    await Promise.all(pair.map((server) => server.stop()));
  }
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const postgres = await startPostgres();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-services-'));
  const environment = { ...process.env, SERVICES: JSON.stringify({ postgres: { host, port: postgres.port, user: 'postgres' } }) };
  const results: BenchmarkResult[] = [];
  try {
    for (const level of selected(['full', 'watch'] as const))
      for (const other of selected(['alone', 'reference'])) {
        const base = other === 'alone' ? undefined : referenceBuild();
        const ratios: number[] = [];
        for (let round = 0; round < rounds; round++) ratios.push(await measureRatio(base, level, folder, environment));
        const name = `services: CPU with ${level} ÷ ${base === undefined ? 'alone' : referenceName}`;
        results.push(createResult(name, '×', ratios, (base === undefined) === (level === 'watch') ? { target: targets[level] } : {}));
      }
  } finally {
    await postgres.stop();
    rmSync(folder, { recursive: true, force: true });
  }
  return results;
}
