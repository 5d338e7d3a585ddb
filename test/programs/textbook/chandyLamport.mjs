// A snapshot of three accounts that transfer money. Node 0 begins it by itself, which is an event. The others do so at their first marker.

import { id, join, others, send, tick } from './network.mjs';

let phase = 'running';
let balance = 100;
let snapshot = 0;
const openChannels = new Set(others);

function transfer() {
  for (const other of others) {
    balance -= 10;
    send(other, { type: 'transfer', amount: 10 });
  }
  if (id === 0) setTimeout(() => record(true), 1);
}

function record(isInitiator) {
  phase = 'recording';
  if (isInitiator) tick();
  snapshot = balance;
  for (const other of others) send(other, { type: 'marker' });
}

join(transfer, ({ type, from, amount }) => {
  if (type === 'transfer') {
    balance += amount;
    if (phase === 'recording' && openChannels.has(from)) snapshot += amount;
    return;
  }
  if (phase === 'running') record(false);
  openChannels.delete(from);
  if (openChannels.size > 0) return;
  phase = 'recorded';
  console.log(`snapshot ${snapshot}`);
  process.send('done');
});
