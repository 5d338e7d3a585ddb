// A synchronous hash holds up a heartbeat.
import { pbkdf2Sync } from 'node:crypto';

function hashPassword(password: string): Buffer {
  return pbkdf2Sync(password, 'salt', 1_000_000, 64, 'sha512'); // finds: event-loop-blocked: pbkdf2Sync in hashPassword blocked the event loop for …
}

const heartbeat = setInterval(() => {}, 10);
setTimeout(() => {
  hashPassword('secret');
  setTimeout(() => clearInterval(heartbeat), 20);
}, 50);
