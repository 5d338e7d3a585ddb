// Compares pairs of runs of a server, with ten samples for each route. Unchanged code must get no claim of a change of time, and a route
// that takes 30 % more or less time must be named first. HELP_PAIRS sets the number of pairs of each sort, and HELP_KEEP a folder for the traces.

import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createDiff, type Diff } from '../../../src/cli/diff/diffReport.ts';
import { commandLine, type Soak, watchRun } from '../soak.ts';

const pairs = Number(process.env.HELP_PAIRS ?? 20);
const minNamedShare = 0.95;
const routes = ['/timer', '/chain', '/compute', '/jitter'];

/** `/compute` does a fixed amount of work, so it suffers from a busy machine as real code does. */
const server = `import { fork } from 'node:child_process';
import { pbkdf2Sync } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
const handlers = {
  '/timer': async (factor) => { await sleep(80 * factor); },
  '/chain': async (factor) => { for (let step = 0; step < 3; step++) await sleep(20 * factor); },
  '/compute': async (factor) => { pbkdf2Sync('a', 'b', 60_000 * factor, 32, 'sha256'); },
  '/jitter': async (factor) => { await sleep((70 + 14 * Math.random()) * factor); },
};
const server = createServer(async ({ url }, response) => {
  await handlers[url](url === process.env.ROUTE ? Number(process.env.FACTOR) : 1);
  response.end();
}).listen(0, '127.0.0.1', () => {
  const args = [server.address().port, ...Object.keys(handlers)];
  fork(import.meta.dirname + '/client.mjs', args, { env: {}, execArgv: [] }).on('exit', () => server.close());
});`;

export const soak: Soak = async function* () {
  const folder = process.env.HELP_KEEP ?? realpathSync(mkdtempSync(join(tmpdir(), 'did-it-help-')));
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'server.mjs'), server);
  copyFileSync(join(import.meta.dirname, '../../programs/compare/client.mjs'), join(folder, 'client.mjs'));
  const record = async (name: string, env: Readonly<Record<string, string>> = {}): Promise<string> => {
    const trace = join(folder, `${name}.ctrace`);
    await watchRun(process.execPath, [commandLine, 'run', '--quiet', '--out', trace, join(folder, 'server.mjs')], undefined, env);
    return trace;
  };

  const claims: string[] = [];
  const misses: string[] = [];
  try {
    for (let pair = 0; pair < pairs; pair++) {
      const route = routes[pair % routes.length];
      const isSlower = Math.floor(pair / routes.length) % 2 === 0;
      const again = await record(`again-${pair}`);
      const before = await record(`before-${pair}`);
      const changed = await record(`changed-${pair}`, { ROUTE: route, FACTOR: isSlower ? '1.3' : '0.7' });

      const unchanged = createDiff(before, again);
      if (unchanged.comparison.operations.some(({ hasOtherTime }) => hasOtherTime)) claims.push(unchanged.report.headline);
      const planted = createDiff(before, changed);
      if (!namesFirst(planted, `GET ${route}`, isSlower ? 'slower' : 'faster')) misses.push(`${route}: ${planted.report.headline}`);
    }
  } finally {
    if (process.env.HELP_KEEP === undefined) rmSync(folder, { recursive: true, force: true });
  }

  const named = pairs - misses.length;
  yield { text: [`${claims.length} of ${pairs} unchanged pairs claim a change`, ...claims].join('\n  '), hasPassed: claims.length === 0 };
  yield {
    text: [`${named} of ${pairs} planted changes are named first`, ...misses].join('\n  '),
    hasPassed: named >= pairs * minNamedShare,
  };
};

function namesFirst({ report: { headline, operations } }: Diff, name: string, change: string): boolean {
  return headline.startsWith(name) && operations[0].name === name && operations[0].change === change;
}
