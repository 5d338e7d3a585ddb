// Two functions wait for each other through promises that only pass on their results. A promise with a second resolver closes no cycle.
const turns = {};

function forward(work) {
  return new Promise((resolve, reject) => {
    work().then(resolve, reject);
  });
}

function forwardOrCancel(work) {
  return new Promise((resolve) => {
    turns.cancel = resolve;
    work().then(resolve);
  });
}

async function left() {
  await null;
  await turns.right; // finds: deadlock: Deadlock: left waits at forwarded.mjs:19 for right, which waits at forwarded.mjs:24 for left.
}

async function right() {
  await null;
  await turns.left;
}

async function poll() {
  await null;
  await turns.poll; // finds: never-settled: poll never settled: it was still waiting for the promise created at forwarded.mjs:11.
}

turns.left = forward(left);
turns.right = forward(right);
turns.poll = forwardOrCancel(poll);
