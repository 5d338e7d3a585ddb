// Two servers of Hocuspocus share a document through Redis. The first one holds three edits in its queue, and then checks each of them.

import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from '@hocuspocus/extension-redis';
import { HocuspocusProvider } from '@hocuspocus/provider';
import { Server } from '@hocuspocus/server';
import { Doc } from 'yjs';
import { host, ports } from './flows.mjs';

const words = ['one', 'two', 'three'];
let checked = 0;
let isEditing = false;

async function check({ update }) {
  if (!isEditing || !words.some((word) => Buffer.from(update).includes(word))) return;
  await sleep(50);
  console.log(`checked ${++checked}`);
}

async function open(identifier, hooks) {
  const extensions = [new Redis({ host, port: ports.redis, identifier })];
  const server = new Server({ address: host, port: 0, quiet: true, stopOnSignals: false, extensions, ...hooks });
  await server.listen();
  const document = new Doc();
  const url = `ws://${host}:${server.address.port}/${identifier}`;
  await new Promise((onSynced) => new HocuspocusProvider({ url, name: 'notes', document, onSynced }));
  return document.getText();
}

const writer = await open('first', { beforeHandleMessage: check });
const reader = await open('second');
reader.observe(() => {
  console.log(`seen ${reader.length}`);
  if (reader.length === words.join('').length) setImmediate(process.exit);
});
isEditing = true;
for (const word of words) writer.insert(writer.length, word);
