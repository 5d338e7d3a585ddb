// A hang or, with the argument `deadlock`, a deadlock. Also a lost update and an idle loop. The two cooks are healthy.
import { createLock, pause, start } from './scheduler.mjs';

function* diner(left, right) {
  yield left.acquire();
  yield right.acquire();
  right.release();
  left.release();
}
function* forgotten() {
  yield () => {};
}
function* watcher() {
  while (true) yield () => {};
}
let balance = 0;
function* deposit() {
  const before = balance;
  yield pause(1);
  balance = before + 1;
}
const [fork, knife, stove] = [createLock(), createLock(), createLock()];
function* cook() {
  yield stove.acquire();
  yield pause(40);
  stove.release();
}
const stuck = process.argv[2] === 'deadlock' ? [diner(fork, knife), diner(knife, fork)] : [forgotten()];
[...stuck, watcher(), deposit(), deposit(), cook(), cook()].forEach(start);
