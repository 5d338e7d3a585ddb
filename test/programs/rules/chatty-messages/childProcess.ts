// Rows are sent to a child process one by one.

import { fork } from 'node:child_process';
import { once } from 'node:events';

if (process.send) process.on('message', (row) => row === 'end' && process.exit());
else {
  const child = fork(import.meta.filename);
  for (let id = 1; id < 20_000; id++) child.send({ id });
  child.send('end');
  await once(child, 'exit'); // finds: chatty-messages: Top-level code sent 20,000 messages to …
}
