// Compares the share of computing on the critical path with what generated programs know about themselves.

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { commandLine, type Soak, type SoakResult, watchRun } from '../soak.ts';

const maxError = 0.05;
const programCount = 12;

/** Each phase takes about `ms`. It returns how much of that it has waited for a timer; the rest is computing. */
const prelude = `import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
const spin = (ms) => { for (const end = performance.now() + ms; performance.now() < end; ); };
const many = (count, run) => Promise.all(Array.from({ length: count }, run)).then(() => 0);
const timed = async (wait) => { const start = performance.now(); await wait(); return performance.now() - start; };
if (!isMainThread) parentPort.on('message', (ms) => { spin(ms); parentPort.postMessage(0); }).postMessage(0);
else if (process.argv[2]) process.stdin.on('data', (ms) => { spin(Number(ms)); console.log(); }) && console.log();
else {
const [worker, child] = [new Worker(import.meta.filename), spawn(process.execPath, [import.meta.filename, 'child'])];
const server = createServer(async ({ url }, response) => {
  const [, how, ms] = url.split('/');
  response.end(String(how === 'sleep' ? await timed(() => sleep(Number(ms))) : (spin(Number(ms)), 0)));
}).listen(0, '127.0.0.1');
await Promise.all([once(worker, 'message'), once(child.stdout, 'data'), once(server, 'listening')]);
const call = async (path) => Number(await (await fetch('http://127.0.0.1:' + server.address().port + path)).text());
const phases = {
  compute: async (ms) => { spin(ms); return 0; },
  sleep: (ms) => timed(() => sleep(ms)),
  filesBehindCode: (ms) => many(50, async () => { const read = readFile(import.meta.filename); await null; spin(ms / 50); await read; }),
  codeAfterFiles: (ms) => many(50, async () => { await readFile(import.meta.filename); spin(ms / 50); }),
  timersBehindCode: (ms) => many(20, async () => { for (let at = 0; at < 5; at++) { await sleep(1); spin(ms / 100); } }),
  async sleepBesideCode(ms) {
    let isOver = false;
    void (async () => { while (!isOver) { spin(1); await turn(); } })();
    const waited = await timed(() => sleep(ms));
    isOver = true;
    return waited;
  },
  worker: async (ms) => { worker.postMessage(ms); await once(worker, 'message'); return 0; },
  pipe: async (ms) => { child.stdin.write(String(ms)); await once(child.stdout, 'data'); return 0; },
  slowServer: (ms) => call('/sleep/' + ms),
  busyServer: (ms) => many(5, () => call('/spin/' + ms / 5)),
};
await phases.busyServer(0);
performance.mark('begin');
let waited = 0;
const total = await timed(async () => { for (const [name, ms] of PLAN) waited += await phases[name](ms); });
performance.mark('end');
console.log(waited / total);
server.close(); child.stdin.end(); await worker.terminate(); await text(child.stdout);
}`;

const names = prelude.match(/(?<=^ {2}(?:async )?)\w+(?=[:(] ?(?:async )?\(?ms\))/gm)!;
const plans = fc.array(fc.tuple(fc.constantFrom(...names), fc.integer({ min: 200, max: 600 })), { minLength: 2, maxLength: 5 });

export const soak: Soak = async function* () {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'shares-')));
  try {
    const alone = names.map((name): [string, number][] => [[name, 600]]);
    for (const plan of [...alone, ...(await fc.sample(plans, { seed: 1, numRuns: programCount }))]) yield await compare(folder, plan);
  } finally {
    rmSync(folder, { recursive: true });
  }
};

async function compare(folder: string, plan: readonly (readonly [string, number])[]): Promise<SoakResult> {
  const [file, out] = [join(folder, 'program.mjs'), join(folder, 'run.ctrace')];
  writeFileSync(file, prelude.replace('PLAN', JSON.stringify(plan)));
  const { code } = await watchRun(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', out, file]);
  if (code !== 0) throw new Error(`${file} exited with code ${code}`);
  const { trace } = loadTrace(out);
  const { events, strings } = trace;
  const [fromNs, toNs] = ['begin', 'end'].map((mark) => events.timeNs.at([...events.name].indexOf(strings.indexOf(mark))));
  const known = Number(strings[events.name[[...events.name].findLastIndex((name) => /^[\d.e-]+$/.test(strings[name]))]]);
  const shareOf = (kind: string): number =>
    [...criticalPath(trace)].reduce(
      (sum, { what, startNs, endNs }) => sum + (what === kind ? Math.max(0, Math.min(toNs, endNs) - Math.max(fromNs, startNs)) : 0),
      0,
    ) /
    (toNs - fromNs);
  const [waited, ran] = [shareOf('waited'), shareOf('ran')];
  const percent = (share: number): string => `${(share * 100).toFixed(1)} %`;
  return {
    text: `${plan.map(([name]) => name).join(', ')}: waited ${percent(waited)} of ${percent(known)}, ran ${percent(ran)} of ${percent(1 - known)}`,
    hasPassed: Math.abs(waited - known) <= maxError && Math.abs(ran - (1 - known)) <= maxError,
  };
}
