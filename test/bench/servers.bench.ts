// Overhead on warm servers: CPU time of the server's own process, relative to the same server alone. Needs Linux.
//
// Each variant gets its requests at the same time as the server alone, on the same CPU. In turn, their ratio would vary from 0.5 to 2.
// BENCH_ONLY selects servers and variants: `BENCH_ONLY=http,full,watch npm run bench -- servers`.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepareRun, programEnvironment } from '../../src/host/launch/prepareRun.ts';
import { lookCloser } from '../../src/host/runFolder/lookCloser.ts';
import { launchVariable } from '../../src/model/contract/launch.ts';
import type { LevelOption } from '../../src/model/contract/levels.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { rounds, selected } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';
import { type Client, startServer, type Usage, type WarmServer } from './warmServer.ts';

const measuredMs = 4000;
/** V8 shrinks the heap of a process that is idle some seconds after its start, and then compiles much of its code again. */
const settleMs = 12_000;

/** `request times` and `empty hooks` are the lower bounds of `watch` and `full`. */
const variants = [
  'watch',
  'closer look',
  'full',
  'variables',
  'reference watch',
  'reference full',
  'request times',
  'empty hooks',
  '--cpu-prof',
  'OpenTelemetry',
  'dd-trace',
  'control',
] as const;
type Variant = (typeof variants)[number];

interface Server extends Client {
  /** In workloads/servers. */
  readonly file: string;
  /** V8 compiles for about this many requests, which takes a tenth of the time until then. */
  readonly warmUpRequests: number;
  readonly targets: Partial<Record<Variant, number>>;
}

const servers: Readonly<Record<string, Server>> = {
  http: { file: 'http.mjs', warmUpRequests: 150_000, connections: 16, targets: { watch: 1.05, 'closer look': 1.15, full: 1.9 } },
  fastify: { file: 'fastify.mjs', warmUpRequests: 150_000, connections: 16, targets: { watch: 1.05, 'closer look': 1.15 } },
  express: { file: 'express.mjs', warmUpRequests: 40_000, connections: 16, targets: { watch: 1.05 } },
  // The three above run at their limit. This one gets 500 requests per second, and V8 still compiles.
  moderate: { file: 'express.mjs', warmUpRequests: 3000, connections: 16, pauseMs: 30, targets: {} },
  work: { file: 'work.mjs', warmUpRequests: 500, connections: 1, targets: { watch: 1.15 } },
};

type Launch = readonly [nodeArguments: readonly string[], environment: NodeJS.ProcessEnv];

function launchOf(variant: Variant, folder: string, agentPort: string): Launch {
  const traced = (level: LevelOption, build = root, more = {}): Launch => {
    const options = { command: [], cwd: root, environment: process.env, level, preload: join(build, 'dist/preload.cjs'), ...more };
    return [[], programEnvironment(process.env, prepareRun(folder, options).contract)];
  };
  const preload = (file: string): readonly string[] => ['--require', join(import.meta.dirname, 'peers', file)];
  const peer = (file: string, environment: NodeJS.ProcessEnv = {}): Launch => {
    const PEERS = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'peers'], { encoding: 'utf8' });
    return [preload(file), { ...process.env, ...environment, PEERS }];
  };
  const datadog = { DD_TRACE_AGENT_URL: `http://127.0.0.1:${agentPort}`, DD_INSTRUMENTATION_TELEMETRY_ENABLED: 'false' };
  const launches: Readonly<Record<Variant, () => Launch>> = {
    watch: () => traced('watch'),
    'closer look': () => traced('watch'),
    full: () => traced('full'),
    variables: () => traced('full', root, { variablesIn: [] }),
    'reference watch': () => traced('watch', referenceBuild()),
    'reference full': () => traced('full', referenceBuild()),
    'request times': () => [preload('requestTimes.cjs'), process.env],
    'empty hooks': () => [preload('requestTimesAndHooks.cjs'), process.env],
    '--cpu-prof': () => [['--cpu-prof', `--cpu-prof-dir=${folder}`], process.env],
    OpenTelemetry: () => peer('openTelemetry.cjs'),
    'dd-trace': () => peer('datadog.cjs', { ...datadog, DD_REMOTE_CONFIGURATION_ENABLED: 'false', DD_TRACE_STARTUP_LOGS: 'false' }),
    control: () => [[], process.env],
  };
  return launches[variant]();
}

