// Writes a program with one cluster for each way to write a node and to carry a message. It prints the messages that it has sent.

/** For the transports that keep their messages where no probe follows them. */
const lines = `let kept = '';
  const append = (to, m) => { kept += JSON.stringify([to, m]) + ';'; };
  const release = (text) => { for (const line of text.split(';').slice(0, -1)) { const [to, m] = JSON.parse(line); deliver(to, m); } };
  const flush = () => { const text = kept; kept = ''; release(text); };`;

/** Each defines `send(to, m)`. `deliver(to, m)` calls the node, and the driver calls `drain` and `poll` from time to time. */
const transports = {
  direct: 'const send = deliver;',
  timer: 'const send = (to, m) => { setTimeout(() => deliver(to, m), random(3)); };',
  timerArguments: 'const send = (to, m) => { setTimeout(deliver, 1, to, m); };',
  awaited: 'const send = async (to, m) => { await new Promise((done) => setImmediate(done)); deliver(to, m); };',
  cloned: 'const send = (to, m) => { Promise.resolve().then(() => deliver(to, structuredClone(m))); };',
  emitter: `const bus = new EventEmitter().on('post', (to, m) => { setImmediate(() => deliver(to, m)); });
    const send = (to, m) => { bus.emit('post', to, m); };`,
  queue: `const send = (to, m) => { queue.push({ to, m }); };
    drain = () => { while (queue.length > 0) { const { to, m } = queue.shift(); deliver(to, m); } };`,
  batch: `const send = (to, m) => { queue.push({ to, m }); };
    drain = () => { for (const entry of queue.splice(0)) deliver(entry.to, entry.m); };`,
  shuffled: `const send = (to, m) => { queue.push({ to, m }); };
    drain = () => { while (queue.length > 0) { const [entry] = queue.splice(random(queue.length), 1); deliver(entry.to, { ...entry.m }); } };`,
  pump: `const pump = () => { while (queue.length > 0) { const entry = queue.shift(); deliver(entry[0], JSON.parse(entry[1])); } };
    const send = (to, m) => { if (queue.push([to, JSON.stringify(m)]) === 1) setImmediate(pump); };`,
  reentrant: `let busy = false;
    const next = () => queue.shift();
    const send = (to, m) => { queue.push({ to, m }); if (busy) return; busy = true;
      for (let entry = next(); entry; entry = next()) deliver(entry.to, entry.m); busy = false; };`,
  simulator: `const send = (to, m) => { queue.push({ at: random(9), run: () => deliver(to, m) }); };
    drain = () => { while (queue.length > 0) { queue.sort((a, b) => a.at - b.at); queue.pop().run(); } };`,
  inbox: 'const send = (to, m) => { nodes[to].inbox.push(m); };',
  indexed: `const send = (to, m) => { if (queue.push({ to, m }) === 1) setImmediate(pump); };
    function pump() { for (let at = 0; at < queue.length; at++) deliver(queue[at].to, queue[at].m); queue.length = 0; }`,
  lossy: `let count = 0;
    const send = (to, m) => { const text = JSON.stringify(m); count++;
      for (let left = copies(); left > 0; left--) setTimeout(() => deliver(to, JSON.parse(text)), random(3)); };`,
  closures: `const flush = () => { for (const run of queue.splice(0)) run(); };
    const send = (to, m) => { if (queue.push(() => deliver(to, { ...m })) === 1) setImmediate(flush); };`,
  keptClosures: `const flush = () => { for (const run of queue.splice(0)) run(deliver); };
    const send = (to, m) => { if (queue.push((hand) => hand(to, { ...m })) === 1) setImmediate(flush); };`,
  keptBound: `const flush = () => { for (const run of queue.splice(0)) run(); };
    const send = (to, m) => { if (queue.push(nodes[to].receive.bind(nodes[to], { ...m })) === 1) setImmediate(flush); };`,
  keptBySize: `${lines} const send = (to, m) => { append(to, m); if (kept.length > 90) flush(); }; drain = flush;`,
  keptByTimer: `${lines} const send = (to, m) => { if (kept === '') setImmediate(flush); append(to, m); };`,
  keptLossy: `${lines} const send = (to, m) => { for (let left = copies(); left > 0; left--) append(to, m); setTimeout(flush, random(3)); };`,
  keptBroadcast: `${lines} const send = (to, m) => { append(to, m); if (m.hops === 0) append(another(), m); setImmediate(flush); };`,
  keptBytes: `${lines} drain = () => { release(Buffer.concat(queue.splice(0)).toString()); };
    const send = (to, m) => { if (queue.push(Buffer.from(JSON.stringify([to, m]) + ';')) > 2) drain(); };`,
};

