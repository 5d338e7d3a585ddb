// The input is ended while a call that will write to it is still waiting.
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const input = new PassThrough().resume();

function send(text) {
  if (input.writableEnded) throw new Error('not ready');
  input.write(text);
}
async function reply() {
  await sleep(200);
  send('reply');
}
async function converse() {
  send('hello');
  void reply();
  await sleep(20);
  input.end();
}
await converse();
