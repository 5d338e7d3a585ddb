// A library's emitter overrides `on`: one only passes the listener on, and the other also replays what it has missed.
import { setTimeout as sleep } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';

const library = `(EventEmitter) => ({
  Typed: class extends EventEmitter {
    on(name, listener) {
      return super.on(name, listener);
    }
    once(name, listener) {
      return super.once(name, listener);
    }
  },
  Replaying: class extends EventEmitter {
    on(name, listener) {
      listener();
      return super.on(name, listener);
    }
  },
})`;
const define = runInThisContext(library, { filename: `${import.meta.dirname}/node_modules/sockets/index.js` });
const { Typed, Replaying } = define(process.getBuiltinModule('node:events'));

function connect(Socket) {
  const socket = new Socket();
  setTimeout(() => socket.emit('message'), 1);
  return socket;
}

async function greet() {
  const socket = connect(Typed);
  await sleep(20); // finds: late-listener: Because of this await, the listener at … began too late, and missed the event "message".
  socket.on('message', () => {});
}

async function greetOnce() {
  const socket = connect(Typed);
  await sleep(20); // finds: late-listener: Because of this await, the listener at … began too late, and missed the event "message".
  socket.once('message', () => {});
}

async function catchUp() {
  const socket = connect(Replaying);
  await sleep(20);
  socket.on('message', () => {});
}

/** Like a server with middleware. With `shared`, the socket was not made for this call. */
function accept(handler, shared) {
  setImmediate(() => {
    const socket = shared ?? new Typed();
    setTimeout(() => {
      handler(socket);
      socket.emit('message');
    }, 40);
  });
}

async function welcome(socket) {
  await sleep(1); // finds: late-listener: Because of this await, the listener at … began too late, and missed the event "message".
  socket.on('message', () => {});
}

async function join(socket) {
  await sleep(1);
  socket.on('message', () => {});
}

await Promise.all([greet(), greetOnce(), catchUp()]);
accept(welcome);
accept(join, new Typed());
