// Generates drivers that move one object through the arrays of four nodes, and knows who has sent it each time.

import * as fc from 'fast-check';

const nodeClass = `class Peer {
  inbox = [];
  outbox = [];
  log = [];
  constructor(id) { this.id = id; }
  create() { this.last = { type: 'order' }; }
  receive(message) { this.last = message; }
  keep() { this.log.push(this.last); }
  post() { this.outbox.push(this.last); }
  send(peer) { peer.inbox.push(this.last); }
  sendAll(peer) { const all = [this.last]; peer.inbox.push(...all); }
  step() { while (this.inbox.length > 0) this.last = this.inbox.shift(); }
  scan() { for (const message of this.inbox) this.last = message; this.inbox.length = 0; }
  pull() { const work = []; work.push(...this.inbox); this.inbox = []; while (work.length > 0) this.last = work.shift(); }
  examine(peer) { const all = []; all.push(...peer.log); for (const entry of all) this.type = entry.type; }
  relay() { this.last = this.inbox[0]; this.outbox.push(...this.inbox); this.inbox = []; }
  append() { this.log = [...this.log, { type: 'order' }]; }
  edit() { this.append(); return this.log.at(-1); }
  read(peer) { for (const entry of peer.log) this.type = entry.type; }
  gather(peer) { const all = []; for (const entry of peer.log) all.push(entry); this.count = all.length; }
  add(all, entry) { all.push(entry); }
  collect(peer) { const all = []; for (const entry of peer.log) this.add(all, entry); }
  wrap(peer) { const all = []; for (const entry of peer.log) all.push({ entry }); }
  stash(peer) { for (const entry of peer.log) this.last = entry; this.log = [this.last]; }
  echo(message) { this.type = message.type; return message; }
  copy(peer) { this.log.push(...peer.log); }
  bundle(peer) { this.create(); this.keep(); peer.store({ entries: [this.last] }); }
  store({ entries }) { this.log.push(entries[0]); }
  has(message) { return this.last === message; }
}`;

/** Each empties `list`, and runs `use` for each element, which it names `m`. */
const drains = [
  (list, use) => `while (${list}.length > 0) { const m = ${list}.shift(); ${use} }`,
  (list, use) => `for (const m of ${list}) { ${use} } ${list}.length = 0;`,
  (list, use) => `for (const m of ${list}) { ${use} } ${list} = [];`,
  (list, use) => `for (const m of ${list}.splice(0)) { ${use} }`,
  (list, use) => `${list}.forEach((m) => { ${use} }); ${list}.length = 0;`,
  (list, use) => `for (let at = 0; at < ${list}.length; at++) { const m = ${list}[at]; ${use} } ${list}.length = 0;`,
];

/** The arrays of the model hold senders: a node, or null for the driver. Each step is [whether it can happen, its code, its effect]. */
function stepsOf(one, other, third, drain, isOfDriver) {
  const [a, b, c] = [one.name, other.name, third.name];
  const deliver = (senders, ...receivers) => {
    for (const sender of senders.splice(0)) for (const receiver of receivers) receiver.got.push(sender);
  };
  const [hasObject, hasInput, hasOutput] = [one.got, one.inbox, one.outbox].map(({ length }) => length > 0);
  return [
    [isOfDriver, `${a}.receive(order);`, () => deliver([null], one)],
    [isOfDriver, `${a}.inbox.push(order);`, () => one.inbox.push(null)],
    [isOfDriver, `${a}.inbox.push(...orders);`, () => one.inbox.push(null)],
    [hasObject, `${a}.keep();`, () => one.log.push(one.id)],
    [one.log.length > 0, drain(`${a}.log`, `${a}.receive(m);`), () => deliver(one.log, one)],
    [hasObject, `${a}.post();`, () => one.outbox.push(one.id)],
    [hasObject, `${a}.send(${b});`, () => other.inbox.push(one.id)],
    [hasObject, `${a}.sendAll(${b});`, () => other.inbox.push(one.id)],
    [hasObject, `for (const m of ${b}.log) if (!${a}.has(m)) throw m;`, () => {}],
    [hasInput, `${a}.step();`, () => deliver(one.inbox, one)],
    [hasInput, `${a}.pull();`, () => deliver(one.inbox, one)],
    [hasOutput, `${b}.inbox.push(...${a}.outbox); ${a}.outbox = [];`, () => other.inbox.push(...one.outbox.splice(0))],
    [hasInput, `${a}.relay();`, () => one.outbox.push(...one.inbox.map(() => one.id)) && deliver(one.inbox, one)],
    [hasInput, `${a}.scan();`, () => deliver(one.inbox, one)],
    [hasInput, `${a}.inbox.length = 0;`, () => deliver(one.inbox)],
    [hasInput, drain(`${a}.inbox`, `${a}.receive(m);`), () => deliver(one.inbox, one)],
    [hasOutput, drain(`${a}.outbox`, `${b}.receive(m);`), () => deliver(one.outbox, other)],
    [hasOutput, drain(`${a}.outbox`, `${b}.receive(m); ${c}.receive(m);`), () => deliver(one.outbox, other, third)],
    [hasOutput, drain(`${a}.outbox`, `for (const to of [${b}, ${c}]) to.receive(m);`), () => deliver(one.outbox, other, third)],
    [hasOutput, drain(`${a}.outbox`, `${b}.inbox.push(m);`), () => other.inbox.push(...one.outbox.splice(0))],
  ].filter(([canHappen]) => canHappen);
}

const choice = fc.tuple(fc.shuffledSubarray([0, 1, 2, 3], { minLength: 3 }), fc.constantFrom(...drains), fc.nat(9999));

/** `got` has the ids of the senders of a node, in the order of arrival. */
export async function generateDrivers(seed, count) {
  const plans = await fc.sample(fc.array(choice, { minLength: 6, maxLength: 30, size: 'max' }), {
    seed,
    numRuns: count,
    plugins: [fc.unbiased()],
  });
  const drivers = plans.map((plan, index) => {
    const isOfDriver = index % 2 === 0;
    const peers = [...'abcd'].map((name, at) => ({
      name,
      id: 4 * index + at,
      inbox: [],
      outbox: [],
      log: [],
      got: at === 0 ? [null] : [],
    }));
    const lines = [
      `const [a, b, c, d] = [${peers.map(({ id }) => `new Peer(${id})`).join(', ')}];`,
      isOfDriver ? "const order = { type: 'order' }; const orders = [order]; a.receive(order);" : 'a.create();',
    ];
    for (const [[one, other, third], drain, nth] of plan) {
      const steps = stepsOf(peers[one], peers[other], peers[third], drain, isOfDriver);
      if (steps.length === 0) continue;
      const [, code, apply] = steps[nth % steps.length];
      lines.push(code);
      apply();
    }
    return { peers, code: lines.join('\n') };
  });
  return { drivers, source: [nodeClass, ...drivers.map(({ code }) => `(() => {\n${code}\n})();`)].join('\n') };
}
