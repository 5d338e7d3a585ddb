// `--instances`: the senders of calls from a driver's callback, a node's helper and a loop with a pattern.

import { beforeAll, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportDiagram } from '../../../src/interchange/exportDiagram.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { arrowsOf, recordSource } from '../support/instanceArrows.ts';

const clusters = {
  Joiner: `class Joiner { known = [];
      constructor(id) { this.id = id; this.contact = { id }; }
      join(contact, done) { remember(this, contact); setTimeout(() => { this.isJoined = true; done(null, true); }); } }
    const remember = (cell, contact) => { cell.known.push(contact); };
    for (const way of ['plain', 'told', 'named']) {
      const cells = [0, 1, 2].map((id) => new Joiner(id));
      const steps = [[0, 1], [0, 2], [1, 2], [2, 0], [1, 0]];
      const plain = () => { const [a, b] = steps.shift() ?? []; cells[a]?.join(cells[b].contact, () => setTimeout(plain)); };
      const told = () => { const [a, b] = steps.shift() ?? []; cells[a]?.join(cells[b].contact, (_error, _result) => told()); };
      const named = () => { const [a, b] = steps.shift() ?? []; cells[a]?.join(cells[b].contact, named); };
      ({ plain, told, named })[way]();
    }
    const [a, b] = [new Joiner(7), new Joiner(8)];
    a.join({ id: 9 }, (_error) => b.join({ port: 1 }, () => {}));`,
  Syncer: `function protocol(send, add) { const has = []; return (note) => { has.push(note[0]); send([note[0]]); add(note[0], note[1]); }; }
    class Syncer {
      constructor(id) { this.id = id; this.handle = protocol((note) => { this.sent = note; }, (id, item) => { this.item = [id, item]; }); }
      tell(peer) { peer.take(['k', { size: 1 }]); }
      take(note) { this.last = note; this.handle(note); } }
    const [a, b] = [new Syncer(1), new Syncer(2)];
    for (const [from, to] of [[a, b], [b, a], [a, b]]) from.tell(to);`,
  Flooder: `const queues = [];
    let time = 0;
    function send(to, message) { (queues[time + 1] ??= []).push({ to, message }); }
    class Flooder {
      constructor(id) { this.id = id; }
      take(message) { if (!this.last) for (const cell of cells) if (cell !== this) send(cell, message); this.last = message; } }
    const cells = [1, 2, 3].map((id) => new Flooder(id));
    cells[0].take({ type: 'news' });
    for (; time < 3; time++) for (const { to, message } of queues[time] ?? []) to.take(message);`,
  Spreader: `const waiting = [];
    function post(to, news) { if (waiting.push([to, news]) === 1) setImmediate(drain); }
    function drain() { for (const [to, news] of waiting.splice(0)) to.take(news); }
    class Spreader {
      constructor(id) { this.id = id; }
      take(news) { if (!this.last) for (const cell of cells) if (cell !== this) post(cell, news); this.last = news; } }
    const cells = [1, 2, 3, 4].map((id) => new Spreader(id));
    cells[0].take({ type: 'news' });`,
  Starter: `class Starter {
      constructor(id) { this.id = id; }
      start(done) { this.isStarted = true; setTimeout(() => done()); } }
    const [a, b, c] = [1, 2, 3].map((id) => new Starter(id));
    function startB() { b.start(startC); }
    function startC() { c.start(() => {}); }
    a.start(startB);`,
  Store: `class Store {
      constructor(id) { this.id = id; }
      find(key, done) { this.key = key; setTimeout(() => done(key.length)); } }
    const [a, b] = [new Store(1), new Store(2)];
    a.find('size', (size) => b.find(size, () => {}));`,
  Answerer: `class Answerer { known = [];
      constructor(id) { this.id = id; this.contact = { id }; }
      promise() { return new Promise((resolve) => setTimeout(() => resolve(this.contact))); }
      async later() { this.known.push(this.contact); await null; return this.contact; }
      call(done) { this.isAsked = true; done(this.contact); }
      show() { this.isAsked = true; return this.contact; }
      write(command, done) { this.last = command; done(null, command); }
      refuse(command, done) { this.last = command; done({ error: 'busy', command }); }
      finish() { this.isDone = true; release(this); }
      join(contact) { this.last = contact; } }
    let next;
    function release(_holder) { next.join({ type: 'turn' }); }
    const ways = [
      (a, b) => a.promise().then((contact) => b.join(contact)),
      async (a, b) => { const contact = await a.later(); b.join(contact); },
      (a, b) => a.call((contact) => b.join(contact)),
      (a, b) => a.call((_contact) => b.join({ type: 'next' })),
      (a, b) => { b.join(a.show()); b.join(a.contact); },
      (a, b) => { const command = { type: 'set' }; a.write(command, () => b.join(command)); },
      (a, b) => { const command = { type: 'set' }; a.refuse(command, (_error) => b.join(command)); },
      (a, b) => { next = b; a.finish(); },
    ];
    ways.forEach((way, at) => way(new Answerer(2 * at), new Answerer(2 * at + 1)));`,
  Notifier: `class Notifier extends EventEmitter {
      constructor(id, onReady) { super(); Object.assign(this, { id, onReady }); }
      start() { this.emit('ready'); this.onDone?.(); this.onReady?.(); this.hooks?.stopped(); } }
    const [a, b] = [new Notifier(1, () => b.start()), new Notifier(2)];
    function startB() { b.start(); }
    function startNext() { [a, b][this.id].start(); }
    Object.assign(a.on('ready', startB).on('ready', startNext), { onDone: startB, hooks: { stopped: startB } }).start();`,
  Linker: `class Linker extends EventEmitter {
      constructor(id) { super(); this.id = id; }
      tell() { this.emit('out', { type: 'vote' }); this.send({ type: 'beat' }); }
      poll() { return [{ type: 'poll' }]; }
      take(message) { this.last = message; } }
    const [a, b] = [new Linker(1), new Linker(2)];
    a.send = (message) => b.take(structuredClone(message));
    a.on('out', (message) => b.take(message)).tell();
    for (const message of a.poll()) b.take(message);`,
  spawnActor: `function spawnActor(id, run) { const box = []; setTimeout(() => run()); return { id, post(text) { box.push(text); } }; }
    const [, b] = [spawnActor(1, async () => b.post('hello')), spawnActor(2, () => {})];`,
  Ticker: `class Ticker { clock = 0; card = {};
      constructor(id) { this.id = id; }
      tick() { return ++this.clock; }
      send() { return { time: this.tick() }; }
      stamp() { const message = { time: this.tick() }; this.sent = message; return message; }
      show() { this.clock++; return this.card; }
      take(message) { this.last = message; } }
    const [a, b, c] = [1, 2, 3].map((id) => new Ticker(id));
    const sent = a.send();
    b.take(sent);
    c.take(b.stamp());
    a.take(c.show());`,
  hire: `const [bus, boxes] = [new EventEmitter(), {}];
    function hire(id, act) { boxes[id] = []; bus.on(id, () => act(boxes[id].shift())); }
    function post(id, message) { boxes[id].push(message); bus.emit(id); }
    hire('ping', ({ left }) => { if (left > 0) post('pong', { left }); });
    hire('pong', ({ left }) => { setTimeout(() => post('ping', { left: left - 1 })); });
    post('ping', { left: 2 });`,
  Hooked: `class Hooked {
      constructor(id, onDone) { Object.assign(this, { id, onDone }); }
      tell() { this.onSend({ time: 1 }); this.onDone('done', {}); }
      take(message) { this.last = message; } }
    const [a, b] = [1, 2].map((id) => new Hooked(id, (_text, _data) => b.take({ type: 'next' })));
    a.onSend = (message) => setTimeout(() => b.take({ ...message, from: a.id }));
    a.tell();`,
  Saver: `const shelf = new Map();
    function store(id, state) { shelf.set(id, state); }
    async function work(save) { await null; save({ term: 2, log: [].slice(), ...{} }); }
    class Saver {
      constructor(id) { this.id = id; }
      start() { store(this.id, { log: [] }); work((state) => this.save(state)); }
      save(state) { this.last = state; } }
    for (const id of [1, 2]) new Saver(id).start();`,
  Beater: `function broadcast(from) { b.take({ type: 'beat', term: from.term }); }
    function wake(id) { [a, b][id - 1].wake(); }
    function report(_id, _role) { b.stop(); }
    class Beater { term = 7;
      constructor(id) { this.id = id; }
      lead() { broadcast(this); wake(2); report(this.id, 'leader'); }
      take(message) { this.last = message; }
      wake() { this.isAwake = true; }
      stop() { this.isAwake = false; } }
    const [a, b] = [new Beater(1), new Beater(2)];
    a.lead();`,
  Wire: `class Wire {
      constructor(id) { this.id = id; }
      tell(peer) { peer.onmessage({ data: JSON.stringify({ type: 'offer' }) }); }
      onmessage(event) { this.last = JSON.parse(event.data); } }
    new Wire(1).tell(new Wire(2));`,
  Sharer: `const held = new Map();
    function send(to, message) { for (const each of held.values()) to.take(each); held.set(message.type, message); }
    class Sharer {
      constructor(id) { this.id = id; }
      tell(type) { send(c, { type, block }); }
      take(message) { this.last = message; } }
    const [block, a, b, c] = [{ height: 1 }, new Sharer(1), new Sharer(2), new Sharer(3)];
    a.tell('first');
    b.tell('second');`,
  Idler: `class Idler {
      constructor(id) { this.id = id; }
      tell(peer) { peer.hear(this); this.last = [peer.knows(this)]; peer.hear(this); this.text = String(peer); }
      hear(_sender) {}
      knows(_peer) { return false; }
      toString() { return 'idler'; } }
    new Idler(1).tell(new Idler(2));`,
};

