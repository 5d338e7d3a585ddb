// Faults for the nodes that share a process: instances, their sockets, and ports.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { fateCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { checksumsOf } from '../../../src/explore/cluster/compareRuns.ts';
import { doubtsOf } from '../../../src/explore/cluster/doubts.ts';
import { Knowledge } from '../../../src/explore/cluster/planFaults.ts';
import { Simulation } from '../../../src/explore/cluster/simulation.ts';
import { StepByStep } from '../../../src/explore/cluster/stepByStep.ts';
import { explainRefusal } from '../../../src/explore/cluster/unusedKinds.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import type { Invariant } from '../../../src/model/trace/nodes.ts';
import { formatDuration } from '../../../src/text/format.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lockstepPrograms, printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { byEffort } from '../../support/thorough.ts';
import { count, late, ofInstances, pause, simulate } from '../support/innerNodes.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

it.each<[string, string, Fault, string]>([
  ['a late message holds back those behind it if the delay is constant', 'constant', late, '1 later 2 3'],
  ['a late message holds back those behind it in a queue', 'pumped', late, '1 later 2 3'],
  [
    'a partition keeps the messages of instances, and lets their timers run',
    'constant alarm',
    { ...pause, kind: 'partition' },
    '1 alarm later 2 3',
  ],
  ['a paused instance runs its timers afterwards, unless they were cleared', 'constant alarm', pause, '1 later alarm 2 3'],
])('%s', async (_, transport, fault, printed) => {
  expect(await simulate(`instances.cjs ${transport}`, [fault])).toMatchObject({ printed, doubts: [] });
});

it.each([
  ['direct', 'delivered synchronously: count'],
  ['acknowledged', 'handled immediately: count'],
])('no fault hits a message of the %s transport, and a doubt says why instead of calling the nodes silent', async (transport, reason) => {
  const { run, ...result } = await simulate(`instances.cjs ${transport}`, [late]);
  expect(result).toMatchObject({ printed: '1 2 3 later', doubts: [expect.stringContaining(reason)] });
  const evidence = { ...run, isEndJudged: true, hits: 1 };
  expect(doubtsOf({ invariants: null, expectations: [], fields: {} }, evidence).map((doubt) => translateText(doubt))).toEqual([
    expect.stringContaining('no message that a fault can affect'),
  ]);
});

it.each([
  ['timer', late, '1 later 2 3'],
  ['timer', { ...late, kind: 'repeat' }, '1 2 3 later 2'],
  ...byEffort(
    [],
    [
      ['timer', { ...late, kind: 'lose' }, '1 3 later'],
      ['timer', { ...pause, kind: 'partition' }, '1 later 2 3'],
      ...['immediate', 'microtask', 'promise', 'awaited'].map((way) => [way, late, '1 later 2 3']),
    ],
  ),
] as [string, Fault, string][])('a call that the sender defers with its own %s gets the fault %j', async (way, fault, printed) => {
  expect(await simulate(`deferred.cjs ${way}`, [fault])).toMatchObject({ printed, doubts: [] });
});

it('a timer that changes its node and then calls a peer is no network', async () => {
  expect(await simulate('deferred.cjs working', [late])).toMatchObject({
    printed: '1 2 3 later',
    doubts: [expect.stringContaining('synchronously')],
  });
});

it('an invariant gets the state of each instance, with an enum by its number or its name', async () => {
  const checks = { expectations: ['never phase=1 and phase=Alone'], fields: { instances: ['Peer'], stateFields: ['phase'] } };
  const { story, run } = await simulate('instances.cjs constant', [late], { checks });
  expect(story[0]).toMatch(/^left sends count \(instances.cjs:\d+\) to right/);
  expect(run.failure?.node?.name).toBe('right');
});

it('the story has the times of the diagram, and names the message that waits behind a late one', async () => {
  const trace = join(makeFolder(), 'run.ctrace');
  const checks = { expectations: ['never phase=1 and phase=Alone'], fields: { instances: ['Peer'], stateFields: ['phase'] } };
  const sentences = await withSession(['instances.cjs', 'constant'], { checks }, async (session) =>
    session.tell(await session.run({ seed: 0, faults: [late, { ...pause, ms: 1 }] }, usualRules, { isExplained: true, trace }), trace),
  );
  const { messages, points } = graphOf(loadTrace(trace).trace);
  const sentNs = [...messages.send].map((point) => points.timeNs[point]).sort((a, b) => a - b);
  const [second, third, paused] = [sentNs[1], sentNs[2], sentences[0].atMs * 1e6].map(formatDuration);
  const story = sentences.map(({ text }) => translateText(text).replace(/ \(instances.cjs:\d+\)/, ''));
  expect(paused).not.toBe(second);
  expect(story.at(-2)).toMatch(/right changes to phase = Alone/);
  expect(story.slice(0, -2).sort()).toEqual(
    [
      `At ${second}, left sends count to right, and it arrives 200 ms late.`,
      `At ${second}, left sends count to right. At ${paused}, right pauses for 1.00 ms.`,
      `At ${third}, left sends count to right, and it has to wait behind count.`,
    ].sort(),
  );
});

it('the driver has the name of the picture before any run is traced, and a search loses messages only on request', async () => {
  await withSession(['instances.cjs', 'constant'], ofInstances, async (session) => {
    const run = await session.run({ seed: 0, faults: [] }, usualRules, { isExplained: true });
    expect(run.nodes.map(session.nameOf).sort()).toEqual(['instances.cjs', 'left', 'right']);
    expect([false, true].map((isAsked) => new Knowledge(run, 1000, isAsked).allows('lose'))).toEqual([false, true]);
  });
});

