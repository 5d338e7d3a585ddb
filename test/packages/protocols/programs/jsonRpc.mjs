// The protocol of language servers, on the pipes of a child process and on a socket.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { createMessageConnection } from 'vscode-jsonrpc/node';
import { credentials } from './certificate.mjs';

function serve(input, output, kind) {
  const connection = createMessageConnection(input, output);
  connection.onRequest('textDocument/hover', () => ({ kind }));
  connection.listen();
}

async function ask(input, output) {
  const connection = createMessageConnection(input, output);
  connection.listen();
  await connection.sendNotification('$/setTrace', { type: 'hunter' });
  await connection.sendRequest('textDocument/hover', { text: 'hünter' });
  await connection.sendRequest('missing').catch(() => {});
  output.end();
}

// What a process writes to its standard output is recorded as output, so this answer is no secret.
if (process.argv[2] === 'serve') serve(process.stdin, process.stdout, 'printed');
else {
  const child = spawn(process.execPath, [import.meta.filename, 'serve']);
  await ask(child.stdout, child.stdin);
  const sockets = credentials ? tls : net;
  const server = sockets.createServer({ ...credentials }, (socket) => serve(socket, socket, 'hunter'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const socket = sockets.connect({ port: server.address().port, host: '127.0.0.1', rejectUnauthorized: false });
  await ask(socket, socket);
  server.close();
}
