import { readFile, writeFile } from 'node:fs/promises';

export async function deposit(account, amount) {
  const balance = Number(await readFile(account, 'utf8'));
  await writeFile(account, String(balance + amount));
}