const arrows = [];
const arrowsOfClass = (name) => arrows.filter((arrow) => arrow.includes(name));
beforeAll(async () => {
  const all = Object.entries(clusters);
  // The option takes up to 16 names.
  for (const part of [all.slice(0, 16), all.slice(16)]) {
    const source = ["import { EventEmitter } from 'node:events';", ...part.map(([, code]) => `{ ${code} }`)].join('\n');
    arrows.push(...arrowsOf((await recordSource(source, ['--instances', part.map(([name]) => name).join()])).graph));
  }
});

it('a node does not send what the driver passes from a callback that it has given to that node', () => {
  expect(arrowsOfClass('Joiner').filter((arrow) => !arrow.startsWith('?'))).toEqual([]);
});

it('neither an array that the helper of a node builds nor a part of its message arrives at that node', () => {
  expect(arrowsOfClass('Syncer')).toEqual(['1 -> Syncer 2', '2 -> Syncer 1', '1 -> Syncer 2'].map((way) => `Syncer ${way}: k`));
});

it('an envelope that a loop takes apart tells the sender of a shared object', () => {
  const pairs = ['12', '13', '21', '23', '31', '32'];
  expect(arrowsOfClass('Flooder')).toEqual(pairs.map(([from, to]) => `Flooder ${from} -> Flooder ${to}: news`));
});

