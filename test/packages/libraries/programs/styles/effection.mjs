import { action, all, run, sleep, withResolvers } from 'effection';
import { createLock } from '../../../../programs/generators/scheduler.mjs';
import { seats, utensilsOf, waitsForBell } from './scenario.mjs';

const utensils = seats.map(() => {
  const { acquire, release } = createLock();
  const request = (resolve) => {
    acquire()(resolve);
    return () => {};
  };
  return { acquire: () => action(request), release };
});
function* diner(seat) {
  const [left, right] = utensilsOf(seat, utensils);
  if (waitsForBell(seat)) yield* withResolvers().operation; // hang
  yield* left.acquire();
  yield* sleep(5);
  yield* right.acquire(); // deadlock
  right.release();
  left.release();
}
await run(function* main() {
  yield* all(seats.map(diner));
});