const handle = (self) => `${self}.got++;
  for (let count = 1 + random(2); count > 0 && m.hops > 0; count--) {
    const to = (${self}.id + 1 + random(3)) % 4;
    if (nodes[to].load() < 0) continue;
    const next = forwards && budget-- > 0 ? m : { type: 'gossip', n: ++serial, hops: m.hops - 1 };
    sent[sent.length] = [name, ${self}.id, to, next.n, ${self}.got];
    send(to, next);
  }`;
const poll = (self) => `while (${self}.inbox.length > 0) ${self}.receive(${self}.inbox.shift());`;

/** Each defines `create(id)`. */
const styles = {
  Derived: (name) => `class Base extends Peer { receive(m) { ${handle('this')} } }
    class ${name} extends Base { inbox = []; got = 0;
      constructor(id) { super(); this.id = id; }
      load() { return this.inbox.slice().length; }
      poll() { ${poll('this')} } }
    const create = (id) => new ${name}(id);`,
  Prototype: (name) => `function ${name}(id) { Object.assign(this, { id, inbox: [], got: 0 }); }
    Object.setPrototypeOf(${name}.prototype, Peer.prototype);
    ${name}.prototype.receive = function (m) { ${handle('this')} };
    ${name}.prototype.load = function () { return this.got; };
    ${name}.prototype.poll = function () { ${poll('this')} };
    const create = (id) => new ${name}(id);`,
  Closure: (name) => `function peer(name_, id) {
      const self = { id, inbox: [], got: 0, receive: (m) => { ${handle('self')} }, load: () => self.got, poll() { ${poll('self')} } };
      return self; }
    const create = (id) => peer(['${name} 0', '${name} 1', '${name} 2', '${name} 3'][id], id);`,
};

/** Run it with `--instances Peer,peer --message-fields n`. Each line of its output has cluster, sender, receiver, n, and the sender's receives. */
export function generateClusters(seed, share = 1) {
  const clusters = Object.entries(transports)
    .flatMap(([transport, code]) =>
      Object.entries(styles).flatMap(([style, write]) =>
        [false, true].map((forwards) => {
          const name = `${transport}${style}${forwards ? 'Forwards' : ''}`;
          return `{ const [name, forwards, queue] = ['${name}', ${forwards}, []];
  let [budget, drain] = [8, () => {}];
  const deliver = (to, m) => { nodes[to].receive(m); };
  ${code}
  ${write(name)}
  const nodes = [0, 1, 2, 3].map((id) => create(id));
  for (const node of nodes.slice(0, 2)) node.receive({ hops: 3, n: ++serial });
  drivers.push(() => { drain(); for (const node of nodes) node.poll(); }); }`;
        }),
      ),
    )
    .filter((_, at) => at % share === 0);
  return `import { EventEmitter } from 'node:events';
let [state, serial, sent] = [${Math.abs(seed) % 2147483646} + 1, 0, []];
const random = (below) => (state = (state * 48271) % 2147483647) % below;
// These correct the latest entry of \`sent\`. They have no probes, so they are no part of a transport.
const copies = new Function('sent', 'random', 'const [last, count] = [sent.pop(), random(3)]; sent.push(...Array(count).fill(last)); return count;')
  .bind(null, sent, random);
const another = new Function('sent', \`const last = sent.at(-1), to = [0, 1, 2].find((id) => id !== last[1] && id !== last[2]);
  sent.push(last.with(2, to)); return to;\`).bind(null, sent);
const drivers = [];
class Peer extends EventEmitter {}
${clusters.join('\n')}
for (let round = 0; round < 15; round++) { for (const drive of drivers) drive(); await null; }
process.once('beforeExit', () => process.stdout.write(sent.map((entry) => JSON.stringify(entry)).join('\\n')));`;
}