it('the node that has set the timer of a queue does not send what others have put there', () => {
  const arrows = arrowsOfClass('Spreader');
  expect(arrows.length).toBeGreaterThanOrEqual(10);
  // Each node sends once to each other one.
  const known = arrows.filter((arrow) => !arrow.startsWith('?'));
  expect(known).toEqual([...new Set(known)]);
});

it('a function that the driver passes by its name is a callback too', () => {
  expect(arrowsOfClass('Starter')).toEqual([]);
});

it('a number that a callback of the driver passes on has no known sender', () => {
  expect(arrowsOfClass('Store')).toEqual(['? -> Store 2: find']);
});

it("a node does not send its own field as an answer, the driver's own object, or what a helper builds from nothing", () => {
  expect(arrowsOfClass('Answerer').filter((arrow) => !arrow.startsWith('?'))).toEqual([]);
});

it('a node does not send what its listener or an assigned function starts', () => {
  expect(arrowsOfClass('Notifier')).toEqual([]);
});

it('a named message keeps its sender through a listener, an assigned function and a returned array', () => {
  expect(arrowsOfClass('Linker')).toEqual(['vote', 'beat', 'poll'].map((name) => `Linker 1 -> Linker 2: ${name}`));
});

it('a function that the construction of a node has got sends for it', () => {
  expect(arrowsOfClass('spawnActor')).toEqual(['spawnActor 1 -> spawnActor 2: post']);
});

it('the driver carries a message that a node has built and returned, but not a field of that node', () => {
  expect(arrowsOfClass('Ticker')).toEqual(['Ticker 1 -> Ticker 2: take', 'Ticker 2 -> Ticker 3: take']);
});

it('a message that a behavior posts to a mailbox has its sender, and the call that wakes the receiver is none', () => {
  const round = ['ping -> pong: message', 'pong -> ping: message'];
  expect(arrowsOfClass('pong').concat(arrowsOfClass('? -> ping'))).toEqual([...round, ...round]);
});

it('a hook of a node sends what it gets from the node, also without a name, and nothing else', () => {
  expect(arrowsOfClass('Hooked').filter((arrow) => !arrow.startsWith('?'))).toEqual(['Hooked 1 -> Hooked 2: take']);
});

it('what the helper of a node passes back to it is no message, although a store keeps an equal empty part', () => {
  expect(arrowsOfClass('Saver')).toEqual([]);
});

it('a helper sends for a node only if what it has got is in the message or names the receiver', () => {
  expect(arrowsOfClass('Beater')).toEqual(['Beater 1 -> Beater 2: beat', 'Beater 1 -> Beater 2: wake', '? -> Beater 2: stop']);
});

it('the JSON in the data of an event names its message', () => {
  expect(arrowsOfClass('Wire')).toEqual(['Wire 1 -> Wire 2: offer']);
});

it('a part that two messages share does not make one the message of the node that releases it', () => {
  expect(arrowsOfClass('Sharer')).toEqual(['Sharer 1 -> Sharer 3: first']);
});

it('a call whose result nobody reads is a message, also if it changes nothing', () => {
  expect(arrowsOfClass('Idler')).toEqual(Array(2).fill('Idler 1 -> Idler 2: hear'));
});

it('an arrow without a start has its name in the picture', async () => {
  const { trace } = await recordSource(clusters.Store, ['--instances', 'Store']);
  expect(exportDiagram(loadTrace(trace).trace, 'svg', allTime).match(/>find</g)).toHaveLength(2);
});
