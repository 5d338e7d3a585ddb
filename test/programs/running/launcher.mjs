// Starts a server in a child process and passes on the signal to stop, as npm does.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';

if (process.send === undefined) {
  const child = fork(import.meta.filename);
  process.on('SIGTERM', () => child.kill());
  child.on('exit', () => process.exit(143));
} else await once(createServer().listen(0, '127.0.0.1'), 'close');
