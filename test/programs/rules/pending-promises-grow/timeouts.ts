// The promises of cleared timeouts never settle, but nothing refers to them.
import { setTimeout as sleep } from 'node:timers/promises';

for (let job = 0; job < 250; job++) {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((resolve) => {
    timer = setTimeout(resolve, 60_000);
  });
  await Promise.race([sleep(1), timeout.then(() => 'late')]);
  clearTimeout(timer);
}
