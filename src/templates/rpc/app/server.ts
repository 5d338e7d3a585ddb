// The server. `main.ts` starts it on a free port.
// Alone, it listens on the port in the environment variable PORT.

import { nameNode } from '../src/annotations.ts';
import { type Handlers, RpcError } from '../src/contract.ts';
import { serve } from '../src/server.ts';
import { contract } from './contract.ts';

const notes: string[] = [];

const handlers: Handlers<typeof contract> = {
  addNote: async ({ text }) => ({ id: notes.push(text) }),
  async getNote({ id }) {
    if (notes[id - 1] === undefined) throw new RpcError('notFound', `There is no note ${id}`);
    return notes[id - 1];
  },
  async *search({ word }) {
    for (const note of notes) if (note.includes(word)) yield note;
  },
};

nameNode('server');
const server = await serve(contract, handlers, { port: Number(process.env.PORT ?? 0) });
for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.once(event, () => server.stop().then(() => process.exit()));
if (process.send === undefined) console.log(`Listening on port ${server.port}.`);
else process.send(server.port);
