// `--instances`: the nodes and messages of clusters that live in one process. Long because it has a test for each way to pass a message.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { graphOf, graphWithOutputOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { overviewOf } from '../../../src/viewmodel/overview.ts';
import { nodes as versions } from '../../support/nodes.ts';
import { freshTrace } from '../../support/recordRuleProgram.ts';
import { arrowsOf, expectGeneratedArrows, recordSource } from '../support/instanceArrows.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, programs, run } from '../support/runs.ts';

const cwd = join(programs, 'instances');

function marksOf({ points, nodes, texts }) {
  return [...points.kind].flatMap((kind, at) =>
    kind === pointCode.mark ? `${nodes[points.node[at]].name}: ${texts[points.detail[at]]}` : [],
  );
}

describe.each(versions)('instances under Node $version', ({ path: node }) => {
  it('generated clusters have no missing and no false arrow, and each send follows exactly the receives before it', () =>
    expectGeneratedArrows(node, 5));

  it('sockets and output belong to their instance, also where all share a pool of connections', async () => {
    const { trace } = await record(['--instances', 'Station', 'servers.mjs'], { node, cwd });
    const graph = graphWithOutputOf(loadTrace(trace).trace);
    const pairs = ['12', '13', '21', '23', '31', '32'];
    const expected = pairs.flatMap(([a, b]) => {
      const call = [`Station ${a} -> Station ${b}: GET /${a}to${b}`, `Station ${b} ~> Station ${a}: 200 for GET /${a}to${b}`];
      return [...call, ...call, `Station ${a} -> Station ${b}: beat`];
    });
    expect(arrowsOf(graph)).toEqual(expected);
    expect(marksOf(graph).filter((mark) => mark.includes('done'))).toEqual(pairs.map(([a]) => `Station ${a}: done ${a}`));
  });

  it('the program has the same errors, runs no further getter or trap, and keeps no message alive', async () => {
    const command = [node, '--expose-gc', 'unchanged.mjs'];
    const [alone, traced] = await Promise.all([
      run(node, command.slice(1), { cwd }),
      record(['--instances', 'Peer', '--', ...command], { node, cwd }),
    ]);
    expect(alone.stdout).toMatch(/Cannot destructure.*\nundefined\n$/s);
    expect(traced).toMatchObject(alone);
  });
});

describe('calls between instances', () => {
  let [trace, graph] = [];
  const arrowsFrom = (pattern) => arrowsOf(graph).filter((arrow) => pattern.test(arrow));
  beforeAll(async () => {
    const options = ['--instances', 'Voter,Caller,Store,Actor,Member,Ledger,Absent', '--message-fields', 'term,result'];
    ({ trace } = await record([...options, 'calls.ts'], { node: process.execPath, cwd }));
    graph = graphOf(loadTrace(trace).trace);
  });

  it('a look is no message, and only a result that is used is a reply', () => {
    expect(arrowsFrom(/Voter/)).toEqual([
      'Voter 1 -> Voter 2: vote(1)',
      'Voter 2 ~> Voter 1: vote reply(yes)',
      'Voter 1 -> Voter 2: vote(1)',
    ]);
  });

  it('equal replies keep their senders through timers and Promise.all, and one that is lost has no arrow', () => {
    expect(arrowsFrom(/Caller/)).toEqual([
      ...[2, 3].map((id) => `Caller 1 -> Caller ${id}: ask`),
      ...[2, 3].map((id) => `Caller ${id} ~> Caller 1: ask reply(yes)`),
      'Caller 1 -> Caller 2: ask',
    ]);
  });

  it('a callback is a reply, and a name that the source does not spell is not recorded', () => {
    expect(arrowsFrom(/east/)).toEqual(['east -> Store (2nd): read', 'Store (2nd) ~> east: read reply']);
    expect(readFileSync(trace, 'latin1')).not.toContain('hunter');
  });

  it('an awaited object is a message, with the name of its constant', () => {
    expect(arrowsFrom(/Actor/)).toEqual(['Actor 2 -> Actor 1: Pong']);
  });

  it('an object that a node has created sends for it, and the calls of a driver are marks', () => {
    expect(arrowsFrom(/Member/)).toEqual(['Member 1 -> Member 2: Announcement']);
    expect(marksOf(graph)).toContain('Member 1: stop()');
  });

  it('data that the nodes share is no message, and a message arrives once although its receiver queues it', () => {
    expect(arrowsFrom(/Ledger/)).toEqual(['Ledger 7 -> Ledger 8: offer', 'Ledger 7 -> Ledger 9: offer', 'Ledger 7 -> Ledger 8: audit']);
  });

  it('the report names a class that has matched nothing', async () => {
    expect((await runCliHere(cwd, 'info', trace)).stdout.match(/--instances \w+ matched nothing|--instances\s+auto/g)).toEqual([
      '--instances Absent matched nothing',
      expect.stringContaining('auto'),
    ]);
  });
});

