// An account in a file. Two deposits at the same time lose an update, unless the environment turns the lock on.
import { readFile, writeFile } from 'node:fs/promises';

interface Account {
  deposit(amount: number): Promise<void>;
  balance(): Promise<number>;
}

export async function openAccount(file: string): Promise<Account> {
  await writeFile(file, '0');
  const balance = async (): Promise<number> => {
    return Number(await readFile(file, 'utf8')); // read
  };
  const deposit = async (amount: number): Promise<void> => {
    const before = await balance();
    await writeFile(file, String(before + amount)); // write
  };
  let last = Promise.resolve();
  return { balance, deposit: process.env.LOCKED ? (amount) => (last = last.then(() => deposit(amount))) : deposit };
}
