// Carries out the script of one actor of a plan (see plan.ts), and logs each step with its vector clock and readings of the monotonic clock.
// Usage: node actor.cjs FOLDER, where the folder has plan.json. The log of an actor is written at once, so it survives every kind of end.

const { fork } = require('node:child_process');
const { once } = require('node:events');
const { existsSync, openSync, readFileSync, writeSync } = require('node:fs');
const { connect, createServer } = require('node:net');
const { join } = require('node:path');
const { MessageChannel, parentPort, threadId, Worker } = require('node:worker_threads');

const now = () => String(process.hrtime.bigint());
const startedNs = now();
const folder = process.argv[2];
const { actors, links } = JSON.parse(readFileSync(join(folder, 'plan.json'), 'utf8'));
const given = JSON.parse(process.argv[3] ?? '{"self":0,"clock":[],"fromNs":"0","ports":{}}');
const { self, ports } = given;
const own = actors[self];
const logOf = (actor) => join(folder, `${actor}.log`);
const log = openSync(logOf(self), 'a');
const write = (line) => writeSync(log, `${JSON.stringify(line)}\n`);

let clock = actors.map(() => 0);
let lastNs = given.fromNs;
/** By link: `{ send, close, isOpen }`. */
const ends = [];
const children = [];
const portsToGive = [];
const received = new Set();
let wake = () => {};
// Also keeps the actor running.
const deadline = setTimeout(() => process.exit(99), 100_000);

function tick(causes) {
  clock = clock.map((count, actor) => Math.max(count, ...causes.map((cause) => cause.clock[actor] ?? 0)) + (actor === self ? 1 : 0));
}

/** A step that the actor takes. It has no end in the log if the actor was ended in it. */
function act(kind, facts, call) {
  tick([]);
  const fromNs = now();
  write({ kind, clock, fromNs, ...facts });
  const result = call({ clock, fromNs, ...facts });
  lastNs = now();
  write({ toNs: lastNs });
  return result;
}

/** A step that has just happened to the actor: after its previous step, and after the start of each cause. */
function notice(kind, toNs, causes, facts = {}) {
  tick(causes);
  const fromNs = causes.reduce((latest, cause) => (BigInt(cause.fromNs) > BigInt(latest) ? cause.fromNs : latest), lastNs);
  write({ kind, clock, fromNs, toNs, ...facts });
  lastNs = toNs;
  wake();
}

function stepsOf(actor) {
  const lines = existsSync(logOf(actor)) ? readFileSync(logOf(actor), 'utf8').split('\n').slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line)).filter(({ kind }) => kind !== undefined);
}

async function until(isTrue) {
  while (!isTrue())
    await new Promise((resolve) => {
      wake = resolve;
    });
}

/** `messages`: those of one read. */
function receive(messages, toNs = now()) {
  notice('receive', toNs, messages, { messages: messages.map(({ message }) => message) });
  for (const { message, gives, port } of messages) {
    received.add(message);
    if (port !== undefined) usePort(gives, port);
  }
}

/** Returns the function to call when the link is closed. */
function use(link, send, close, isOpen = () => true) {
  ends[link] = { send, close, isOpen };
  return () => {
    ends[link].isOpen = () => false;
    ends[link].hasEnded = true;
    wake();
  };
}

/** For a `MessagePort` or a `Worker`. */
function usePort(link, port) {
  const onClosed = use(
    link,
    (message) => port.postMessage(message, message.port ? [message.port] : []),
    () => port.close?.(),
  );
  port.on('message', (message) => receive([message])).on(port instanceof Worker ? 'exit' : 'close', onClosed);
}

/** Node.js emits the messages of one read in consecutive ticks, which precede the next microtask. */
function useIpc(link, peer) {
  const batch = [];
  const onClosed = use(
    link,
    (message) => peer.send(message, () => {}),
    () => peer.connected && peer.disconnect(),
    () => peer.connected,
  );
  peer.on('disconnect', onClosed).on('message', (message) => {
    const toNs = now();
    if (batch.push(message) === 1) queueMicrotask(() => receive(batch.splice(0), toNs));
  });
}

