// Accounts in SQLite, with delayed answers, as if the database were on another machine.

import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { createDelays } from '../faults.ts';
import { type Run, record } from '../history.ts';

export type Database = ReturnType<typeof openDatabase>;

/** The `id` of an update serves only the history. */
export function openDatabase(run: Run) {
  const sqlite = new DatabaseSync(':memory:');
  sqlite.exec('CREATE TABLE accounts (account INTEGER PRIMARY KEY, balance INTEGER NOT NULL)');
  const balanceOf = (account: number) =>
    Number(sqlite.prepare('SELECT balance FROM accounts WHERE account = ?').get(account)?.balance ?? 0);
  const nextDelayMs = createDelays(run, 0);
  return {
    read(id: number, account: number): Promise<number> {
      record(run, 'start', id, account);
      return sleep(nextDelayMs(), balanceOf(account));
    },
    /** Returns the balance that it has replaced. */
    write(id: number, account: number, balance: number): Promise<number> {
      const replaced = balanceOf(account);
      sqlite.prepare('REPLACE INTO accounts VALUES (?, ?)').run(account, balance);
      record(run, 'finish', id, account);
      return sleep(nextDelayMs(), replaced);
    },
    total: () => Number(sqlite.prepare('SELECT total(balance) AS total FROM accounts').get()!.total),
    close: () => sqlite.close(),
  };
}
