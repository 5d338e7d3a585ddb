// Each customer is requested only after the one before has arrived.
import { setTimeout as sleep } from 'node:timers/promises';

const fetchCustomer = (id: number) => sleep(40, { id });

async function loadCustomers(ids: number[]) {
  const customers = [];
  for (const id of ids) {
    customers.push(await fetchCustomer(id)); // finds: sequential-awaits: loadCustomers awaits 6 calls of fetchCustomer one after another…
  }
  return customers;
}

await loadCustomers([1, 2, 3, 4, 5, 6]);
