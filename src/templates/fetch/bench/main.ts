// Measures the whole command beside other clients, in interleaved rounds: `npm run bench -- [URLs] [rounds]`.
// With REDIS_URL, it also measures two workers. PYTHON selects the interpreter that has aiohttp and requests.

import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatCount } from '../src/cli/progress.ts';
import { Store } from '../src/storage/store.ts';
import { startFastOrigin } from '../test/support/fastOrigin.ts';

const [urls = 200_000, rounds = 3] = process.argv.slice(2).map(Number);
const connections = 64;
const python = process.env.PYTHON ?? (process.platform === 'win32' ? 'python' : 'python3');
const node = [process.execPath, '--import', 'data:text/javascript,process.on("exit",()=>console.log(process.resourceUsage().maxRSS))'];
const folder = mkdtempSync(join(tmpdir(), 'fetch-bench-'));
const [certificateFile, out] = [join(folder, 'origin.pem'), join(folder, 'results.db')];
const origin = await startFastOrigin(0);
writeFileSync(certificateFile, origin.ca);

const [pattern, csv] = [`${origin.url}/{1..${urls}}`, join(folder, 'list.csv')];
writeFileSync(csv, 'id,url,name\r\n');
for (let first = 1; first <= urls; first += 10_000) {
  const ids = Array.from({ length: Math.min(10_000, urls - first + 1) }, (_, index) => first + index);
  appendFileSync(csv, ids.map((id) => `${id},${origin.url}/${id},"Doe, Jane"\r\n`).join(''));
}

function measure(count: number, [command, ...args]: readonly string[]) {
  const startMs = performance.now();
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: import.meta.dirname, encoding: 'utf8' });
  if (status !== 0) throw error ?? new Error(stderr);
  return { perSecond: (1000 * count) / (performance.now() - startMs), peakMb: Math.max(...stdout.split('\n').map(Number)) / 1000 };
}

function template(source: string, ...args: string[]) {
  const result = measure(urls, [...node, '../src/main.ts', 'fetch', source, '--out', out, '--ca', certificateFile, ...args]);
  const store = new Store(out);
  if (store.counts().ok !== urls) throw new Error(`Expected ${urls} results that are ok, found ${JSON.stringify(store.counts())}.`);
  store.close();
  rmSync(out);
  return result;
}

/** Slow clients get a share of the URLs. */
function peer(share: number, ...command: string[]) {
  const count = Math.ceil(urls * share);
  return measure(count, [...command, origin.url, String(count), String(connections), certificateFile]);
}

function hasModule(name: string): boolean {
  const isInstalled = spawnSync(python, ['-c', `import ${name}`]).status === 0;
  if (!isInstalled) console.log(`${name} is not measured, because ${python} can't import it.`);
  return isInstalled;
}

const clients = Object.entries({
  'from a pattern': () => template(pattern, `--per-origin=${connections}`),
  'bare undici': () => peer(1, ...node, 'undici.ts'),
  'from a CSV file': () => template(csv, `--per-origin=${connections}`),
  ...(process.env.REDIS_URL && { 'two workers over Redis': () => template(pattern, `--per-origin=${connections / 2}`, '--workers=2') }),
  ...(hasModule('aiohttp') && { aiohttp: () => peer(0.05, python, 'with_aiohttp.py') }),
  ...(hasModule('requests') && { 'requests in threads': () => peer(0.015, python, 'with_requests.py') }),
});

const median = (values: number[]) => values.sort((a, b) => a - b)[values.length >> 1];

try {
  console.log(`${formatCount(urls)} URLs of 1 kB over ${connections} connections. Rounds: ${rounds}.`);
  const table = Array.from({ length: rounds }, () => clients.map(([, run]) => run()));
  const bare = clients.findIndex(([name]) => name === 'bare undici');
  console.log('Medians. A ratio compares with bare undici in the same round. Memory is the highest peak of all rounds.');
  for (const [index, [name]] of clients.entries()) {
    const perSecond = median(table.map((round) => round[index].perSecond));
    const ratios = table.map((round) => round[index].perSecond / round[bare].perSecond);
    const ratio = `${median(ratios).toFixed(2)} (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
    const peakMb = Math.max(...table.map((round) => round[index].peakMb));
    console.log(
      `${name.padEnd(24)}${formatCount(perSecond).padStart(8)} URLs/s  ${ratio}${peakMb > 0 ? `  ${formatCount(peakMb)} MB` : ''}`,
    );
  }
} finally {
  origin.close();
  rmSync(folder, { recursive: true });
}
