// Listeners that lose messages or the only event, and some that are meant to come late.
import { spawn } from 'node:child_process';
import { EventEmitter, on, once } from 'node:events';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';

function connect() {
  const socket = new EventEmitter();
  for (const ms of [1, 2, 200]) setTimeout(() => socket.emit('message', ms), ms);
  return socket;
}

async function greet(socket) {
  await sleep(20); // finds: late-listener: Because of this await, the listener at … began too late, and missed 2 "message" events.
  socket.on('message', () => {});
}

async function follow() {
  const socket = connect();
  await sleep(20); // finds: late-listener: Because of this await, the loop at … began too late, and missed 2 "message" events.
  for await (const _ of on(socket, 'message')) break;
}

async function takeNext() {
  const socket = connect();
  await sleep(20);
  await once(socket, 'message');
}

async function readAll() {
  const stream = Readable.from(['a']).resume();
  await sleep(20);
  await finished(stream);
}

function greetLater(socket) {
  setTimeout(() => socket.on('message', () => {}), 20); // finds: late-listener: Nothing listened before the listener at …, so it missed 2 "message" events.
}

function listenInTime(socket) {
  process.nextTick(() => socket.on('message', () => {}));
}

greetLater(connect());
listenInTime(connect());
await Promise.all([greet(connect()), follow(), takeNext(), readAll()]);
const child = spawn(process.execPath, ['--version'], { stdio: 'ignore' });
child.on('close', () => {
  child.on('exit', () => {}); // finds: late-listener: Nothing listened before the listener at …, so it missed the event "exit".
});
