// What each fault does to a simulated cluster, and the commands that search for faults, replay them and step through a run.

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { planContest } from '../../../src/explore/cluster/planContest.ts';
import { Knowledge } from '../../../src/explore/cluster/planFaults.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { type Fault, foreverMs } from '../../../src/model/schedule/faults.ts';
import { transports } from '../../../src/model/vocabulary.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lockstepPrograms, printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { launchHere } from '../support/launchHere.ts';
import { makeFolder } from '../support/runs.ts';

const starts = (file: string, ...roles: readonly string[]) => roles.flatMap((role) => ['--start', `node ${file} ${role}`]);
const after = (event: string, nth = 1) => ({ event, nth });

async function simulate(command: readonly string[], faults: readonly Fault[], rules = usualRules) {
  return withSession(command, {}, async (session) => {
    const result = await session.run({ seed: 0, faults }, rules, { isExplained: true });
    const story = session.tell(result).map(({ text }) => translateText(text).replace(/^At \S+ m?s, /, ''));
    return { lines: printedBy(result).trim().split('\n'), story, result };
  });
}

const [tcp, udp] = [
  (number: number | string, at: number) => `tcp ${number} at ${at}`,
  (number: number, at: number) => `udp ${number} at ${at}`,
];

it.each<[string, readonly Fault[], readonly string[]]>([
  [
    'a late chunk holds back those behind it, and a late datagram is overtaken',
    [
      { kind: 'delay', when: after('send chunk'), ms: 130 },
      { kind: 'delay', when: after('send packet'), ms: 130 },
    ],
    [udp(2, 2), tcp(12, 2), udp(1, 3), tcp(3, 3), udp(3, 3)],
  ],
  [
    'a datagram is lost or repeated, but a stream loses its connection, and repeats nothing',
    [
      { kind: 'repeat', when: after('send chunk'), ms: 1 },
      { kind: 'lose', when: after('send packet'), ms: 0 },
      { kind: 'repeat', when: after('send packet', 2), ms: 1 },
      { kind: 'lose', when: after('send chunk', 2), ms: 0 },
    ],
    [tcp(1, 1), 'ECONNRESET', udp(2, 2), udp(2, 2), udp(3, 3), 'source ECONNRESET'],
  ],
  [
    'a partition keeps the bytes of a stream until it heals, and drops datagrams',
    [{ kind: 'partition', when: after('receive packet'), ms: 250, who: 'receiver' }],
    [tcp(1, 1), udp(1, 1), tcp(23, 4)],
  ],
  [
    'a paused node gets everything afterwards',
    [{ kind: 'pause', when: after('receive packet'), ms: 250, who: 'receiver' }],
    [tcp(1, 1), udp(1, 1), tcp(23, 4), udp(2, 4), udp(3, 4)],
  ],
  [
    'the peers of a node that crashes see its end',
    [{ kind: 'crash', when: after('receive packet'), ms: 150, who: 'receiver' }],
    [tcp(1, 1), udp(1, 1), udp(3, 0), 'source end'],
  ],
  [
    'after a power cut, they get only a reset when the node is back',
    [{ kind: 'power', when: after('receive packet'), ms: 150, who: 'receiver' }],
    [tcp(1, 1), udp(1, 1), udp(3, 0), 'source ECONNRESET'],
  ],
])('%s', async (_, faults, expected) => {
  expect((await simulate(starts('node.cjs', 'sink', 'source'), faults)).lines).toEqual(expected);
});

it('the trace pairs each datagram with its send, whether it is late, repeated or the last before a crash', async () => {
  const trace = join(makeFolder(), 'run.ctrace');
  const faults: readonly Fault[] = [
    { kind: 'delay', when: after('send packet'), ms: 130 },
    { kind: 'repeat', when: after('send packet', 2), ms: 50 },
    { kind: 'crash', when: after('send packet', 3), ms: foreverMs },
  ];
  await withSession(starts('node.cjs', 'sink', 'source'), {}, (session) => session.run({ seed: 0, faults }, usualRules, { trace }));
  const { messages, events } = loadTrace(trace).trace;
  const rows = [...Array(messages.count).keys()].filter((row) => transports[messages.transport[row]] === 'udp');
  const tensOfMs = rows.map((row) => Math.floor((events.timeNs.at(messages.receive[row]) - events.timeNs.at(messages.send[row])) / 1e7));
  expect(tensOfMs.sort((a, b) => a - b)).toEqual([0, 0, 5, 13]);
});

