// Kills a program after more than ten million records, and checks that mapped recording has not lost any.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { descendantsOf } from '../../../src/host/system/processes.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { RecordReader } from '../../../src/model/wire/readRecords.ts';
import type { Records } from '../../../src/model/wire/records.ts';
import { commandLine, type SoakResult, watchRun, workloads } from '../soak.ts';

const calls = 1_500_000;
const rounds = Number(process.env.SOAK_ROUNDS ?? 5);

/** Kills the program, which is the launcher's only child. */
function killChildren(pid: number): void {
  for (const child of descendantsOf(pid)) process.kill(child.pid, 'SIGKILL');
}

/** Counts the finished calls of async functions, and all records. */
function count(trace: string): { readonly exits: number; readonly records: number } {
  let exits = 0;
  let records = 0;
  const into = new Proxy({} as Records, {
    get: (_target, name) => () => {
      records++;
      if (name === 'exit') exits++;
    },
  });
  for (const { frames } of readRecordedRun(trace).threads) {
    const reader = new RecordReader();
    for (const { payload } of frames) reader.read(payload, into);
  }
  return { exits, records };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'run.ctrace');
  const command = [
    commandLine,
    'run',
    '--quiet',
    '--level',
    'full',
    '--write-mode',
    'mapped',
    '--out',
    trace,
    join(workloads, 'awaits.mjs'),
  ];
  try {
    const killedByItself = await watchRun(process.execPath, [...command, String(calls), 'SIGKILL']);
    const counts = count(trace);
    yield {
      text: `killed by itself after ${calls} calls: ${calls - counts.exits} calls lost, ${counts.records} records`,
      hasPassed: killedByItself.signal === 'SIGKILL' && counts.exits === calls,
    };
    for (let round = 0; round < rounds; round++) {
      // The program prints its progress, and is killed from outside at a random point after that.
      const run = await watchRun(process.execPath, command, (launcher) => {
        launcher.stdout!.on('data', (chunk: Buffer) => {
          if (Number(/"calls":(\d+)/.exec(String(chunk))?.[1] ?? 0) >= calls) killChildren(launcher.pid!);
        });
      });
      const reported = Math.max(...[...run.stdout.matchAll(/"calls":(\d+)/g)].map((match) => Number(match[1])));
      const { exits, records } = count(trace);
      yield {
        text: `killed by another process after at least ${reported} calls: ${exits} recorded, ${records} records`,
        hasPassed: exits >= reported && run.signal === 'SIGKILL',
      };
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