describe('transports between instances', () => {
  let [trace, file] = [];
  const arrowsFrom = (pattern) => arrowsOf(graphOf(trace)).filter((arrow) => pattern.test(arrow));
  beforeAll(async () => {
    const ended = await record(['--instances', 'Valve,Tap,Seat', 'transports.mjs'], { node: process.execPath, cwd });
    expect(ended).toMatchObject({ code: 0, stderr: '' });
    [file, { trace }] = [ended.trace, loadTrace(ended.trace)];
  });

  it('equal texts that have waited in piped streams keep their senders', () => {
    expect(arrowsFrom(/Valve/)).toEqual(['Valve 2 -> Valve 1: _write', 'Valve 3 -> Valve 1: _write']);
  });

  it('whoever lets a stream flow is not the sender of what has waited in it', () => {
    expect(arrowsFrom(/Tap/)).toEqual(['Tap 2 -> Tap 1: data', '? -> Tap 1: data', '? -> Tap 1: data']);
  });

  it('a node sends to itself through its transport, but neither its own timer nor an answer of the transport is such a message', () => {
    expect(arrowsFrom(/Seat/)).toEqual(['Seat 1 -> Seat 1: propose', 'Seat 1 -> Seat 2: propose']);
  });

  it('the fields that have changed, also for a while, are offered', () => {
    const { changed } = overviewOf(trace, { damage: null }).fields;
    expect(changed).toEqual(['phase', 'rounds']);
    expect(readFileSync(file, 'latin1')).not.toContain('hunter');
  });
});

it('messages that one function receives are named after their texts, as far as the source spells them', async () => {
  const source = `class Teller { tell(peer, letter) { peer.take(letter); } take(letter) { this.letter = letter; } }
    const [a, b] = [new Teller(), new Teller()];
    for (const message of ['are you there?', 'hun'.concat('ter')]) a.tell(b, { message });
    a.tell(b, Buffer.from('{"type":"bye"}'));`;
  const { graph } = await recordSource(source, ['--instances', 'Teller']);
  expect(arrowsOf(graph)).toEqual(['are you there', 'take', 'bye'].map((name) => `Teller (1st) -> Teller (2nd): ${name}`));
});

it('a constant names a message unless another one has its number, and so do a word and a class of the program', async () => {
  const source = `class Teller { tell(peer, message) { peer.take(message); } take(message) { this.last = message; } }
    class Greeting {}
    const [a, b] = [new Teller(), new Teller()];
    const [Raft, Gossip] = [{ Append: 1, Vote: 2 }, { Ping: 2, Join: 3 }];
    const numbered = [{ type: Raft.Append }, { type: Raft.Append }, { type: Raft.Vote }, { type: Gossip.Ping }, { type: Raft.Vote }];
    for (const message of [...numbered, { type: 3, size: Gossip.Join }, 'hello', new Greeting(), new Map()]) a.tell(b, message);`;
  const { graph } = await recordSource(source, ['--instances', 'Teller']);
  const names = ['Append', 'Append', 'type 2', 'type 2', 'type 2', 'type 3', 'hello', 'Greeting', 'take'];
  expect(arrowsOf(graph).filter((arrow) => arrow.includes('(2nd)'))).toEqual(names.map((name) => `Teller (1st) -> Teller (2nd): ${name}`));
});

it('the report says why nodes that are only data have no messages', async () => {
  const { trace } = await recordSource('const make = () => new Set(), add = (a, b) => a.add(b); add(make(), make());', [
    '--instances',
    'make',
  ]);
  expect(loadTrace(trace).trace.header.gaps).toEqual([expect.stringContaining('plain data')]);
});