it('a chunk can arrive in two parts', async () => {
  const { lines } = await simulate(starts('node.cjs', 'sink', 'source'), [{ kind: 'split', when: after('send chunk'), ms: 1 }]);
  expect(lines.slice(0, 3).sort()).toEqual([tcp(1, 1), expect.stringMatching(/^tcp (part)? at 1$/), udp(1, 1)]);
});

it.each([
  ['crash', 'safe,old+new,new,new,missing', 'crashes and is down for 50.0 ms.'],
  ['power', 'safe,old,old,,missing', 'loses its power for 50.0 ms, before it has synced appended (node.cjs:35).'],
] as const)('after a %s right behind a send, the files are %s', async (kind, files, told) => {
  const { lines, story } = await simulate(starts('node.cjs', 'store'), [{ kind, when: after('send confirm'), ms: 50 }]);
  expect([lines[1], story]).toEqual([files, [expect.stringMatching(/^node sends confirm \(node.cjs:\d+\), and node /)]]);
  expect(story[0]).toContain(told);
});

it('a forked node is restarted with what its parent had told it, and only a kill is seen by the parent', async () => {
  const faults = (['crash', 'kill'] as const).map((kind, at): Fault => ({ kind, when: { atMs: 200 * (at + 1) }, ms: 50, who: ['main/1'] }));
  expect((await simulate(['node.cjs', 'parent'], faults)).lines).toEqual(['listens on 7302', 'listens on 7302', 'SIGKILL']);
});

it('a client that waits for a lost answer does not finish', async () => {
  const command = [...starts('node.cjs', 'answerer'), 'node.cjs', 'asker'];
  const { result, story } = await simulate(command, [{ kind: 'lose', when: after('send answer'), ms: 0 }], {
    ...usualRules,
    isEnding: true,
  });
  expect([result.failure?.kind, story[1]]).toEqual(['hang', 'the faults are over, but node (main) does not finish.']);
});

it('a tie gives two chiefs, its faults repeat that, and the story names the caller of the helper that publishes', async () => {
  const checks = { expectations: ['at most one role=chief'] };
  await withSession(starts('chiefs.cjs', '7001', '7002', '7003'), { checks }, async (session) => {
    const baseline = await session.run({ seed: 0, faults: [] }, usualRules);
    const tie = await session.run(planContest(12, ['partition'], new Knowledge(baseline, usualRules.durationMs, false)), usualRules);
    const again = await session.run(tie.plan, usualRules, { isExplained: true });
    expect([baseline.failure, again.history]).toEqual([null, tie.history]);
    const story = session.tell(again).map(({ text }) => translateText(text));
    expect(story.join(' ')).toMatch(/received yes.*received yes.*\(chiefs\.cjs:24\) violates/);
  });
});

function project() {
  const cwd = makeFolder();
  copyFileSync(join(lockstepPrograms, 'commit.cjs'), join(cwd, 'commit.cjs'));
  const cli = (args: readonly string[], input = '') => launchHere(cwd, args, { input });
  return { cwd, cli };
}

const commit = (bug: string) => [
  ...['--expect', 'never outcome=commit and outcome=abort', '--duration=2s', '--out=run.schedule.json'],
  ...starts('commit.cjs', `coordinator ${bug}`, `a ${bug}`, `b ${bug}`),
];

it('the diagram marks a failure that has left no thread to record its verdict', async () => {
  const { cwd, cli } = project();
  const program = `if (process.send) process.send({ type: 'wrong' });
    else require('node:child_process').fork(__filename).on('message', () => setTimeout(() => { throw new Error('wrong'); }, 100));`;
  writeFileSync(join(cwd, 'throws.cjs'), program);
  await cli(['explore', '--faults=lose', '--runs=1', '--out=run.schedule.json', 'throws.cjs']);
  const { trace } = loadTrace(join(cwd, 'run-failing.ctrace'));
  const { violations } = arrangeTrace(trace, defaultDiagramOptions).diagram;
  expect([observationsOf(trace, 'verdict'), violations]).toMatchObject([[], [{ text: 'uncaught error', row: 0 }]]);
});

