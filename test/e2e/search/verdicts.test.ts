// `explore` and `replay` give no false all-clear, say only what they have seen, and save no secret.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import type { ReplayReport } from '../../../src/model/schedule/report.ts';
import { translateText } from '../../../src/text/translate.ts';
import { usualRules, withSession } from '../../support/simulatedRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

const schedule = 'run.schedule.json';
const passing = 'run-passing.schedule.json';
const explore = (cwd: string, ...args: readonly string[]) => launchHere(cwd, ['explore', '--no-timeline', '--out', schedule, ...args]);
const savedIn = (cwd: string, name = schedule): string => readFileSync(join(cwd, name), 'utf8');
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');
const publish = "require('node:diagnostics_channel').channel('trace-concurrency').publish";

it.each([
  ['their file', ''],
  ['an annotation', "node: 'peer',"],
])('two leaders that have one name from %s violate "at most one"', async (_, name) => {
  const cwd = makeFolder({
    'peer.cjs': `${publish}({ ${name} state: { role: 'leader' } }); require('node:net').createServer().listen(0);`,
  });
  const checks = { expectations: ['at most one role=leader'] };
  const story = await withSession(['--start', 'node peer.cjs', 'peer.cjs'], { cwd, checks }, async (session) =>
    session.tell(await session.run({ seed: 0, faults: [] }, usualRules)),
  );
  expect(story.map(({ text }) => translateText(text)).join()).toContain('peer (start0): role = leader; peer (main): role = leader');
});

it('a search gives invariants the names of the diagram, and refuses a name that no node has', async () => {
  const cwd = makeFolder({
    'app.cjs': `const id = process.argv[2];
      if (id === undefined) for (const each of ['0', '1']) require('node:child_process').fork(__filename, [each]);
      else ${publish}({ state: { id } });`,
    'checks.mjs': "export const named = (nodes) => nodes['app 1']?.id !== '1' || nodes['app 2'] === undefined;",
  });
  const { code, stderr } = await explore(cwd, '--runs=1', '--faults=pause', '--invariants', 'checks.mjs', 'app.cjs');
  const message = 'named reads the node "app 2", but no node has that name. Use one of these names: "app.cjs", "app 0", "app 1".';
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});

it('an invariant that reads an unknown value is not checked, and no failure', async () => {
  const cwd = makeFolder({
    'app.cjs': `${publish}({ state: { role: {}, term: 1 } }); setTimeout(() => {}, 100);`,
    'checks.mjs': "export const known = (nodes) => Object.values(nodes).every(({ role }) => role === 'leader');",
  });
  const { code, stdout } = await explore(cwd, '--runs=1', '--faults=pause', '--invariants', 'checks.mjs', '--start', 'node app.cjs');
  expect([code, inOneLine(stdout)]).toEqual([0, expect.stringContaining('known was not checked: it read an unrecorded value of role.')]);
  expect(stdout).not.toContain('Checked: "known"');
});

it.each([
  [['app.cjs'], 'None of the delays changed the order'],
  [['--faults=pause', '--start', 'node app.cjs'], 'The nodes sent no message'],
])('explore %j fails on its doubt, and saves a passing run that replays', async (args, doubt) => {
  const cwd = makeFolder({ 'app.cjs': 'setTimeout(() => setTimeout(() => {}, 500), 500); setTimeout(() => {}, 2000);' });
  expect(await explore(cwd, '--runs=2', '--fail-on=error,doubt', ...args)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(doubt),
  });
  expect(existsSync(join(cwd, schedule))).toBe(false);
  expect(await launchHere(cwd, ['replay', passing])).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('The same run, in the same order'),
  });
});

it.each([
  ['a test', [], 'throw new Error("wrong password swordfish");', 'it is unknown whether the order is the reason'],
  ['a cluster', ['--faults=all'], 'throw new Error("wrong password swordfish");', 'uncaught error'],
  ['a node that exits', ['--faults=all'], 'console.log("wrong password swordfish"); process.exitCode = 1;', 'exit code 1'],
])('the schedule of %s that always fails replays, and lacks the secret in its error', async (_, args, source, said) => {
  const cwd = makeFolder({ 'app.cjs': source });
  expect(inOneLine((await explore(cwd, '--runs=1', ...args, 'app.cjs')).stdout)).toContain(said);
  expect(savedIn(cwd)).not.toContain('swordfish');
  expect(await launchHere(cwd, ['replay', schedule])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('The same failure, in the same order'),
  });
});

it('a passing run is saved without the errors that it prints, and does not replace a failure', async () => {
  const cwd = makeFolder({ 'app.cjs': 'console.log("Error: retrying with swordfish"); process.exitCode = Number(process.argv[2]);' });
  expect([(await explore(cwd, '--runs=1', 'app.cjs', '0')).code, savedIn(cwd, passing)]).toEqual([
    0,
    expect.not.stringContaining('swordfish'),
  ]);
  await explore(cwd, '--runs=1', 'app.cjs', '1');
  const failing = savedIn(cwd);
  const { stdout } = await explore(cwd, '--runs=1', '--json', 'app.cjs', '0');
  expect([JSON.parse(stdout).file, savedIn(cwd)]).toEqual([expect.stringContaining(passing), failing]);
});

it.each([
  ['vote#1', /has received vote.* and counter pauses/],
  ['vote#2', /ms, counter pauses/],
])('without %s, the pause after the second vote is kept, and the delay of the second answer is said to be missing', async (lost, pause) => {
  const socket = "const socket = require('node:dgram').createSocket('udp4');";
  const cwd = makeFolder({
    'counter.cjs': `${socket} socket.bind(7001, '127.0.0.1').on('message', (_, { port }) => socket.send(JSON.stringify({ type: 'thanks' }), port, '127.0.0.1'));`,
    'voter.cjs': `${socket} for (const ms of [100, 200]) setTimeout(() => socket.send(JSON.stringify({ type: 'vote' }), 7001, '127.0.0.1'), ms);`,
  });
  const starts = ['--start', 'node counter.cjs', '--start', 'node voter.cjs'];
  const faults: readonly Fault[] = [
    { kind: 'delay', when: { event: 'send thanks', nth: 2 }, ms: 5 },
    { kind: 'pause', when: { event: 'receive vote', nth: 2 }, ms: 50, who: ['start0'] },
  ];
  await withSession(starts, { cwd }, async (session) =>
    session.save(join(cwd, schedule), await session.run({ seed: 0, faults }, usualRules), usualRules, []),
  );
  const varied = await launchHere(cwd, ['replay', schedule, '--without', lost, '--json', '--out', schedule, ...starts]);
  const { sentences, missedFaults } = JSON.parse(varied.stdout) as ReplayReport;
  expect(sentences.map(({ text }) => translateText(text))).toEqual([expect.stringContaining('it is lost'), expect.stringMatching(pause)]);
  expect(missedFaults).toEqual([faults[0]]);
  expect(inOneLine((await launchHere(cwd, ['replay', schedule])).stderr)).toMatch(
    /The same run.*counter pauses.*The fault "delay" did not happen/,
  );
});
