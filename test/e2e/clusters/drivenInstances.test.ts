// `--instances`: the senders of one object that drivers and nodes move through many arrays.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { generateDrivers } from '../../support/generatedDrivers.ts';
import { seed } from '../../support/seed.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const { drivers, source } = await generateDrivers(seed, 240);
/** Each has the nodes `a` to `c`, of which `a` has the object. The senders are those of what `c` gets. */
const cases = [
  ['a broadcast from an outbox', 'a.post(); for (const m of a.outbox) for (const to of [b, c]) to.receive(m);', 'a'],
  ['an inbox that was emptied', 'a.send(b); a.send(c); b.step(); c.inbox.length = 0; b.send(c); c.step();', 'b'],
  ['a push with a spread', 'a.send(b); b.step(); b.sendAll(c); c.step();', 'b'],
  ['an inbox that its node has spread', 'a.create(); a.send(c); c.pull();', 'a'],
  ['an outbox that the driver has spread', 'a.create(); a.post(); c.inbox.push(...a.outbox); c.scan();', 'a'],
  ['the own log of a node', 'c.create(); c.keep(); c.send(b); b.step(); b.keep(); for (const m of c.log) c.receive(m);', ''],
  ['a look at a log that was spread', 'a.create(); a.keep(); const all = []; all.push(...a.log); c.examine(a);', ''],
  ['a relay with a spread', 'a.create(); a.send(b); b.relay(); c.receive(b.outbox.shift());', 'b'],
  ['a copied log', 'a.create(); a.keep(); b.copy(a); for (const m of b.log) c.receive(m);', 'b'],
  ['an assigned log that another node has spread', 'a.append(); b.examine(a); c.receive(a.log.shift());', '?'],
  ['an assigned log that another node has gone through', 'a.append(); b.gather(a); c.receive(a.log.shift());', '?'],
  ['an assigned log that a helper of another node has pushed', 'a.append(); b.collect(a); c.receive(a.log.shift());', '?'],
  ['an assigned log whose entries another node has wrapped', 'a.append(); b.wrap(a); c.receive(a.log.shift());', '?'],
  ['an entry that two nodes have found at each other', 'a.append(); b.stash(a); a.read(b); b.post(); c.receive(a.log.shift());', '?'],
  ['a result that its reader has returned', 'const m = a.edit(); b.read(a); c.receive(b.echo(m));', '?'],
  ['the copy of an assigned log', 'a.append(); b.copy(a); c.receive(b.log.shift());', 'b'],
  ['a result that another node has read', 'const m = a.edit(); b.read(a); c.receive(m);', 'a'],
  ['a payload that its receiver has stored', 'a.bundle(b); c.receive(b.log.shift());', '?'],
  ['two copies in one inbox', 'a.send(b); b.step(); a.send(c); b.send(c); c.step();', '??'],
  ['a later line of the driver', 'a.post(); b.receive(a.outbox.shift()); b.post(); c.receive(b.outbox[0]);', '?'],
  ['a check of a log', 'a.keep(); a.send(c); c.step(); for (const m of a.log) if (!c.has(m)) throw m;', 'a'],
  [
    'a check after a delivery',
    'a.create(); a.post(); c.receive(a.outbox.shift()); a.keep(); for (const m of a.log) if (!c.has(m)) throw m;',
    'a',
  ],
  ["a check of the driver's object", 'c.inbox.push(a.last); c.step(); a.keep(); for (const m of a.log) if (!c.has(m)) throw m;', ''],
  [
    'a loop whose array is replaced',
    'a.send(c); a.send(c); b.last = a.last; for (const m of c.inbox) { c.inbox = []; c.receive(m); b.send(c); }',
    'aa',
  ],
].map(([name, code, senders], at) => ({ name, code, senders, firstId: 960 + 3 * at }));

let graph = null;
beforeAll(async () => {
  const cwd = makeFolder();
  const written = cases.map(
    ({ code, firstId }) =>
      `(() => { const [a, b, c] = [0, 1, 2].map((at) => new Peer(${firstId} + at)); a.receive({ type: 'order' }); ${code} })();`,
  );
  writeFileSync(join(cwd, 'drivers.mjs'), [source, ...written].join('\n'));
  const ended = await record(['--instances', 'Peer', 'drivers.mjs'], { node: process.execPath, cwd });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  graph = graphOf(loadTrace(ended.trace).trace);
});

/** NaN stands for a sender that is unknown or no instance. */
function sendersOf(id) {
  const { messages, nodes } = graph;
  const senders = [...messages.from].filter((_, at) => nodes[messages.to[at]].name === `Peer ${id}`);
  return senders.map((from) => Number(nodes[from]?.name.replace('Peer ', '')));
}

it('generated drivers have no wrong sender', () => {
  const knownOf = ({ id }) => sendersOf(id).filter(Number.isInteger);
  const isRight = (peer) => {
    const open = [...peer.got];
    return knownOf(peer).every((sender) => open.splice(0, open.indexOf(sender) + 1).length > 0);
  };
  expect(drivers.filter(({ peers }) => !peers.every(isRight)).map(({ code }) => code)).toEqual([]);
  expect(drivers.flatMap(({ peers }) => peers.flatMap(knownOf)).length).toBeGreaterThan(150);
});

it.each(cases)('$name has the senders "$senders"', ({ senders, firstId }) => {
  expect(
    sendersOf(firstId + 2)
      .map((id) => 'abc'[id - firstId] ?? '?')
      .join(''),
  ).toBe(senders);
});
