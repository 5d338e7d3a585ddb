// Both deposits read the balance before either of them has written it.
import { setImmediate as pause } from 'node:timers/promises';

const account = { balance: 100 };

async function deposit(amount: number) {
  const { balance } = account;
  await pause();
  account.balance = balance + amount; // finds: read-await-write: An update of account.balance was lost: another call changed it between this call’s read and write.
}

await Promise.all([deposit(10), deposit(20)]);
console.log(account.balance);
