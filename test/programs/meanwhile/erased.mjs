// `flush` clears what `push` has added during its wait. Both also update a counter, which loses nothing.
import { setTimeout as sleep } from 'node:timers/promises';

const state = { unsent: 'a', calls: 0, bytes: 0 };

async function flush() {
  console.log(state.unsent, state.calls, state.bytes);
  await sleep(200);
  state.unsent = '';
  state.calls++;
  state.bytes += 2;
}
async function push() {
  await sleep(20);
  state.unsent += 'b';
  state.calls++;
  state.bytes += 1;
}
await Promise.all([flush(), push()]);
process.exitCode = 1;