it('the instances beyond the limit are refused in one sentence, and are no wrong senders', async () => {
  const source = `class Cell { constructor(id) { this.id = id; } tell(peer) { this.told = true; peer?.tell(); } }
    const cells = Array.from({ length: 2002 }, (_, id) => new Cell(id));
    cells[1999].tell(cells[0]);
    cells[2001].tell(cells[0]);`;
  const { graph, trace } = await recordSource(source, ['--instances', 'Cell']);
  expect(arrowsOf(graph)).toEqual(['Cell 1999 -> Cell 0: tell', '? -> Cell 0: tell']);
  expect((await runCliHere(cwd, 'info', trace)).stdout.match(/has rows for up to 2000/g)).toHaveLength(1);
});

it('--instances is refused at level watch', async () => {
  await expect(record(['--instances', 'Cell', '--level', 'watch', 'calls.ts'], { node: process.execPath, cwd })).rejects.toThrow(
    'needs every call',
  );
});

it('a value that is only passed on is no work, so a forgotten timeout keeps its finding', async () => {
  const findings = collectFindings(await freshTrace('keeps-process-open/example.ts', { instances: ['Cell'] }));
  expect(findings.map(({ rule }) => rule)).toContain('keeps-process-open');
});

it('the messages and marks of a test runner are set aside', async () => {
  const source = `import { test } from 'node:test';
    class Cell { tell(peer) { this.told = true; peer?.tell(); } }
    const { port1, port2 } = new MessageChannel();
    port2.once('message', () => port2.close());
    port1.postMessage({ type: 'started' });
    performance.mark('runner');
    test('tells', () => void new Cell().tell(new Cell()));`;
  const { graph } = await recordSource(source, ['--instances', 'Cell']);
  expect([...arrowsOf(graph), ...marksOf(graph)]).toEqual(['Cell (1st) -> Cell (2nd): tell', 'Cell (1st): tell()']);
});

it('neither a test with the name of the class nor a call without `new` is a node, and the call of a driver shows no nested value', async () => {
  const source = `const describe = (_, body) => body();
    function Cell() { if (!(this instanceof Cell)) return new Cell(); }
    Cell.prototype.tell = function (peer, plan) { this.told = true; peer?.tell(); };
    describe('Cell', () => { Cell().tell(Cell(), { unused: { term: 3 } }); });`;
  const { graph } = await recordSource(source, ['--instances', 'Cell', '--message-fields', 'term']);
  expect([...arrowsOf(graph), ...marksOf(graph)]).toEqual(['Cell (1st) -> Cell (2nd): tell', 'Cell (1st): tell()']);
  expect(graph.nodes).toHaveLength(3);
});

const clusters = {
  Copier: `let state = 1;
    const delay = () => (state = (state * 7) % 11) * 0;
    function send(to, message) {
      const copy = JSON.parse(Buffer.from(JSON.stringify(message)));
      copy.route = to.route;
      setTimeout(() => to.take(copy), delay());
    }
    class Copier { constructor(id) { this.id = id; }
      tell(to) { to.reset(); to.take({ type: 'now' }, {}); send(to, { type: 'later' }); }
      reset(options = { all: true }) { this.last = options; }
      take = ({ type }) => { this.last = type; }; }
    const [a, b, c] = [1, 2, 3].map((id) => new Copier(id));
    for (const cell of [a, b]) cell.tell(c);`,
  Stepper: `function step(state, role) { const out = []; state.role = role; out.push({ type: 'beat' }); return out; }
    class Stepper { state = { term: 1 };
      constructor(id) { this.id = id; }
      read() { return step(this.state, 'leader'); }
      write(message) { this.last = message; } }
    const [a, b] = [new Stepper(1), new Stepper(2)];
    for (const [from, to] of [[a, b], [b, a]]) { const messages = from.read(); for (const message of messages) to.write(message); }`,
  Planner: `function plan(state) { const notes = []; state.round = [state.id]; notes.push({ type: 'beat' }, noteOf(state)); return notes; }
    const noteOf = ({ id }) => ({ type: 'beat', id });
    class Planner { outbox = [];
      constructor(id) { this.id = id; }
      tick() { const notes = plan({ id: this.id }); this.outbox.push(...notes); }
      take(note) { this.last = note; } }
    const [a, b] = [new Planner(1), new Planner(2)];
    for (const [from, to] of [[a, b], [b, a]]) { from.tick(); to.take(from.outbox.pop()); }`,
  Machine: `function run(memory, host) { memory.last = host; const effect = { type: 'save' }; host.apply(effect); host.apply({ type: 'log' }); }
    class Machine {
      constructor(id) { this.id = id; }
      step(peer) { run({}, this); peer?.apply({ type: 'done' }); }
      apply(effect) { this.last = effect; } }
    const [a, b] = [new Machine(1), new Machine(2)];
    a.step(b);
    b.step();`,
  Spawned: `const cells = {};
    class Cell { constructor(id, act) { this.act = act; cells[id] = this; } put(note) { setImmediate(() => this.act(note)); } }
    const build = (id, act) => void new Cell(id, act);
    function Spawned(id, act) { build(id, act); }
    Spawned(1, (_note) => cells[2].put({ type: 'nudge' }));
    Spawned(2, () => {});
    cells[1].put(1);`,
  Mailbox: `class Mailbox { inbox = [];
      tell() { for (const cell of cells) cell.inbox.push({ type: 'ask' }); this.inbox.push({ type: 'chore' }); }
      read() { while (this.inbox.length > 0) this.last = this.inbox.shift(); } }
    const cells = [new Mailbox(), new Mailbox()];
    cells[0].tell();
    for (const cell of cells) cell.read();`,
};

