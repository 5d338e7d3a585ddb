// Mutual exclusion. To want the lock and to leave it are events of their own. To enter it belongs to the last reply.

import { id, join, others, send, tick } from './network.mjs';

let state = 'released';
let requestTime = 0;
let replies = 0;
const deferred = [];

function request() {
  state = 'wanted';
  requestTime = tick();
  for (const other of others) send(other, { type: 'request', time: requestTime });
}

function leave() {
  state = 'released';
  tick();
  for (const other of deferred) send(other, { type: 'reply' });
  process.send('done');
}

join(request, ({ type, from, time }) => {
  if (type === 'request') {
    const isFirst = requestTime < time || (requestTime === time && id < from);
    if (state === 'held' || (state === 'wanted' && isFirst)) deferred.push(from);
    else send(from, { type: 'reply' });
  } else if (++replies === others.length) {
    state = 'held';
    setTimeout(leave, 10);
  }
});
