// A shop calls a warehouse in another process, while the network and the deadline are against it. Start it with `npm start`.

import { fork } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { nameNode } from '../src/annotations.ts';
import { connect } from '../src/client.ts';
import { RpcError } from '../src/contract.ts';
import { BadNetwork } from '../test/support/badNetwork.ts';
import { stockContract } from './stock.ts';
import { forecastInTime, loseAnswer, orderTogether, orderTooMuch, readSlowly } from './story.ts';

const customers = 64;

// Tells Trace Concurrency where to open the run, and which of its findings belongs to the story.
const trace = channel('trace-concurrency');
trace.publish({ title: 'RPC', view: 'messages', at: 'connection broken' });
trace.publish({ intended: 'closed-by-peer', reason: 'The story breaks a connection, to show that a repeated call runs only once.' });

nameNode('shop');
const server = fork(`${import.meta.dirname}/server.ts`);
const [port] = (await once(server, 'message')) as [number];
const stock = connect(stockContract, { port });
const network = await BadNetwork.start(port);
const unlucky = connect(stockContract, { port: network.port });

try {
  await stock.status({});

  const orderMs = await orderTogether(stock, customers);
  console.log(`${customers} orders on one connection: ${orderMs.toFixed()} ms`);

  const refusal = (await orderTooMuch(stock)) as RpcError;
  console.log(`An order for a million bolts: ${refusal.code}, "${refusal.message}"`);

  const forecastMs = await forecastInTime(stock);
  console.log(`A forecast with a deadline of 200 ms: the warehouse stopped after ${forecastMs} ms`);

  const line = {
    cut: () => network.cut('toClient'),
    break: () => {
      network.reset();
      network.heal();
    },
  };
  const { reserved } = await loseAnswer(unlucky, stock, line);
  console.log(`The connection broke before the answer: the order was sent twice, and the warehouse reserved ${reserved}`);

  network.cut('toClient');
  const late = (await unlucky.forecast({ days: 1 }, { timeoutMs: 100 }).catch((error: unknown) => error)) as RpcError;
  network.heal();
  await unlucky.status({});
  console.log(`The network held an answer back for too long: ${late.code}`);

  const unread = await readSlowly(stock);
  console.log(`A slow reader left after 20 items: the warehouse had read ${unread} more`);
} catch (error) {
  // A fault that the story has not planned, such as a long partition.
  if (!(error instanceof RpcError)) throw error;
  console.log(`The story ends early: ${error.code}, "${error.message}"`);
}

unlucky.close();
network.close();
// A warehouse that has crashed and restarted needs the message again.
const shutDown = () => server.send('shutdown', () => {});
const reminder = setInterval(shutDown, 2000);
shutDown();
const [exitCode] = await once(server, 'exit');
clearInterval(reminder);
stock.close();
console.log(`The warehouse has stopped with exit code ${exitCode}`);
