// A lost wake-up among async functions: the barber sees an empty shop, and dozes off just after a customer has tried to wake him.

import { setTimeout as sleep } from 'node:timers/promises';

const checksAgain = process.argv[2] === 'checked';
const customers: string[] = [];
let wakeBarber: (() => void) | undefined;

async function barber(haircuts: number): Promise<void> {
  for (let done = 0; done < haircuts; done++) {
    if (customers.length === 0) await doze();
    console.log(`the barber shaves ${customers.shift()}`);
  }
}

async function doze(): Promise<void> {
  await sleep(1); // He walks to his chair.
  if (checksAgain && customers.length > 0) return;
  await new Promise<void>((wake) => {
    wakeBarber = wake;
  });
}

async function customer(name: string, afterMs: number): Promise<void> {
  await sleep(afterMs);
  customers.push(name);
  wakeBarber?.();
}

barber(2);
customer('Ann', 50);
customer('Bob', 100);
