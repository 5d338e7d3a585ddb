// Compares the trace ids of recorded requests with those that the SDK of OpenTelemetry reports.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt, commandLine, type SoakResult, watchRun, workloads } from '../soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const peers = execFileSync(process.execPath, [join(import.meta.dirname, '../../../scripts/installing/ensureTools.mjs'), 'peers'], {
    encoding: 'utf8',
  });
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  try {
    for (const level of ['full', 'watch']) {
      const trace = join(folder, `${level}.ctrace`);
      const args = ['run', '--quiet', '--level', level, '--out', trace, join(workloads, 'withOpenTelemetry.mjs'), peers];
      const ids = JSON.parse((await watchRun(process.execPath, [commandLine, ...args])).stdout) as Readonly<Record<string, string>>;
      const find = async (name: string): Promise<string> =>
        (await watchRun(process.execPath, [commandLine, 'find', ids[name]!, trace])).stdout;
      yield attempt(`${level}: a slow request under load is found by its id`, async () =>
        assert.match(await find('GET /slow'), /^[^\n]*: GET \/slow, HTTP 200, (?:[1-9]\d\d ms|[\d.]+ s),[^\n]*\n$/),
      );
      yield attempt(`${level}: a request does not get the id of the one that sends its response`, async () =>
        assert.match(await find('GET /release'), /^[^\n]*: GET \/release,[^\n]*\n$/),
      );
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
