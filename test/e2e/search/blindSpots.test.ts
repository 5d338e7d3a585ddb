// What `explore` could overlook, it either sees or names as a doubt.

import { mkdirSync, realpathSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { doubtsOf } from '../../../src/explore/cluster/doubts.ts';
import { translateText } from '../../../src/text/translate.ts';
import { printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

const calm = { seed: 0, faults: [] };

/** Each child writes a real file. Those of the project do so only if they have the variable by which leftovers are found. */
function projectWithChildren(code: string) {
  const volume = realpathSync(makeFolder());
  const write = (name: string): string => `require('node:fs').mkdirSync(${JSON.stringify(volume)} + '/' + ${name}, { recursive: true });`;
  const cwd = makeFolder({
    'app.cjs': `const { fork, exec, execSync, execFileSync } = require('node:child_process'); ${code}`,
    'child.cjs': `if (process.env.TRACE_CONCURRENCY_SLOT) ${write('process.argv[2]')}`,
  });
  mkdirSync(join(cwd, 'node_modules/tool'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/tool/index.js'), write('"tool"') + write('"node_modules/.cache/tool"'));
  return { cwd, real: (...names: string[]) => names.map((name) => join(volume, name)) };
}

it('explore and replay name the writes of tools and of children with their own environment, and programs that are not seen', async () => {
  const { cwd, real } = projectWithChildren(`fork('child.cjs', ['async'], { env: {} });
    execFileSync(process.execPath, ['child.cjs', 'sync'], { env: { NODE_OPTIONS: '--no-warnings' } });
    new (require('node:worker_threads').Worker)('./child.cjs', { argv: ['worker'], env: {}, execArgv: [] });
    execSync('cd . && "' + process.execPath + '" node_modules/tool/index.js "a;b>c" 2>&1; rm -f missing');`);
  const files = real('async', 'sync', 'tool', 'worker');
  const report = JSON.parse((await launchHere(cwd, ['explore', '--runs=1', '--allow=rm', '--json', '--out=run.json', 'app.cjs'])).stdout);
  expect(report.realFiles).toEqual(files);
  expect(report.doubts).toContainEqual(expect.objectContaining({ values: ['rm'] }));
  for (const file of files) rmdirSync(file);
  expect((await launchHere(cwd, ['replay', '--trace=run.ctrace', 'run-passing.schedule.json'])).stderr).toContain(
    `all runs: ${files.join(', ')}. `,
  );
});

it('a simulated run names them too', async () => {
  const { cwd, real } = projectWithChildren(`fork('child.cjs', ['async'], { env: {} });
    exec('rm -f missing; "' + process.execPath + '" node_modules/tool/index.js');`);
  await withSession(['app.cjs'], { cwd }, async (session) => {
    expect(printedBy(await session.run(calm, usualRules))).toBe('');
    expect(session.cluster.limits.doubts).toMatchObject([{ values: ['rm'] }, { values: [real('async', 'tool').join(', ')] }]);
  });
});

it('a pass has doubts if an invariant reads an absent field, or holds only because a node has ended', async () => {
  const cwd = makeFolder({
    'node.cjs': `const node = { outcome: 'open' };
      const [outcome, ms] = process.argv.slice(2);
      require('node:timers/promises').setTimeout(Number(ms)).then(() => Object.assign(node, { outcome }));`,
    'invariants.cjs': "exports.noLeader = (nodes) => Object.values(nodes).every(({ role, outcome }) => role !== 'leader' && !!outcome);",
  });
  const expectations = ['never outcome=commit and outcome=abort'];
  const checks = { expectations, invariants: join(cwd, 'invariants.cjs'), fields: { stateFields: ['outcome'] } };
  const starts = ['commit 10', 'abort 900'].flatMap((args) => ['--start', `"${process.execPath}" node.cjs ${args}`]);
  const run = await withSession(starts, { cwd, checks }, (session) => session.run(calm, usualRules));
  const parts = ['sent no message', 'no node has ever had: role.', 'held only because the node'];
  expect(doubtsOf(checks, run).map((doubt) => translateText(doubt))).toEqual(parts.map((part) => expect.stringContaining(part)));
});

it('says that a program in node_modules is not explored', async () => {
  const { stderr } = await launchHere(projectWithChildren('').cwd, ['explore', 'node_modules/tool/index.js']);
  expect(stderr).toContain('that is not in node_modules');
});

it('shows the error of a tool that ends before it has loaded user code', async () => {
  const { cwd } = projectWithChildren('');
  writeFileSync(join(cwd, 'node_modules/tool/index.js'), "throw new TypeError('no window');");
  expect((await launchHere(cwd, ['explore', 'node_modules/tool/index.js'])).stderr).toContain('TypeError: no window');
});

it('a pass names a server without the field, but neither a client nor a value that came late', async () => {
  const cwd = makeFolder({
    'node.cjs': `const node = {};
      const count = (n) => { node.role = n < 110 ? n : 'leader'; if (n < 110) setTimeout(count, 1, n + 1); };
      if (process.argv[2] === 'a') count(0);`,
  });
  const checks = { expectations: ['at most one role=leader'], invariants: null, fields: { stateFields: ['role'] } };
  const starts = ['a', 'b'].flatMap((name) => ['--start', `"${process.execPath}" node.cjs ${name}`]);
  const run = await withSession([...starts, 'node.cjs'], { cwd, checks }, (session) => session.run(calm, usualRules));
  expect(doubtsOf(checks, run).slice(1)).toMatchObject([{ values: ['role', run.nodes[1]!.name] }]);
});

it('names the programs of the command and of its scripts, and a child with the permission model', async () => {
  const { cwd } = projectWithChildren(`execFileSync(process.execPath, ['-p', '1'], { env: { NODE_OPTIONS: '--permission' } });`);
  writeFileSync(join(cwd, 'node_modules/tool/run.js'), "require('node:child_process').execSync('node app.cjs && rm -f missing');");
  const { stdout } = await launchHere(cwd, [
    'explore',
    '--runs=1',
    ...['node', 'rm', 'touch'].map((name) => `--allow=${name}`),
    '--json',
    '--',
    'sh',
    '-c',
    'node node_modules/tool/run.js && touch done',
  ]);
  expect(JSON.parse(stdout).doubts).toContainEqual(expect.objectContaining({ values: ['node, rm, touch'] }));
  expect(JSON.parse(stdout).kind).toBe('noFailure');
});