it('a search finds a crash that a node does not survive, and its schedule replays unless it was edited', async () => {
  const { cwd, cli } = project();
  const program = `require('node:fs').mkdirSync('lock');
    const socket = require('node:dgram').createSocket('udp4').bind(7001, '127.0.0.1');
    setInterval(() => socket.send('PING', 7001, '127.0.0.1'), 400);`;
  writeFileSync(join(cwd, 'locks.cjs'), program);
  const found = await cli(['explore', '--faults=crash', '--json', '--jobs=1', '--no-timeline', '--start', 'node locks.cjs']);
  const { cluster, file } = JSON.parse(found.stdout).failure;
  expect(cluster).toMatchObject({ isShrunk: true, faults: [{ kind: 'crash', who: ['start0'] }] });
  expect(await cli(['replay', file])).toMatchObject({ code: 1, stderr: expect.stringContaining('The same failure') });
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), invariants: 'edited.cjs' }));
  expect(await cli(['replay', file])).toMatchObject({ code: 2, stderr: expect.stringContaining('If you trust it') });
});

function projectWithTwoDatagrams(onMessage) {
  const made = project();
  const program = `const socket = require('node:dgram').createSocket('udp4').bind(7001, '127.0.0.1', () => {
      for (const text of ['ONE', 'TWO']) socket.send(text, 7001, '127.0.0.1');
      setTimeout(() => socket.close(), 200);
    });
    socket.on('message', ${onMessage});`;
  writeFileSync(join(made.cwd, 'two.cjs'), program);
  return made;
}

it('a search lists the outcomes of its runs, each with a schedule that prints it again', async () => {
  const { cli } = projectWithTwoDatagrams('(text) => console.log(String(text))');
  const { outcomes } = JSON.parse((await cli(['explore', '--faults=lose', '--json', '--runs=4', 'two.cjs'])).stdout);
  const withLoss = outcomes.find(({ output }) => output.length === 1);
  expect(withLoss).toMatchObject({ output: [expect.stringMatching(/^two\.cjs \| (ONE|TWO)$/)], ending: 'passed' });
  const { stdout, stderr } = await cli(['replay', withLoss.schedule]);
  expect([stdout.match(/ONE|TWO/g), stderr]).toEqual([[withLoss.output[0].slice(-3)], expect.stringContaining('The same run')]);
});

it('a failure without a fault names the datagram that has overtaken another', async () => {
  const { cli } = projectWithTwoDatagrams("(text) => require('node:assert').ok((socket.first ??= String(text)) === 'ONE')");
  const { stdout } = await cli(['explore', '--faults=lose', '--no-timeline', '--runs=1', '--seed=1', 'two.cjs']);
  expect(stdout).not.toContain('Outcomes');
  expect(stdout).toMatch(/without any injected fault:\n.*has received TWO .*overtakes the earlier datagram ONE \(two.cjs:2\)/);
});

