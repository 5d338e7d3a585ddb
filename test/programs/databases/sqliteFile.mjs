// Books one seat twice in a file, which a child process then reads by another path. Ends with more transactions than are recorded.

import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { setImmediate as pay } from 'node:timers/promises';

const { DatabaseSync } = process.getBuiltinModule('node:sqlite');
const db = new DatabaseSync(process.argv[2] ?? 'seats.db');

async function book(guest) {
  const seat = db.prepare('SELECT guest FROM seats WHERE id = ?').get(7);
  if (seat.guest) return;
  await pay();
  db.prepare('UPDATE seats SET guest = ? WHERE id = ?').run(guest, 7);
}

if (process.argv[2]) await book('eve');
else {
  db.exec('CREATE TABLE seats (id int PRIMARY KEY, guest text); INSERT INTO seats VALUES (7, NULL)');
  await Promise.all([book('ann'), book('bob')]);
  execFileSync(process.execPath, [import.meta.filename, resolve('seats.db')]);
  new DatabaseSync(':memory:').exec('VACUUM');
  const memory = new DatabaseSync(':memory:');
  const statements = ['BEGIN', 'SELECT 1', 'COMMIT'].map((sql) => memory.prepare(sql));
  for (let round = 0; round < 30_000; round++) for (const statement of statements) statement.run();
}