/** Requests a look of 50 ms in each second of the load. */
function withLooks(server: WarmServer, folder: string): WarmServer {
  return {
    ...server,
    load(responses, whileBusy) {
      const timer = setInterval(() => lookCloser(folder, 50e6), 1000);
      return server.load(responses, whileBusy).finally(() => clearInterval(timer));
    },
  };
}

/** CPU time per request. */
type Pair = readonly [aloneNs: number, variantNs: number];

async function measurePair(alone: WarmServer, variant: WarmServer): Promise<Pair> {
  const [aloneBefore, variantBefore] = [alone.usage(), variant.usage()];
  await sleep(measuredMs);
  const perRequest = (before: Usage, after: Usage): number => (after.cpuNs - before.cpuNs) / (after.responses - before.responses);
  return [perRequest(aloneBefore, alone.usage()), perRequest(variantBefore, variant.usage())];
}

/**
 * Starts new processes, because two processes of the same program differ by up to 5 %. Each variant has its own server alone, because one
 * that has answered more requests is faster.
 * @returns a pair for each variant
 */
async function measureRound(name: string, folder: string, agentPort: string): Promise<readonly Pair[]> {
  const { file, warmUpRequests } = servers[name];
  const program = join(import.meta.dirname, 'workloads/servers', file);
  const running: WarmServer[] = [];
  try {
    for (const variant of selected(variants)) {
      const own = mkdtempSync(join(folder, 'ctrace-tmp-'));
      const [nodeArguments, environment] = launchOf(variant, own, agentPort);
      running.push(await startServer([program], process.env, servers[name]));
      const server = await startServer([...nodeArguments, program], environment, servers[name]);
      running.push(variant === 'closer look' ? withLooks(server, own) : server);
      if (launchVariable in environment && !readdirSync(own).some((each) => each.endsWith('.segment')))
        throw new Error(`${variant} records nothing`);
    }
    for (const server of running) await server.load(warmUpRequests / 50, () => {});
    await sleep(settleMs);
    const pairs: Pair[] = [];
    for (let at = 0; at < running.length; at += 2) {
      const [alone, other] = running.slice(at);
      await alone.load(warmUpRequests, () => {});
      // Without a pause after the warm-up, in which the tracer's budgets would fill up.
      pairs.push(await other.load(warmUpRequests, () => alone.load(warmUpRequests / 50, () => measurePair(alone, other))));
    }
    return pairs;
  } finally {
    for (const server of running) await server.stop();
  }
}

async function measureServer(name: string, folder: string, agentPort: string): Promise<readonly BenchmarkResult[]> {
  const { targets } = servers[name];
  const byRound: (readonly Pair[])[] = [];
  for (let round = 0; round < rounds; round++) byRound.push(await measureRound(name, folder, agentPort));
  return selected(variants).map((variant, at) => {
    const pairs = byRound.map((all) => all[at]);
    const addedNs = percentile(
      pairs.map(([aloneNs, variantNs]) => variantNs - aloneNs),
      0.5,
    );
    const ratios = pairs.map(([aloneNs, variantNs]) => variantNs / aloneNs);
    return createResult(`servers/${name}: CPU with ${variant} ÷ alone`, '×', ratios, {
      note: `adds ${(addedNs / 1000).toFixed(1)} µs per request`,
      ...(variant in targets && { target: targets[variant]! }),
    });
  });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-servers-'));
  const agent = spawn(process.execPath, [join(import.meta.dirname, 'peers/agent.mjs')], { stdio: ['pipe', 'pipe', 'inherit'] });
  try {
    const port = String((await once(agent.stdout, 'data'))[0]).trim();
    const results: BenchmarkResult[] = [];
    for (const name of selected(Object.keys(servers))) results.push(...(await measureServer(name, folder, port)));
    return results;
  } finally {
    agent.stdin.end();
    rmSync(folder, { recursive: true });
  }
}
