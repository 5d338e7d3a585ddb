// Overhead on warm servers: CPU time of the server's own process, relative to the same server alone. Needs Linux.
//
// Each variant gets its requests at the same time as the server alone, on the same CPU. In turn, their ratio would vary from 0.5 to 2.
// BENCH_ONLY selects servers and variants: `BENCH_ONLY=http,full,watch npm run bench -- servers`.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lookCloser } from '../../src/host/lookCloser.ts';
import { prepareRun } from '../../src/host/prepareRun.ts';
import { programEnvironment } from '../../src/host/programEnvironment.ts';
import type { LevelOption } from '../../src/model/levels.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { startServer, type WarmServer } from './warmServer.ts';

const root = join(import.meta.dirname, '../..');
const rounds = Number(process.env.BENCH_ROUNDS ?? 21);
const only = process.env.BENCH_ONLY?.split(',') ?? [];
const warmUpRounds = 10;
/** V8 shrinks the heap of a process that is idle some seconds after its start, and then compiles much of its code again. */
const settleMs = 12_000;

/** `request times` and `empty hooks` are the lower bounds of `watch` and `full`. */
const variants = ['watch', 'closer look', 'full', 'request times', 'empty hooks', '--cpu-prof', 'OpenTelemetry', 'dd-trace'] as const;
type Variant = (typeof variants)[number];

interface Server {
  readonly requests: number;
  readonly connections: number;
  readonly targets: Partial<Record<Variant, number>>;
}

const servers: Readonly<Record<string, Server>> = {
  http: { requests: 4000, connections: 16, targets: { watch: 1.1, 'closer look': 1.15, full: 1.3 } },
  fastify: { requests: 4000, connections: 16, targets: { watch: 1.07, 'closer look': 1.15 } },
  express: { requests: 1000, connections: 16, targets: {} },
  work: { requests: 12, connections: 1, targets: { watch: 1.15 } },
};

function selected<Name extends string>(names: readonly Name[]): readonly Name[] {
  const chosen = names.filter((name) => only.includes(name));
  return chosen.length > 0 ? chosen : names;
}

type Launch = readonly [nodeArguments: readonly string[], environment: NodeJS.ProcessEnv];

function launchOf(variant: Variant, folder: string, agentPort: string): Launch {
  const traced = (level: LevelOption): Launch => {
    const options = { command: [], cwd: root, environment: process.env, level, preload: join(root, 'dist/preload.cjs') };
    return [[], programEnvironment(process.env, prepareRun(folder, options).contract)];
  };
  const preload = (file: string): readonly string[] => ['--require', join(import.meta.dirname, 'peers', file)];
  const peer = (file: string, environment: NodeJS.ProcessEnv = {}): Launch => {
    const PEERS = execFileSync(process.execPath, [join(root, 'scripts/ensureTools.mjs'), 'peers'], { encoding: 'utf8' });
    return [preload(file), { ...process.env, ...environment, PEERS }];
  };
  const datadog = { DD_TRACE_AGENT_URL: `http://127.0.0.1:${agentPort}`, DD_INSTRUMENTATION_TELEMETRY_ENABLED: 'false' };
  const launches: Readonly<Record<Variant, () => Launch>> = {
    watch: () => traced('watch'),
    'closer look': () => traced('watch'),
    full: () => traced('full'),
    'request times': () => [preload('requestTimes.cjs'), process.env],
    'empty hooks': () => [preload('requestTimesAndHooks.cjs'), process.env],
    '--cpu-prof': () => [['--cpu-prof', `--cpu-prof-dir=${folder}`], process.env],
    OpenTelemetry: () => peer('openTelemetry.cjs'),
    'dd-trace': () => peer('datadog.cjs', { ...datadog, DD_REMOTE_CONFIGURATION_ENABLED: 'false', DD_TRACE_STARTUP_LOGS: 'false' }),
  };
  return launches[variant]();
}

/** A look of 50 ms for each second in which the server has requests. A median would hide these, so its ratios are those of sums. */
function withLooks(server: WarmServer, folder: string): WarmServer {
  let loadedMs = 0;
  return {
    ...server,
    async burst(requests) {
      const startMs = performance.now();
      const look = (): void => {
        lookCloser(folder, 50e6);
        timer = setTimeout(look, 1000);
      };
      let timer = setTimeout(look, 1000 - loadedMs);
      const used = await server.burst(requests);
      clearTimeout(timer);
      loadedMs = (loadedMs + performance.now() - startMs) % 1000;
      return used;
    },
  };
}

type Pair = readonly [aloneNs: number, variantNs: number];

/** @returns by variant, the CPU times of each round */
async function measureRounds([alone, ...others]: readonly WarmServer[], requests: number): Promise<readonly (readonly Pair[])[]> {
  const times = others.map((): Pair[] => []);
  for (let round = -warmUpRounds; round < rounds; round++) {
    if (round === 2 - warmUpRounds) await new Promise((resolve) => setTimeout(resolve, settleMs));
    for (const [at, other] of others.entries()) times[at].push(await Promise.all([alone.burst(requests), other.burst(requests)]));
  }
  return times.map((all) => all.slice(warmUpRounds));
}

async function measureServer(name: string, folder: string, agentPort: string): Promise<readonly BenchmarkResult[]> {
  const { requests, connections, targets } = servers[name];
  const program = join(import.meta.dirname, 'workloads/servers', `${name}.mjs`);
  const measured = selected(variants);
  const running = [await startServer([program], process.env, connections)];
  try {
    for (const variant of measured) {
      const own = mkdtempSync(join(folder, 'run-'));
      const [nodeArguments, environment] = launchOf(variant, own, agentPort);
      const server = await startServer([...nodeArguments, program], environment, connections);
      running.push(variant === 'closer look' ? withLooks(server, own) : server);
    }
    const pairs = await measureRounds(running, requests);
    const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
    return measured.map((variant, at) => {
      const [alone, own] = [0, 1].map((side) => pairs[at].map((pair) => pair[side]));
      const ratios = variant === 'closer look' ? [sum(own) / sum(alone)] : own.map((ns, round) => ns / alone[round]);
      const note = `${(sum(own) / rounds / requests / 1000).toFixed(1)} µs per request`;
      return createResult(`servers/${name}: CPU with ${variant} ÷ alone`, '×', ratios, {
        note,
        ...(variant in targets && { target: targets[variant]! }),
      });
    });
  } finally {
    for (const server of running) await server.stop();
  }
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
