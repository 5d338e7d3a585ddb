// N dining philosophers, who deadlock if each takes the fork on the left.

const { access } = require('node:fs/promises');

const seats = Number(process.env.N);
const forks = Array.from({ length: seats }, () => ({ isTaken: false, wake: undefined }));

async function take(fork) {
  if (fork.isTaken)
    await new Promise((resolve) => {
      fork.wake = resolve;
    });
  fork.isTaken = true;
}

function putDown(fork) {
  const { wake } = fork;
  fork.wake = undefined;
  fork.isTaken = wake !== undefined;
  wake?.();
}

async function dine(seat) {
  const left = forks[seat];
  const right = forks[(seat + 1) % seats];
  await access('.');
  await take(left);
  await access('.');
  await take(right);
  console.log(`seat ${seat}`);
  putDown(right);
  putDown(left);
}

for (let seat = 0; seat < seats; seat++) dine(seat);
