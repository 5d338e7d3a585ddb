// Jobs of a limiter wait for another job of it, without any async function. With a second limiter, the same code ends.
const { setTimeout: sleep } = require('node:timers/promises');

function createLimit(slots) {
  const queue = [];
  const next = () => {
    if (slots === 0 || queue.length === 0) return;
    slots--;
    queue.shift()();
  };
  const release = () => {
    slots++;
    next();
  };
  return (job) =>
    new Promise((resolve) => {
      queue.push(() => job().then(resolve).then(release));
      next();
    });
}

const [limit, outerLimit, innerLimit] = [createLimit(2), createLimit(2), createLimit(2)];

function price(item) {
  return limit(() => sleep(1, item)).then(String); // finds: deadlock: Deadlock: a callback waits at limit(), but all 2 slots…
}

function weight(item) {
  return innerLimit(() => sleep(1, item)).then(String);
}

for (const item of [1, 2]) {
  // The callbacks that the deadlock blocks have no findings of their own.
  limit(() => sleep(1, item).then(price).then(Number))
    .then(String)
    .then(Number);
  outerLimit(() => sleep(1, item).then(weight));
}
