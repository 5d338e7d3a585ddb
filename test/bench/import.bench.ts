// Time of `import` for a log of a million events on five hosts, of which two fifths receive a message.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, watchRun } from '../soak/soak.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const hosts = 5;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const log = join(folder, 'hosts.log');
  writeFileSync(log, [...events(1e6)].join(''));
  const seconds: number[] = [];
  for (let round = 0; round < 3; round++) {
    const startMs = performance.now();
    const { code } = await watchRun(process.execPath, [commandLine, 'import', log, '-o', join(folder, 'hosts.ctrace')]);
    seconds.push(code === 0 ? (performance.now() - startMs) / 1000 : Number.NaN);
  }
  rmSync(folder, { recursive: true });
  return [createResult('import: 1 M ShiViz events', 's', seconds, { target: 4 })];
}

function* events(count: number): Generator<string, void> {
  const clocks = Array.from({ length: hosts }, () => new Array<number>(hosts).fill(0));
  const inboxes = clocks.map((): number[][] => []);
  let state = 1;
  const random = (below: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
  for (let event = 0; event < count; event++) {
    const host = random(hosts);
    const received = inboxes[host]!.shift();
    const clock = clocks[host]!.map((value, of) => Math.max(value, received?.[of] ?? 0) + (of === host ? 1 : 0));
    clocks[host] = clock;
    const sends = received === undefined && random(3) > 0;
    if (sends) inboxes[(host + 1 + random(hosts - 1)) % hosts]!.push(clock);
    const entries = clock.flatMap((value, of) => (value === 0 ? [] : `"node${of}":${value}`));
    yield `node${host} {${entries.join(', ')}}\n${sends ? 'sending request' : received ? 'received request' : 'step'} ${event}\n`;
  }
}
