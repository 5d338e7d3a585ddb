// The job of a limiter is passed by its name, and is also called directly.
import { createLimit } from '../../locks/locks.ts';

const turno = createLimit(2);
let folders = 0;

async function recorrer(): Promise<void> {
  if (++folders < 9) await Promise.all([1, 2].map(() => turno(recorrer))); // finds: deadlock: Deadlock: recorrer waits at turno(), but all 2 slots…
}

await recorrer();