it('a search finds the one crash that a two-phase commit needs, and replay repeats, varies and checks it', async () => {
  const { cwd, cli } = project();
  // The second plan of this seed fails. The soak test `faults` searches for the same bug from the default seed.
  const found = await cli(['explore', '--faults=crash', '--json', '--seed=27', '--jobs=1', ...commit('log')]);
  const { failure } = JSON.parse(found.stdout);
  expect([found.code, failure.cluster]).toMatchObject([
    1,
    { kind: 'invariant', isShrunk: true, faults: [{ kind: 'crash', who: ['start0'] }] },
  ]);
  expect(failure.cluster.sentences.at(-1).places).toMatchObject([{ file: expect.stringMatching(/^\/.*commit.cjs$/), line: 14 }]);
  const { trace } = loadTrace(failure.timelines.failing);
  expect(trace.threads.map(({ node }) => node?.simulated).sort()).toEqual(['start0', 'start0', 'start1', 'start2']);
  expect(observationsOf(trace, 'fault', 'verdict').map(({ kind }) => kind)).toEqual(['fault', 'verdict']);
  expect(observationsOf(trace, 'simulatedSend').length).toBeGreaterThan(4);

  const same = await cli(['replay', 'run.schedule.json']);
  expect([same.code, same.stderr]).toEqual([1, expect.stringContaining('The same failure, in the same order')]);
  const varied = await cli(['replay', 'run.schedule.json', '--without', 'GET /prepare#2', '--json']);
  expect([varied.code, JSON.parse(varied.stdout).result]).toEqual([
    0,
    expect.stringMatching(/^It passed. The run is the same for \d+ events/),
  ]);

  const file = join(cwd, 'run.schedule.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), invariants: 'edited.cjs' }));
  const foreign = await cli(['replay', 'run.schedule.json']);
  expect([foreign.code, foreign.stderr]).toEqual([
    2,
    expect.stringContaining("If you trust it, add: --start 'node commit.cjs coordinator log'"),
  ]);
});

it('a search without a failure says what it has tried', async () => {
  const { code, stdout } = await project().cli(['explore', '--faults=crash,lose', '--runs=2', ...commit('none')]);
  expect([code, stdout]).toEqual([
    0,
    expect.stringMatching(/^No failure in 2 runs.*Messages: GET \/prepare.*Faults: crash \d+\n.*"never outcome.*does not prove/s),
  ]);
});

it('an invariant of the end is checked after the faults, and one that matches no variable is refused', async () => {
  const { cli } = project();
  const search = (expectation: string) =>
    cli(['explore', '--faults=all', '--no-timeline', '--duration=1s', '--expect', expectation, ...starts('commit.cjs', 'a')]);
  const [violated, unknown] = [await search('one outcome=commit in the end'), await search('one leader=a in the end')];
  expect([violated.code, violated.stdout]).toEqual([
    1,
    expect.stringMatching(/It fails without any injected fault:.*still does not hold \(commit: outcome = none\)/s),
  ]);
  expect([unknown.code, unknown.stderr]).toEqual([2, expect.stringContaining('No assignment to leader was recorded')]);
});

it('a ready-made invariant reads the states that a program publishes, and not its variables of that name', async () => {
  const { cwd, cli } = project();
  const publish =
    "require('node:diagnostics_channel').channel('trace-concurrency').publish({ node: process.argv[2], state: { role: role.kind } })";
  writeFileSync(join(cwd, 'peer.cjs'), `let role = { kind: 'leader' }; ${publish}; setInterval(() => {}, 1000);`);
  const { stdout } = await cli([
    'explore',
    '--faults=all',
    '--no-timeline',
    '--expect=at most one role=leader',
    ...starts('peer.cjs', 'a', 'b'),
  ]);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('(a: role = leader; b: role = leader)');
});

it('what the user has done step by step is a schedule that replays', async () => {
  const { cli } = project();
  const actions = ['deliver all', 'deliver all', 'crash commit :7200', 'deliver 5', 'repeat 6', 'heal commit :7200', 'wait 200ms'];
  const stepped = await cli(['explore', '--step', '--json', ...commit('log')], actions.join('\n'));
  const reports = stepped.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(reports[0].pending).toMatchObject(Array(2).fill({ name: 'GET /prepare', from: 'start0', isDatagram: false }));
  expect([reports[3].nodes[0].status, reports[5].problem]).toEqual(['down', 'only a datagram can arrive twice']);
  expect([stepped.code, reports.at(-1).failure]).toEqual([1, expect.stringContaining('violates "never outcome=commit and outcome=abort"')]);
  expect((await cli(['replay', 'run.schedule.json'])).stderr).toContain('The same failure, in the same order');
});

it('a run that is taken step by step is judged at its end, or says that it was stopped before', async () => {
  const { cwd, cli } = project();
  writeFileSync(join(cwd, 'peer.cjs'), "let role = 'new'; setTimeout(() => { role = 'follower'; }, 500);");
  const step = (input: string) =>
    cli(['explore', '--step', '--out=run.schedule.json', '--expect=one role=leader in the end', ...starts('peer.cjs', 'a')], input);
  const [stopped, ended] = [await step('quit'), await step('wait 1s')];
  expect([stopped.code, stopped.stdout]).toEqual([2, expect.stringContaining('"one role=leader in the end" was not checked')]);
  expect([ended.code, ended.stdout]).toEqual([1, expect.stringMatching(/does not hold.*No node has ever had role=leader/s)]);
  expect((await cli(['replay', 'run.schedule.json'])).stderr).toContain('The same failure, in the same order');
});

it('a run that is taken step by step has no verdict if none of its messages was held', async () => {
  const { cwd, cli } = project();
  const source = `if (process.send) process.once('message', () => process.disconnect());
else require('node:child_process').fork(__filename).send('stop');`;
  writeFileSync(join(cwd, 'forks.cjs'), source);
  const { code, stdout } = await cli(['explore', '--step', '--out=run.schedule.json', 'forks.cjs'], 'wait 1s');
  expect([code, stdout]).toEqual([2, expect.stringContaining('No message was held, so this run has no verdict.')]);
});
