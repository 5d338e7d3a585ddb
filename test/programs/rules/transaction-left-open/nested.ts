// A function sends MULTI twice, and Redis refuses the second one.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

const answers = ['+OK', '-ERR MULTI calls can not be nested', '*0'];
const server = createServer((peer) => peer.on('data', () => peer.write(`${answers.shift()}\r\n`)));
await once(server.listen(0, '127.0.0.1'), 'listening');
const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
await once(socket, 'connect');

function send(command: string): Promise<unknown> {
  socket.write(`*1\r\n$${command.length}\r\n${command}\r\n`);
  return new Promise((resolve) => socket.once('data', resolve));
}

async function book(): Promise<void> {
  await send('MULTI'); // finds: transaction-left-open: book began a second Redis transaction without ending the one from nested.ts:17, so the server refused to begin the next one.
  await send('MULTI');
  await send('EXEC');
}

await book();
socket.end();
server.close();
