// CPU time and bytes of uploads to a folder, for a server at level watch with 100 requests a second, each with a trace id. Needs Linux.

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { globSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { commandLine } from '../soak/soak.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { cpuNs } from './warmServer.ts';

const service = join(import.meta.dirname, '../programs/machines/service.mjs');
/** Three uploads of `--store-all` with the default of `--keep`. */
const seconds = 73;

interface Measured {
  /** Of the launcher, in percent of a core. */
  readonly percent: number;
  readonly bytes: number;
}

async function measure(options: readonly string[]): Promise<Measured> {
  const cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const args = [commandLine, 'run', '--quiet', '--level', 'watch', '--save-on', 'error', ...options, service, '127.0.0.1:0'];
  const launcher = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  const url = `http://127.0.0.1:${Number(await once(launcher.stdout, 'data'))}`;
  const ask = (path: string): Promise<string> =>
    fetch(url + path, { headers: { traceparent: `00-${randomBytes(16).toString('hex')}-00f067aa0ba902b7-01` } }).then((response) =>
      response.text(),
    );
  await sleep(500);
  const [beforeNs, startMs] = [cpuNs(launcher.pid!), performance.now()];
  for (let sent = 0; sent < seconds * 100; sent++)
    await Promise.all([ask('/'), sleep(Math.max(1, startMs + sent * 10 - performance.now()))]);
  const percent = (cpuNs(launcher.pid!) - beforeNs) / 1e4 / (performance.now() - startMs);
  const bytes = globSync('store/**/*.{zst,parquet}', { cwd }).reduce((sum, file) => sum + statSync(join(cwd, file)).size, 0);
  await Promise.all([ask('/end'), once(launcher, 'exit')]);
  rmSync(cwd, { recursive: true });
  return { percent, bytes };
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const [none, waiting, all] = await Promise.all([[], ['--store', 'store'], ['--store', 'store', '--store-all']].map(measure));
  return [
    createResult('store: CPU added between triggers', '% of a core', [waiting.percent - none.percent], { target: 1 }),
    createResult('store: CPU added with --store-all', '% of a core', [all.percent - none.percent], { target: 1 }),
    createResult('store: size with --store-all', 'kB/s', [all.bytes / seconds / 1000]),
  ];
}
