// The client: starts the server in another process, and calls it. Run it with `npm run dev`.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { nameNode } from '../src/annotations.ts';
import { connect } from '../src/client.ts';
import { errorCodes, RpcError } from '../src/contract.ts';
import { contract } from './contract.ts';

nameNode('client');
const server = fork(`${import.meta.dirname}/server.ts`);
const [port] = await once(server, 'message');
const api = connect(contract, { port });

try {
  const { id } = await api.addNote({ text: 'buy tea' });
  await api.addNote({ text: 'make tea' });
  console.log(`Note ${id}: ${await api.getNote({ id }, { timeoutMs: 10_000 })}`);
  for await (const note of api.search({ word: 'tea' })) console.log(`Found: ${note}`);
} catch (error) {
  // Any remote call can fail. Decide here what that means for your program.
  if (!(error instanceof RpcError)) throw error;
  const { ran } = errorCodes[error.code];
  console.error(`${error.code}: ${error.message}. Whether the method ran: ${ran}.`);
} finally {
  api.close();
  if (server.connected) server.disconnect();
}
