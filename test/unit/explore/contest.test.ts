// What a contest is about, and how its faults pass from one server to the next.

import { expect, it } from 'vitest';
import { stageContest } from '../../../src/explore/cluster/contest.ts';
import { Injector } from '../../../src/explore/cluster/injector.ts';
import { planContest } from '../../../src/explore/cluster/planContest.ts';
import { Knowledge } from '../../../src/explore/cluster/planFaults.ts';
import { SimulatedNode, Stage } from '../../../src/explore/cluster/stage.ts';

const nodes = [...'abc'].map((id, position) => new SimulatedNode(id, id, null, { kind: 'start', position }));

function knowing(sendersByEvent) {
  const events = Object.entries(sendersByEvent).map(([event, ids]) => [event, { senders: new Set(ids), transports: [] }]);
  return new Knowledge({ nodes, events, endMs: 5000, timersMs: [] }, 30_000, false);
}

it('a privilege is a state of only some servers, or else such a message', () => {
  const events = { 'state role=idle': 'abc', 'send GET': '', 'send ask': 'a', 'receive ask': 'a', 'send beat': 'abc' };
  expect(knowing(events).privileges).toEqual(['send ask']);
  expect(knowing({ ...events, 'state role=chief': 'a' }).privileges).toEqual(['state role=chief']);
});

it('a contest needs a privilege, and uses only the kinds that were asked for', () => {
  const kindsOf = (...args) => {
    const turns = Array.from({ length: 60 }, (_, seed) => planContest(seed, ...args)?.contest.turns ?? []).flat();
    return [...new Set(turns.flatMap(({ faults }) => faults.map(({ kind }) => kind)))];
  };
  expect(kindsOf(['partition', 'crash'], knowing({ 'send ask': 'a' }))).toEqual(['partition', 'crash']);
  expect(kindsOf(['crash'], knowing({ 'send ask': 'a' }))).toEqual([]);
  expect(kindsOf(['partition'], knowing({ 'send ask': 'abc' }))).toEqual([]);
});

it('a server is cut off until its successor is', async () => {
  const stage = new Stage({}, 0);
  const { agenda } = stage;
  stage.nodes.push(...nodes);
  const injector = new Injector(stage, {});
  const turn = { faults: [{ kind: 'partition', afterMs: 50 }], healsMs: 50 };
  const advance = stageContest({ contest: { event: 'send beat', turns: [turn, turn], ms: 1000 } }, stage, injector);
  for (const [at, position] of [0, 0, 1, 2].entries())
    agenda.at(100 * at, () => advance({ events: ['send beat'], sender: nodes[position] }));
  for (let lane = agenda.next(); lane !== undefined; lane = agenda.next()) {
    agenda.nowMs = lane.items[0].dueMs;
    lane.items.shift().run();
    await injector.applyDue();
  }
  expect(injector.applied.map(({ fault }) => fault)).toEqual([
    { kind: 'partition', when: { atMs: 50 }, who: ['a'], ms: 201 },
    { kind: 'partition', when: { atMs: 250 }, who: ['b'], ms: 1000 },
  ]);
});
