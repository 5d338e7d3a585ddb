import { createLock, pause, start } from '../../../../programs/generators/scheduler.mjs';
import { seats, utensilsOf, waitsForBell } from './scenario.mjs';

const utensils = seats.map(createLock);
function* diner(seat) {
  const [left, right] = utensilsOf(seat, utensils);
  if (waitsForBell(seat)) yield () => {}; // hang
  yield left.acquire();
  yield pause(5);
  yield right.acquire(); // deadlock
  right.release();
  left.release();
}
seats.map(diner).forEach(start);
