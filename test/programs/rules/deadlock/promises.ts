// Two functions that wait for each other.
const turns: { left?: Promise<void>; right?: Promise<void> } = {};

async function left(): Promise<void> {
  await null;
  await turns.right; // finds: deadlock: Deadlock: left waits at promises.ts:6 for right, which waits at promises.ts:11 for left.
}

async function right(): Promise<void> {
  await null;
  await turns.left;
}

turns.left = left();
turns.right = right();
