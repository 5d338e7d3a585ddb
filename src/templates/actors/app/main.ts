// Starts your actors under a supervisor, and sends them messages. Run it with `npm run dev`.

import type { ActorError } from '../src/errors.ts';
import { createSystem, type SystemEvent } from '../src/system.ts';
import * as actors from './actors.ts';

const system = createSystem({
  workers: { count: 1, actors: import.meta.resolve('./actors.ts') },
  report,
});

try {
  const { counter } = await system.supervise('supervisor', {
    strategy: 'one_for_one',
    restart: { times: 3, withinMs: 5000 },
    children: { counter: { actor: actors.counter, on: 'worker' } },
  });
  for (const by of [2, -1, 3]) {
    await counter.tell({ kind: 'add', by });
    // A request fails if its actor crashes on it, or is too slow. Decide here what that means.
    const total = await counter
      .ask({ kind: 'total' }, { timeoutMs: 30_000 })
      .catch(({ code }: ActorError) => `unknown (${code})`);
    console.log(`Total: ${total}`);
  }
} finally {
  await system.stop();
}

function report(event: SystemEvent): void {
  if (event.kind === 'deadLetter')
    console.log(`A message to ${event.to} was not handled: ${event.reason}`);
  else if (event.kind === 'crashed') console.log(`${event.name} crashed: ${event.error.message}`);
  else console.log(`${event.name} ${event.kind}`);
}
