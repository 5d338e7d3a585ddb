// Compacts the steps of level watch at each of the deepest positions of the stack. Prints how many calls each attempt then writes.
import { RecentSteps } from '../../src/tracer/features/watch/recentSteps.ts';
import { enter, exit } from '../../src/tracer/features/watch/stepKinds.ts';

const calls = 2000;
const recorder = { clock: { time: 0 }, lastTask: calls + 1 };

/** The first call has ended, so the steps of all others move. */
function prepare() {
  const attempt = { written: 0 };
  attempt.steps = new RecentSteps(recorder, { skipTo() {}, write: () => attempt.written++ });
  attempt.steps.add(enter, 1);
  attempt.steps.add(exit, 1);
  for (let call = 0; call < calls; call++) attempt.steps.add(enter, call + 2);
  return attempt;
}

const attempts = [];
let waiting = [];
function descend() {
  try {
    descend();
  } catch {}
  waiting.pop()?.steps.makeRoom();
}

// A function can't be compiled on a full stack.
prepare().steps.makeRoom();
for (let padding = 0; padding < 12; padding++) {
  waiting = Array.from({ length: 50 }, prepare);
  attempts.push(...waiting);
  descend(...Array(padding));
}
for (const { steps } of attempts) steps.write(Infinity);
console.log([...new Set(attempts.map(({ written }) => written))].join());
