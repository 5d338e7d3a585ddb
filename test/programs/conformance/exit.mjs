// Promises that no callback runs after process.exit, however much is pending.
import { promises, stat } from 'node:fs';
import { inOrder, never } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

const file = import.meta.filename;
const [client, accepted] = await socketPair();
let hasExited = false;
const pending = (name) => () => hasExited && never(`${name} ran after process.exit`)();

process.on('beforeExit', never('beforeExit came although sockets were open'));
process.prependListener('exit', (code) => step(`exit ${code}`));
const step = inOrder('process.exit', ['stat', 'exit 0']);

stat(file, () => {
  step('stat');
  hasExited = true;
  process.nextTick(pending('a tick'));
  setImmediate(pending('an immediate'));
  process.exit(0);
});
stat(file, pending('a file callback'));
promises.stat(file).then(pending('a file promise'));
setInterval(pending('an interval'), 1);
accepted.on('data', pending('a socket callback'));
client.write('x');
