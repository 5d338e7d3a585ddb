// Each race adds a handler to the same promise.
import { setTimeout as sleep } from 'node:timers/promises';

const shutdown = Promise.withResolvers<void>();

for (let job = 0; job < 300; job++) {
  await Promise.race([sleep(1), shutdown.promise]); // finds: pending-promises-grow: Promise.race leaks memory: 300 calls…
}
