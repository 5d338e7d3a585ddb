import { setTimeout as sleep } from 'node:timers/promises';
import { createLock } from '../../../../programs/generators/scheduler.mjs';
import { seats, utensilsOf, waitsForBell } from './scenario.mjs';

const utensils = seats.map(() => {
  const { acquire, release } = createLock();
  return { acquire: () => new Promise(acquire()), release };
});
async function diner(seat) {
  const [left, right] = utensilsOf(seat, utensils);
  if (waitsForBell(seat)) await new Promise(() => {}); // hang
  await left.acquire();
  await sleep(5);
  await right.acquire(); // deadlock
  right.release();
  left.release();
}
await Promise.all(seats.map(diner));
