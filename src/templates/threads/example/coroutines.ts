// N:1 without the event loop: three generators are the tasks, and a loop of three lines is their scheduler.

import { compute } from '../src/models/experiment.ts';

function* coroutine(name: string): Generator<void> {
  for (let step = 1; step <= 3; step++) {
    compute(8);
    console.log(`${name} has done step ${step}`);
    yield;
  }
}

const ready = [coroutine('A'), coroutine('B'), coroutine('C')];
for (let task = ready.shift(); task; task = ready.shift()) {
  if (!task.next().done) ready.push(task);
}