function useSocket(link, socket) {
  const onClosed = use(
    link,
    (message) => socket.write(`${JSON.stringify(message)}\n`),
    () => socket.destroy(),
    () => socket.writable,
  );
  socket.setNoDelay().on('close', onClosed);
  socket.on('error', () => {}).on('data', (data) => receive(JSON.parse(`[${String(data).trim().replaceAll('\n', ',')}]`)));
}

function send({ link, message, gives }) {
  const port = portsToGive[gives]?.shift();
  if (ends[link].isOpen()) act('send', { message }, (stamp) => ends[link].send({ ...stamp, gives, port }));
}

/** Accepts one client, and greets it. */
async function listen(link) {
  const server = createServer((socket) => {
    notice('accept', now(), [stepsOf(links[link].ends[1]).find(({ kind }) => kind === 'connect')]);
    server.close();
    useSocket(link, socket);
    send({ link, message: -link });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ports[link] = server.address().port;
}

function spawn(actor) {
  const isWorker = actors[actor].kind === 'worker';
  const child = act('spawn', {}, (stamp) => {
    const argv = [folder, JSON.stringify({ ...stamp, self: actor, ports })];
    return isWorker ? new Worker(__filename, { argv }) : fork(__filename, argv, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  });
  children[actor] = { child, hasExited: false };
  (isWorker ? usePort : useIpc)(actors[actor].link, child);
  child.on('error', () => {});
  const onExit = () => {
    children[actor].hasExited = true;
    notice('join', now(), stepsOf(actor).slice(-1), { actor });
  };
  if (isWorker) beforeExitOf(child, onExit);
  else child.on('exit', onExit);
}

/** Between learning of a worker's exit and emitting `exit`, Node.js delivers its remaining messages. */
function beforeExitOf(worker, listener) {
  const method = Object.getOwnPropertySymbols(Object.getPrototypeOf(worker)).find(({ description }) => description === 'kOnExit');
  const original = worker[method];
  worker[method] = (...args) => {
    listener();
    original.apply(worker, args);
  };
}

const steps = {
  send,
  await: ({ link, message }) => until(() => received.has(message) || ends[link]?.hasEnded),
  spawn: ({ actor }) => spawn(actor),
  kill: ({ actor }) => void (children[actor].child.terminate?.() ?? children[actor].child.kill(actors[actor].ending)),
  join: ({ actor }) => until(() => children[actor].hasExited),
  abandon: ({ actor }) => children[actor].child.unref(),
  connect({ link }) {
    useSocket(
      link,
      act('connect', {}, () => connect(ports[link], '127.0.0.1')),
    );
    return until(() => received.has(-link));
  },
  channel({ link }) {
    const { port1, port2 } = new MessageChannel();
    portsToGive[link] = [port1, port2];
    if (links[link].ends[1] === self) usePort(link, port2);
  },
  spin({ ms }) {
    for (const end = performance.now() + ms; performance.now() < end;);
  },
  timer: ({ ms }) => new Promise((resolve) => setTimeout(() => resolve(notice('timer', now(), [])), ms)),
};

const endings = {
  return() {
    clearTimeout(deadline);
    for (const end of ends) end?.close();
  },
  exit: () => process.exit(3),
  throw: () =>
    process.nextTick(() => {
      throw new Error('planned');
    }),
};

async function run() {
  for (const [link, { kind, ends: both }] of links.entries()) if (kind === 'tcp' && both[0] === self) await listen(link);
  for (const step of own.script) {
    const waiting = steps[step.do](step);
    // An `await` reads the tracer's clock, which would hide a stale reading.
    if (waiting instanceof Promise) await waiting;
  }
  write({ isDone: true });
  endings[own.ending]?.();
}

notice('start', startedNs, [given], { pid: process.pid, threadId });
if (self > 0) (own.kind === 'worker' ? usePort : useIpc)(own.link, parentPort ?? process);
void run();
