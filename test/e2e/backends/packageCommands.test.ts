// The statements of a package have its method in a plain run, and its code is checked by each search with `--include`.

import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { commandsOf } from '../../../src/analysis/attribution/commandFacts.ts';
import { packageSenderOf } from '../../../src/analysis/attribution/commandSenders.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { projectWith } from '../../support/ownerPrograms.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const include = ['--include', 'node_modules/counter'];

async function createProject() {
  const cwd = realpathSync(makeFolder());
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...projectWith('count.cjs', 'client', 'counter') })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const port = await startFakeRedis();
  return { cwd, port, env: { ...process.env, REDIS_PORT: String(port) } };
}

it('a plain run records the method that sends each command of a request', async () => {
  const { trace } = loadTrace((await record(['--level=full', 'count.cjs'], { node: process.execPath, ...(await createProject()) })).trace);
  const methods = commandsOf(trace).flatMap((command) => packageSenderOf(trace, command)?.method ?? []);
  expect(methods).toEqual(Array(4).fill('Counter.increment'));
});

it('explore --duplicate offers --include, and finds the lost update with it', async () => {
  const project = await createProject();
  const search = async (...options: readonly string[]) =>
    JSON.parse((await runCliHere(project, 'explore', '--duplicate', '--json', ...options, 'count.cjs', 'inTurn')).stdout);
  expect((await search()).missing).toContainEqual(expect.stringContaining(include.join(' ')));
  const { findings, missing } = await search(...include);
  expect(findings).toMatchObject([{ severity: 'error', place: { line: 19 } }]);
  expect(missing).not.toContainEqual(expect.stringContaining('--include'));
});

it('explore takes --include, and replay records the package with it', async () => {
  const project = await createProject();
  const options = ['--allow', `127.0.0.1:${project.port}`, ...include];
  const explored = await runCliHere(project, 'explore', '--runs', '1', '--out', 'saved.json', ...options, 'count.cjs');
  expect(explored.code).toBe(0);
  await runCliHere(project, 'replay', '--trace', 'replayed.ctrace', ...options, 'saved-passing.schedule.json');
  const findings = collectFindings(loadTrace(join(project.cwd, 'replayed.ctrace')).trace);
  expect(findings.filter(({ rule }) => rule === 'read-await-write')).toMatchObject([{ severity: 'error' }]);
});
