// Overhead compared with other tools, on an HTTP server with its client: `--cpu-prof`, OpenTelemetry and dd-trace. None uses the network.
//
// Only the server is traced, because the peers don't see the raw sockets of the client.
// Startup time is excluded: the cost is the difference between a run with many requests and a run with few.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { compareBuilds, control } from './compareBuilds.ts';
import { measurePairs, ratios, traced, type Variant } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const peerFolder = join(import.meta.dirname, 'peers');
/** The client opens 32 sockets and sends at least one request on each. */
const minRequests = 32;
const requests = 30_000;

function variantsFor(count: number, folder: string, tools: NodeJS.ProcessEnv) {
  const node = (...options: readonly string[]): Variant => ({
    command: [process.execPath, ...options, join(import.meta.dirname, 'workloads/http.mjs')],
    environment: { ...tools, ROUNDS: String(count), PLAIN_CLIENT: 'true' },
  });
  return {
    alone: node(),
    again: node(),
    full: traced(root, folder, ['--quiet', '--level', 'full'], node()),
    oldFull: traced(referenceBuild(), folder, ['--quiet', '--level', 'full'], node()),
    besideOpenTelemetry: traced(root, folder, ['--quiet', '--level', 'full'], node()),
    OpenTelemetry: node('--require', join(peerFolder, 'openTelemetry.cjs')),
    besideDatadog: traced(root, folder, ['--quiet', '--level', 'full'], node()),
    'dd-trace': node('--require', join(peerFolder, 'datadog.cjs')),
    watch: traced(root, folder, ['--quiet', '--level', 'watch'], node()),
    '--cpu-prof': node('--cpu-prof', `--cpu-prof-dir=${folder}`),
  };
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const PEERS = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'peers'], { encoding: 'utf8' });
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-peers-'));
  const agent = spawn(process.execPath, [join(peerFolder, 'agent.mjs')], { stdio: ['pipe', 'pipe', 'inherit'] });
  try {
    const tools = {
      PEERS,
      DD_AGENT_HOST: '127.0.0.1',
      DD_TRACE_AGENT_PORT: String((await once(agent.stdout, 'data'))[0]).trim(),
      DD_INSTRUMENTATION_TELEMETRY_ENABLED: 'false',
      DD_REMOTE_CONFIGURATION_ENABLED: 'false',
    };
    const many = await measurePairs(variantsFor(requests + minRequests, folder, tools));
    if ((await (await fetch(`http://127.0.0.1:${tools.DD_TRACE_AGENT_PORT}/count`)).text()) === '0')
      throw new Error('dd-trace sent no traces');
    const few = await measurePairs(variantsFor(minRequests, folder, tools));
    const cost = (name: keyof typeof many): readonly number[] => many[name].map((seconds, round) => seconds - few[name][round]);
    return [
      control('peers', { alone: cost('alone'), again: cost('again') }),
      ...compareBuilds('peers: full', [cost('alone'), cost('full'), cost('oldFull')]),
      ...(['watch', '--cpu-prof', 'OpenTelemetry', 'dd-trace'] as const).map((name) =>
        createResult(`peers: ${name} ÷ alone`, '×', ratios(cost(name), cost('alone'))),
      ),
      createResult('peers: full ÷ OpenTelemetry', '×', ratios(cost('besideOpenTelemetry'), cost('OpenTelemetry')), { target: 0.7 }),
      createResult('peers: full ÷ dd-trace', '×', ratios(cost('besideDatadog'), cost('dd-trace')), { target: 0.7 }),
      createResult('peers: watch ÷ --cpu-prof', '×', ratios(cost('watch'), cost('--cpu-prof'))),
    ];
  } finally {
    agent.stdin.end();
    rmSync(folder, { recursive: true });
  }
}
