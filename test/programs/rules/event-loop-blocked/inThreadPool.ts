// The hash is computed in the thread pool.
import { pbkdf2 } from 'node:crypto';

const heartbeat = setInterval(() => {}, 10);
pbkdf2('secret', 'salt', 300_000, 64, 'sha512', () => clearInterval(heartbeat));
