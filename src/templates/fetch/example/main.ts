// The story: three origins that behave differently, every fault, then a run that is killed and continues.

import { fork } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCounts } from '../src/cli/progress.ts';
import { fetchAll } from '../src/fetchAll.ts';
import { fromPattern } from '../src/input/pattern.ts';
import { outcomes } from '../src/outcomes.ts';
import { readMachine, sizePools } from '../src/sizing.ts';
import { Store } from '../src/storage/store.ts';
import { fromIterable } from '../src/urls.ts';
import { faults } from '../test/support/origin.ts';
import type { Origins } from './origins.ts';

// Tells Trace Concurrency where to open the run, and which of its findings belong to the story.
const trace = channel('trace-concurrency');
trace.publish({ title: 'Bulk fetch', view: 'timeline', at: 'fetchFromThreeOrigins' });
trace.publish({ intended: 'never-settled', reason: 'The faulty origin never answers /silent, so that the deadline ends the request.' });
trace.publish({ intended: 'closed-by-peer', reason: 'The faulty origin breaks connections, to show that each URL still gets an outcome.' });
trace.publish({ intended: 'request-failed', reason: 'The faulty origin responds with errors, to show which of them are retried.' });
trace.publish({ intended: 'left', reason: 'The example kills a download to resume it, and abandons the responses of the faulty origin.' });

const folder = mkdtempSync(join(tmpdir(), 'fetch-example-'));
const certificateFile = join(folder, 'origins.pem');
const server = fork(new URL('origins.ts', import.meta.url), [certificateFile]);
const [origins] = (await once(server, 'message')) as [Origins];
const ca = readFileSync(certificateFile, 'utf8');

const readResults = (out: string) => (existsSync(out) ? [...Store.readBatches(out)].flat() : []);
const pagesOf = (origin: string, count: number) => Array.from({ length: count }, (_, index) => `${origin}/${index}`);

async function fetchFromThreeOrigins(): Promise<void> {
  const urls = [...pagesOf(origins.healthy, 14), ...pagesOf(origins.limited, 6), `${origins.faulty}/overloaded`];
  console.log(`\n2. Fetching ${urls.length} URLs from a healthy origin, one with a rate limit, and one that is overloaded.`);
  const out = join(folder, 'three.db');
  const { counts } = await fetchAll(fromIterable(urls), { out, ca, perOrigin: 3, attempts: 3, backoffMs: 800 });
  console.log(formatCounts(counts));
  const refused = readResults(out).filter(({ url, attempts }) => url.startsWith(origins.limited) && attempts > 1);
  console.log(`URLs that were answered with 429, and fetched after a pause: ${refused.length}.`);
}

async function fetchEveryFault(): Promise<void> {
  console.log('\n3. Fetching from an origin that has every fault. Each URL ends with one outcome.');
  const out = join(folder, 'faults.db');
  const urls = Object.keys(faults).map((fault) => `${origins.faulty}/${fault}`);
  await fetchAll(fromIterable(urls.reverse()), { out, ca, attempts: 1, deadlineMs: 3000, maxBytes: 200_000, maxDecodedBytes: 1_000_000 });
  for (const { url, outcome } of readResults(out).sort((a, b) => a.line - b.line)) {
    console.log(`${new URL(url).pathname.padStart(11)}  ${outcome.padEnd(17)} ${outcomes[outcome].text}`);
  }
}

async function killAndResume(): Promise<void> {
  const [count, out] = [400, join(folder, 'killed.db')];
  const pattern = `${origins.faulty}/{1..${count}}`;
  console.log(`\n4. Fetching ${count} URLs in a process that is killed with SIGKILL.`);
  const victim = fork(new URL('../src/main.ts', import.meta.url), [
    'fetch',
    pattern,
    '--out',
    out,
    '--ca',
    certificateFile,
    '--rate=200',
    '--quiet',
  ]);
  const exited = once(victim, 'exit');
  // Two processes can't create the file at the same time. Its log exists when the first one has.
  while (victim.exitCode === null && (!existsSync(`${out}-wal`) || readResults(out).length < count / 4)) await sleep(200);
  victim.kill('SIGKILL');
  await exited;
  console.log(`It had stored ${readResults(out).length} results.`);
  const { requests } = await fetchAll(fromPattern(pattern), { out, ca });
  const lines = readResults(out).map(({ line }) => line);
  const distinct = new Set(lines).size;
  console.log(`The next run sent ${requests} requests. Lost: ${count - distinct}. Stored twice: ${lines.length - distinct}.`);
}

try {
  console.log(`1. What this machine can do.\n${sizePools(readMachine()).reasoning}`);
  await fetchFromThreeOrigins();
  await fetchEveryFault();
  await killAndResume();
  console.log('\nWrite your own URLs into urls.txt, one on each line, and run: node src/main.ts fetch urls.txt');
} finally {
  server.disconnect();
  rmSync(folder, { recursive: true });
}
