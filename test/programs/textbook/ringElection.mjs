// The election of Chang and Roberts. Node 0 calls it by itself, which is an event.

import { id, join, send, tick } from './network.mjs';

const next = (id + 1) % 3;
let role = 'idle';

function call() {
  if (id !== 0) return;
  role = 'participant';
  tick();
  send(next, { type: 'election', best: id });
}

join(call, ({ type, best }) => {
  if (type === 'elected') {
    if (best !== id) {
      role = 'follower';
      send(next, { type, best });
    }
    process.send('done');
  } else if (best === id) {
    role = 'leader';
    send(next, { type: 'elected', best });
  } else {
    role = 'participant';
    send(next, { type, best: Math.max(best, id) });
  }
});
