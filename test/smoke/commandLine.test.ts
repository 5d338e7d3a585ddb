// One live run of each main job of the command line. The folder e2e has their details.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lazily } from '../e2e/support/inTurn.ts';
import { makeFolder } from '../e2e/support/runs.ts';
import { runCli } from '../unit/cli/commandLine.ts';

const lostUpdate = `import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
let balance: number = 0;
async function deposit(afterMs: number): Promise<void> {
  await sleep(afterMs);
  const seen = balance;
  await sleep(5);
  balance = seen + 1;
}
await Promise.all([deposit(0), deposit(Number(process.argv[2]))]);
if (process.argv[3] === 'check') assert.equal(balance, 2);
`;

function projectWith(files) {
  const folder = makeFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const recorded = lazily(async () => {
  const folder = projectWith({ 'bank.mts': lostUpdate });
  return { folder, ...(await runCli(folder, 'run', '--out', 'bank.ctrace', 'bank.mts', '0')) };
});

it('run records a program in TypeScript, and names its lost update', async () => {
  const { stderr, code } = await recorded();
  expect(stderr).toMatch(/^Exit code 0 .*error: An update of balance was lost.*at bank\.mts:8 /ms);
  expect(code).toBe(0);
});

it('the report of the sample names its race first, and ends with its page', async () => {
  const sample = join(import.meta.dirname, '../../media/sample/crawler.ts');
  const { stderr } = await runCli(makeFolder(), 'run', '--html', 'page.html', sample);
  expect(stderr).toMatch(/^Exit code 0 after [\d.]+\sm?s\.\nerror: An update of total was lost.*^Timeline {2}file:\S+page\.html\n$/ms);
});

it('check fails for that trace', async () => {
  const { stdout, code } = await runCli((await recorded()).folder, 'check', '--json', 'bank.ctrace');
  expect(JSON.parse(stdout).findings).toContainEqual(expect.objectContaining({ rule: 'read-await-write', severity: 'error' }));
  expect(code).toBe(1);
});

it('a search finds the schedule in which a passing program fails', async () => {
  const { stdout, code } = await runCli((await recorded()).folder, 'explore', '--json', '--no-timeline', 'bank.mts', '8', 'check');
  expect(JSON.parse(stdout).kind).toBe('failure');
  expect(code).toBe(1);
});

it('a cluster is one trace, in which a request leads from the client to the server', async () => {
  const folder = projectWith({
    'server.mjs': `import { createServer } from 'node:http';
      createServer((_request, response) => response.end()).listen('server.sock');`,
    'client.mjs': `import { get } from 'node:http';
      get({ socketPath: 'server.sock', path: '/stock', agent: false }, (response) => response.resume());`,
  });
  const { code } = await runCli(folder, 'run', '--quiet', '--out', 'shop.ctrace', '--start', 'node server.mjs', 'client.mjs');
  expect(code).toBe(0);
  expect((await runCli(folder, 'flows', 'shop.ctrace')).stdout).toMatch(/GET \/stock +server\S* +200/);
});

it('a project from a template runs under the tracer', async () => {
  const folder = makeFolder();
  const created = await runCli(folder, 'new', 'actors', 'demo', '--no-install');
  const start = /run --html timeline\.html (\S+)/.exec(created.stdout)[1];
  const { stderr, code } = await runCli(join(folder, 'demo'), 'run', start);
  expect(stderr).toMatch(/^Exit code 0 .*^Trace /ms);
  expect(code).toBe(0);
});
