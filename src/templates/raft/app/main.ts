// Your client. `npm run dev` runs it with three new servers.

import { startCluster } from '../dev/cluster.ts';
import { Client } from '../src/client.ts';
import type { Machine } from './machine.ts';

const cluster = await startCluster(new URL('server.ts', import.meta.url));
const client = new Client<Machine>({ servers: cluster.addresses, timeoutMs: 60_000 });
const lock = 'printer';

console.log('Alice gets the lock:', await client.apply({ kind: 'acquire', lock, owner: 'Alice' }));

await cluster.crashLeader();
console.log('The leader has crashed, and the lock still belongs to', await client.read(lock));

console.log('Bob gets the lock:', await client.apply({ kind: 'acquire', lock, owner: 'Bob' }));
console.log('Alice releases it:', await client.apply({ kind: 'release', lock, owner: 'Alice' }));
console.log('Bob gets the lock:', await client.apply({ kind: 'acquire', lock, owner: 'Bob' }));

client.close();
await cluster.stop();