it('a function that can be held has one frame in a stack, which is anonymous if its message was late', async () => {
  const { printed } = await simulate('instances.cjs constant stack', [{ ...late, when: count(3) }]);
  const prompt = 'at Peer.take (:48,at Timeout._onTimeout (:11';
  expect(printed).toBe(`1 ${prompt} 2 ${prompt} later 3 at :48`);
});

it('the trace has each fault on the row of its instance, and a lost message has an arrow but no delay', async () => {
  const trace = join(makeFolder(), 'run.ctrace');
  const faults: Fault[] = [{ ...late, when: count(1) }, { kind: 'lose', when: count(1), ms: 0 }, pause];
  const { story } = await simulate('instances.cjs constant', faults, ofInstances, trace);
  expect(story[0]).toMatch(/and it is lost.$/);
  const { simulation, nodes, points, messages } = graphOf(loadTrace(trace).trace);
  expect(simulation!.faults.map(({ kind, point }) => `${kind} ${nodes[points.node[point]!]!.name}`)).toEqual(['lose left', 'pause right']);
  expect([...messages.fate]).toEqual([fateCode.delivered, fateCode.delivered, fateCode.lost]);
});

it('the messages of instances are delivered step by step, and a replay takes the same course', async () => {
  await withSession(['instances.cjs', 'pumped'], ofInstances, async (session) => {
    const stepped = await session.cluster.run({}, async (machine) => {
      const steps = new StepByStep(new Simulation(machine, { plan: { seed: 0, faults: [] }, rules: usualRules, invariants: [] }));
      await steps.start();
      await steps.act({ kind: 'lose', message: 2 });
      await steps.act({ kind: 'deliver', message: 'all' });
      return steps.finish();
    });
    const again = await session.run(stepped.plan, usualRules);
    expect([printedBy(stepped), printedBy(again)]).toEqual(Array(2).fill('later\n1\n3\n'));
    expect(checksumsOf(again)).toEqual(checksumsOf(stepped));
  });
});

it('a request is cut off with the instance that has made it, also on the pooled socket of another', async () => {
  const { printed } = await simulate('innerServers.cjs', [{ kind: 'partition', when: { atMs: 60 }, who: ['main@west'], ms: 500 }]);
  expect(printed).toBe('east east west');
});

it('servers in one process are not cut off without --instances, and the refusal says so', async () => {
  expect(explainRefusal(['partition'], (await simulate('innerServers.cjs', [], {})).run)).toContain('add --instances');
});

it('a UDP port can be cut off, and the report has the ports, the failed test and its assertion', async () => {
  const file = join(makeFolder(), 'run.ctrace');
  const { story } = await simulate(
    'innerPorts.cjs',
    [{ kind: 'partition', when: { event: 'send baton', nth: 2 }, who: 'receiver', ms: 50 }],
    {},
    file,
  );
  const { messages, nodes } = graphOf(loadTrace(file).trace);
  expect([...messages.to].map((node) => nodes[node].name)).toEqual(['innerPorts :7312', 'innerPorts :7313']);
  expect(story[0]).toMatch(/^innerPorts :7312 sends baton .* separates innerPorts :7313 from/);
  expect(story[1]).toMatch(/^the test "the baton comes back" \(innerPorts.cjs:15\) has failed: .* 1 !== 3$/);
});

it('a schedule that knows only the thread of several ports still hits its message, and has the same events', async () => {
  const { run } = await simulate('innerPorts.cjs', [{ kind: 'lose', when: { event: 'from main', nth: 2 }, who: ['main'], ms: 0 }], {});
  expect(run.history.map(({ text }) => text)).toEqual(['main sends baton to main', 'main sends baton to main', 'main ends']);
});

it('a node has one name in the run, its picture and its invariants', async () => {
  const file = join(makeFolder(), 'run.ctrace');
  const command = ['5001 5002', '5002 9000'].flatMap((rest) => ['--start', `node addressed.cjs localhost:${rest}`]);
  const invariant: Invariant = { name: 'low', holds: (nodes) => nodes['addressed :5002']?.limit !== 9000 };
  const setup = { plan: { seed: 0, faults: [] }, rules: usualRules, invariants: [invariant] };
  const run = await withSession(command, {}, ({ cluster }) =>
    cluster.run({ trace: file }, (machine) => new Simulation(machine, setup).run()),
  );
  const [{ trace }, names] = [loadTrace(file), ['addressed :5001', 'addressed :5002']];
  expect([run, graphOf(trace)].map(({ nodes }) => nodes.map(({ name }) => name))).toEqual([names, names]);
  expect(run.failure?.detail).toBe('low');
});

it('a replay prints with the names of the picture', async () => {
  const [trace, schedule] = [join(makeFolder(), 'run.ctrace'), join(makeFolder(), 'run.schedule.json')];
  await withSession(['instances.cjs', 'direct'], {}, async (session) => {
    const run = await session.run({ seed: 0, faults: [] }, usualRules, { trace });
    session.save(schedule, run, usualRules, session.tell(run, trace));
  });
  const { stdout } = await runCliHere(lockstepPrograms, 'replay', schedule);
  expect(stdout).toContain('instances.cjs | later');
});
