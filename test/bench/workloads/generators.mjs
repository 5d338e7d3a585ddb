// `iterator`: a loop over ten million values. `effect`: 300,000 yields that never suspend their fiber.
import { createRequire } from 'node:module';

function* upTo(count) {
  for (let value = 0; value < count; value++) yield value;
}

let sum = 0;
if (process.argv[2] === 'iterator') for (const value of upTo(1e7)) sum += value;
else {
  const Effect = createRequire(new URL('../../packages/libraries/', import.meta.url))('effect3/Effect');
  await Effect.runPromise(
    Effect.gen(function* () {
      for (let value = 0; value < 300_000; value++) sum += yield* Effect.sync(() => value);
    }),
  );
}
if (sum === 0) throw new Error('The loop has not run');
