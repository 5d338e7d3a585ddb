// The same race on three variables. The second one only contains the letters of "err".
import { setTimeout as sleep } from 'node:timers/promises';

let currentUser;
let currentReferrer;
let dueño;

async function visit(name) {
  currentUser = name; // finds: read-await-write: A call set currentUser…
  currentReferrer = name; // finds: read-await-write: A call set currentReferrer…
  dueño = name.trim(); // finds: read-await-write: A call set dueño…
  await sleep(1);
  console.log(currentUser);
  console.log(currentReferrer);
  return dueño;
}

await Promise.all([visit('ada'), visit('bob')]);
