import * as Effect from 'effect3/Effect';
import { seats, utensilsOf, waitsForBell } from './scenario.mjs';

const utensils = seats.map(() => Effect.unsafeMakeSemaphore(1));
const diner = (seat) =>
  Effect.gen(function* () {
    const [left, right] = utensilsOf(seat, utensils);
    if (waitsForBell(seat)) yield* Effect.async(() => {}); // hang
    yield* left.take(1);
    yield* Effect.sleep(5);
    yield* right.take(1); // deadlock
    yield* right.release(1);
    yield* left.release(1);
  });
const dropped = Effect.gen(function* () {
  yield* Effect.fail('no table');
});
const main = Effect.gen(function* () {
  yield* Effect.ignore(dropped);
  yield* Effect.all(seats.map(diner), { concurrency: 2 });
});
Effect.runPromise(main);
