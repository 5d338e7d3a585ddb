// Uses node:sqlite, or the library at the path in LIBRARY, and ends with an uncaught error. No value with `planted` may be in its trace.
// A comment has the commands of its line: the name, the count or the error, and `+` if a transaction is open afterwards.

import { createRequire } from 'node:module';
import { inspect } from 'node:util';

console.log(process.moduleLoadList.includes('NativeModule sqlite'));
const { LIBRARY } = process.env;
const Database = LIBRARY ? createRequire(import.meta.url)(LIBRARY) : (await import('node:sqlite')).DatabaseSync;
const db = new Database(':memory:');

/** A trace has the output of its program. */
const print = (value) => console.log(inspect(value).replaceAll('planted', 'a'));

function printError(action) {
  try {
    action();
  } catch (error) {
    print(error);
  }
}

async function book(guest) {
  db.exec('PRAGMA foreign_keys = ON'); // PRAGMA
  db.exec("CREATE TABLE seats (id int PRIMARY KEY, guest text DEFAULT 'planted default')"); // CREATE seats -1
  db.exec('BEGIN'); // BEGIN -1 +
  const insert = db.prepare('INSERT INTO seats (guest, id) VALUES (?, ?)');
  insert.run(guest, 1); // INSERT seats 1 +
  await null;
  printError(() => insert.run(guest, 1)); // INSERT seats SQLITE_CONSTRAINT +
  db.exec('COMMIT'); // COMMIT -1
  const select = db.prepare('SELECT guest FROM seats WHERE guest = :guest');
  print(select.get({ guest })); // SELECT seats 1
  for (const row of select.iterate({ guest })) print(row); // SELECT seats -1
  select[LIBRARY ? 'raw' : 'setReturnArrays'](true);
  print(select.all({ guest })); // SELECT seats 1
  db.prepare("UPDATE seats SET guest = 'planted guest' WHERE id = 2 -- planted").run(); // UPDATE seats 0
  db.prepare("SELECT 'planted column'").get(); // SELECT 1
  const loud = Object.defineProperty({}, 'guest', { enumerable: true, get: () => console.log('getter') ?? 'planted' });
  select.get(loud); // SELECT seats 0
  printError(() => db.exec('DELETE FROM seats WHERE guest = planted' + 1)); // DELETE seats SQLITE_ERROR
  printError(() => db.prepare('planted' + 1));
  db.close();
  printError(() => select.get({ guest }));
  printError(() => db.exec('COMMIT'));
}

const firstGuest = 'planted guest';
await book(firstGuest);
setImmediate(() => {
  new Database(':memory:').exec('COMMIT'); // COMMIT SQLITE_ERROR
});
