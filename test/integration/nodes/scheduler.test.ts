// The scheduler replaces internals of the event loop that differ between the versions of Node.js.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { releasesFolder, secondRelease } from '../../support/releases.ts';
import { withConformanceProgram } from '../../support/scheduledRuns.ts';
import { makeFolder, runCli } from '../../unit/cli/commandLine.ts';

it.each(nodes)('the phases of the event loop keep their order on Node $version while many steps are delayed', async ({ path }) => {
  const plan = { seed: 1, delays: {}, random: { share: 0.3, minMs: 0.1, maxMs: 100 } };
  const { ended, output, schedule } = await withConformanceProgram('phases.mjs', path, (command) => command.run(plan, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
  expect(schedule.threads.flatMap(({ steps }) => steps)).not.toEqual([]);
});

it.each(nodes)('a file that a job has written has the virtual time, on Node $version', async ({ path }) => {
  const { ended, output } = await withConformanceProgram('fileTimes.mjs', path, (command) => command.run({ seed: 0, delays: {} }, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
});

async function exploreAll(node: string, source: string) {
  const { stdout } = await runCli(makeFolder({ 'app.mjs': source }), 'explore', '--all', '--json', '--for=10m', '--node', node, 'app.mjs');
  return JSON.parse(stdout);
}

it.each(nodes)('the orders of a program share a process on Node $version', async ({ path }) => {
  const { isComplete, outcomes, freshProcesses } = await exploreAll(path, "for (const name of 'abc') setTimeout(console.log, 1, name);");
  expect({ isComplete, outcomes: outcomes.length, freshProcesses }).toEqual({ isComplete: true, outcomes: 6 });
});

it.each(nodes)('a search that has not read a file while it was empty is not complete, on Node $version', async ({ path }) => {
  const source = `import fs from 'node:fs/promises';
await fs.writeFile('a', 'old');
console.log((await Promise.all([fs.readFile('a', 'utf8'), fs.writeFile('a', 'new')]))[0] || 'empty');`;
  const { isComplete, outcomes } = await exploreAll(path, source);
  expect(isComplete).toBe(outcomes.some(({ output }) => output[0] === 'empty'));
});

it('a stored schedule with the steps of writeFile replays on the version of Node.js that it was recorded with', async () => {
  const cwd = makeFolder();
  cpSync(join(releasesFolder, 'programs'), cwd, { recursive: true });
  const { path } = nodes.find(({ version }) => version === '24');
  const { code, stderr } = await runCli(cwd, 'replay', join(secondRelease, 'bank.schedule.json'), '--', path, '--test', 'bank.test.ts');
  expect([code, stderr]).toEqual([1, expect.stringContaining('The same failure')]);
});