describe('senders', () => {
  let [trace, graph] = [];
  const classes = ['Keeper', 'Checker', 'Caller', 'Miner', 'Reader', 'Relay', 'Clerk', 'Pinger', ...Object.keys(clusters)];
  const arrowsOfClass = (name) => arrowsOf(graph).filter((arrow) => arrow.includes(name));
  beforeAll(async () => {
    const file = join(makeFolder(), 'clusters.mjs');
    writeFileSync(
      file,
      Object.values(clusters)
        .map((source) => `{ ${source} }`)
        .join('\n'),
    );
    const programArguments = ['../inSequence.cjs', 'senders.mjs', 'released.mjs', file];
    const ended = await record(['--instances', `Post,${classes}`, ...programArguments], { node: process.execPath, cwd });
    expect(ended).toMatchObject({ code: 0, stderr: '' });
    ({ trace } = ended);
    graph = graphOf(loadTrace(trace).trace);
  });

  it('a node that has stored or examined the object of a driver does not send it to the next one', () => {
    expect(arrowsOfClass('Keeper')).toEqual([]);
    expect(marksOf(graph).filter((mark) => mark.includes('Keeper'))).toHaveLength(6);
    expect(arrowsOfClass('Checker')).toEqual([]);
  });

  it('a message that a transport takes apart is not lost, also if its receiver has started that transport', () => {
    expect(arrowsOfClass('Caller')).toEqual(['? -> Caller 2: ping', '? -> Caller 1: ping', '? -> Caller 2: pong']);
  });

  it('what a driver puts into several inboxes is not from the node that has read it first', () => {
    expect(arrowsOfClass('Reader').filter((arrow) => arrow.startsWith('Reader'))).toEqual([]);
  });

  it('the object of a driver is a message once a node has posted it, and so is an answer in a queue of jobs', () => {
    expect(arrowsOfClass('Relay 2')).toEqual(['Relay 1 -> Relay 2: flood']);
    expect(arrowsOfClass('Relay 3')).toEqual(['? -> Relay 3: flood']);
    expect(arrowsOfClass('Clerk 2')).toEqual(['Clerk 2 -> Clerk 1: token', 'Clerk 1 -> Clerk 2: order']);
    expect(arrowsOfClass('Pinger')).toContain('? -> Pinger 1: pong');
  });

  it('info says which messages it counts', async () => {
    expect((await runCliHere(cwd, 'info', trace)).stdout).toContain('0 messages apart from those between instances');
  });

  it('an event that nobody hears is not kept, so later copies have their senders', () => {
    expect(arrowsOfClass('Miner')).toEqual(['Miner 1 -> Miner 2: block', 'Miner 2 -> Miner 1: block']);
  });

  it('a node that releases what a stream or a transport has kept of another one is not its sender', () => {
    const senders = {};
    for (const [from, , to] of arrowsOf(graph)
      .filter((arrow) => !classes.some((name) => arrow.includes(name)))
      .map((arrow) => arrow.split(/:? /)))
      senders[to] = [...(senders[to] ?? []), from];
    expect(senders).toEqual({
      unchanged: ['ann', '?'],
      slow: ['ann', 'bob'],
      separate: ['ann', 'bob'],
      lagging: ['?'],
      equal: ['?'],
      copying: ['?'],
      classic: ['?'],
      joined: ['?', 'bob'],
      packaged: ['?'],
      wrapped: ['?'],
      mapped: ['?'],
      encoded: ['?'],
      numbers: ['?'],
      batched: ['ann', '?'],
      left: ['?', '?'],
      spread: ['?'],
      direct: ['ann', 'bob'],
    });
  });

  it('equal copies keep their senders if the transport keeps none, and so does a call with a default or a pattern', () => {
    expect(arrowsOfClass('Copier').sort()).toEqual(
      [1, 2].flatMap((id) => ['later', 'now', 'reset'].map((name) => `Copier ${id} -> Copier 3: ${name}`)),
    );
  });

  it('a node sends what a helper with state has built for it', () => {
    expect(arrowsOfClass('Stepper')).toEqual(['Stepper 1 -> Stepper 2: beat', 'Stepper 2 -> Stepper 1: beat']);
  });

  it('what the helper of a node builds does not arrive at that node', () => {
    expect(arrowsOfClass('Planner')).toEqual(['Planner 1 -> Planner 2: beat', 'Planner 2 -> Planner 1: beat']);
    expect(arrowsOfClass('Machine')).toEqual(['Machine 1 -> Machine 2: done']);
  });

  it('what a helper constructs during the construction of a node is a part of it', () => {
    expect(arrowsOfClass('Spawned')).toEqual(['Spawned 1 -> Spawned 2: nudge']);
  });

  it('a node sends to itself through its mailbox, but not by keeping an entry there', () => {
    expect(arrowsOfClass('Mailbox')).toEqual(['Mailbox (1st) -> Mailbox (1st): ask', 'Mailbox (1st) -> Mailbox (2nd): ask']);
  });
});

