// Overhead compared with other tracers: clinic bubbleprof on awaits, OpenTelemetry and dd-trace on an HTTP server.
//
// Startup time is excluded: the cost of a round is the difference between a run with many rounds and a run with few, per round.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { measure } from './cpuTime.ts';

const root = join(import.meta.dirname, '../..');
const peerFolder = join(import.meta.dirname, 'peers');
const workload = (name: string): string => join(import.meta.dirname, 'workloads', `${name}.mjs`);
const repetitions = Number(process.env.BENCH_ROUNDS ?? 5);

/** The client opens 32 sockets and sends at least one request on each. */
const minRequests = 32;

interface Tool {
  readonly command: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  /** Number of rounds, large enough for the startup time to be negligible. */
  readonly rounds: number;
}

/** Returns the CPU seconds of one round. */
function costOfRound({ command, environment = {}, rounds }: Tool, minRounds: number): number {
  const cpuOf = (count: number): number => measure(command, { ...environment, ROUNDS: String(count) }).cpuSeconds;
  return (cpuOf(rounds + minRounds) - cpuOf(minRounds)) / rounds;
}

/** Returns the cost of a round for each tool and repetition. The tools run alternately. */
function costs<Name extends string>(tools: Readonly<Record<Name, Tool>>, minRounds: number): Readonly<Record<Name, readonly number[]>> {
  const names = Object.keys(tools) as Name[];
  const all = Object.fromEntries(names.map((name) => [name, [] as number[]])) as Record<Name, number[]>;
  for (let repetition = 0; repetition < repetitions; repetition++)
    for (const name of names) all[name].push(costOfRound(tools[name], minRounds));
  return all;
}

function onAwaits(folder: string, environment: NodeJS.ProcessEnv): readonly BenchmarkResult[] {
  const program = workload('await');
  const { untraced, tracer, bubbleprof } = costs(
    {
      untraced: { command: [process.execPath, program], rounds: 2_000_000 },
      tracer: { command: traced(folder, program), rounds: 1_000_000 },
      bubbleprof: {
        command: [process.execPath, join(peerFolder, 'bubbleprof.mjs'), join(folder, 'clinic'), program],
        environment,
        rounds: 3_000,
      },
    },
    1,
  );
  return [
    createResult(
      'peers/await: overhead of bubbleprof ÷ tracer',
      '×',
      untraced.map((plain, at) => (bubbleprof[at] - plain) / (tracer[at] - plain)),
      { target: 200, lessIsBetter: false },
    ),
  ];
}

async function onHttp(folder: string, environment: NodeJS.ProcessEnv): Promise<readonly BenchmarkResult[]> {
  const program = workload('http');
  const agent = spawn(process.execPath, [join(peerFolder, 'agent.mjs')], { stdio: ['pipe', 'pipe', 'inherit'] });
  const [port] = (await once(agent.stdout, 'data')) as [Buffer];
  const preloading = (file: string): readonly string[] => [process.execPath, '--require', join(peerFolder, file), program];
  const rounds = 30_000;
  const datadog = {
    DD_AGENT_HOST: '127.0.0.1',
    DD_TRACE_AGENT_PORT: String(port).trim(),
    DD_INSTRUMENTATION_TELEMETRY_ENABLED: 'false',
    DD_REMOTE_CONFIGURATION_ENABLED: 'false',
  };
  const found = costs(
    {
      untraced: { command: [process.execPath, program], rounds },
      tracer: { command: traced(folder, program), rounds },
      OpenTelemetry: { command: preloading('openTelemetry.cjs'), environment, rounds },
      'dd-trace': { command: preloading('datadog.cjs'), environment: { ...environment, ...datadog }, rounds },
    },
    minRequests,
  );
  agent.stdin.end();
  const { untraced, tracer, ...others } = found;
  const relativeToUntraced = (name: keyof typeof found): BenchmarkResult =>
    createResult(
      `peers/http: CPU of ${name} ÷ untraced`,
      '×',
      found[name].map((cost, at) => cost / untraced[at]),
    );
  const relativeToCheapest = tracer.map((cost, at) => cost / Math.min(...Object.values(others).map((costsOfOther) => costsOfOther[at])));
  return [
    ...(['tracer', 'OpenTelemetry', 'dd-trace'] as const).map(relativeToUntraced),
    createResult('peers/http: tracer ÷ cheapest peer', '×', relativeToCheapest, { target: 1 }),
  ];
}

function traced(folder: string, program: string): readonly string[] {
  return [process.execPath, join(root, 'dist/cli.cjs'), 'run', '--quiet', '--level', 'full', '--out', join(folder, 'run.ctrace'), program];
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const environment = { PEERS: execFileSync(process.execPath, [join(root, 'scripts/ensureTools.mjs'), 'peers'], { encoding: 'utf8' }) };
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-peers-'));
  try {
    return [...onAwaits(folder, environment), ...(await onHttp(folder, environment))];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
