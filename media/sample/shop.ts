// Three customers buy the last two tickets.
import { setTimeout as sleep } from 'node:timers/promises';

let tickets = 2;

async function charge(customer: string) {
  await sleep(40 * customer.length);
}

async function reserve(customer: string) {
  if (tickets === 0) return false;
  await charge(customer);
  tickets--;
  return true;
}

async function order(customer: string, place: number) {
  await sleep(30 * place);
  console.log(await reserve(customer), String(tickets));
}

await Promise.all(['Ada', 'Grace', 'Edsger'].map(order));