it('the number that a driver passes is not from an entry that has it too, once the loop or the delivery of that is over', async () => {
  const source = `const drains = [
      (due) => { for (const event of due) tickers[1].on(event.from, event.kind); tickers[2].tick(1); },
      (due) => { for (const event of due) void event.at; tickers[2].tick(1); },
      (due) => { const event = due.shift(); tickers[1].on(event.from, event.kind); tickers[2].tick(1); },
      (due) => { for (let at = 0; at < 1; at++) { const event = due[at]; tickers[1].on(event.from, event.kind); } tickers[2].tick(1); },
    ];
    class Ticker {
      constructor(id) { this.id = id; }
      ask() { events.push({ at: 1, from: this.id, kind: 'ask' }); }
      on(from, kind) { this.last = kind; }
      tick(now) { this.now = now; } }
    const [tickers, events] = [[1, 2, 3].map((id) => new Ticker(id)), []];
    for (const drain of drains) { tickers[0].ask(); drain(events.splice(0)); }`;
  const { graph } = await recordSource(source, ['--instances', 'Ticker']);
  expect(arrowsOf(graph)).toEqual(Array(3).fill('Ticker 1 -> Ticker 2: ask'));
});

it('a reply that is under way at the exit is for the instance that has asked', async () => {
  const source = `import http from 'node:http';
    function openDesk(id, peer) {
      const server = http.createServer((_, response) => response.end('', () => process.exit(0)));
      if (peer) http.get({ host: '127.0.0.1', port: peer.address().port, path: '/ask' });
      else server.listen(0, '127.0.0.1', () => openDesk(2, server));
    }
    openDesk(1);`;
  const { graph } = await recordSource(source, ['--instances', 'openDesk']);
  expect(arrowsOf(graph).at(-1)).toBe('openDesk 1 ~> openDesk 2: 200 for GET /ask');
});

it('a refused connection starts at the port of the server that has dialed', async () => {
  const source = `import net from 'node:net';
    const listen = (serve) => new Promise((done) => { const server = net.createServer(serve).listen(0, '127.0.0.1', () => done(server)); });
    const gone = await listen();
    const [closed, ports] = [gone.address().port, []];
    let left = 3;
    const serve = (at) => (socket) => socket.once('data', () => {
      net.connect(closed, '127.0.0.1').on('error', () => left-- ? call((at + 1) % 3) : process.exit(0));
    });
    const call = (at) => net.connect(ports[at], '127.0.0.1').write('{"type":"go"}');
    for (const at of [0, 1, 2]) ports.push((await listen(serve(at))).address().port);
    gone.close(() => call(0));`;
  const { messages, nodes } = (await recordSource(source, [])).graph;
  const dialers = [...messages.from].filter((_, at) => messages.receive[at] < 0);
  expect(dialers.map((from) => nodes[from].name)).toEqual(Array(4).fill(expect.stringMatching(/ :\d+$/)));
});
