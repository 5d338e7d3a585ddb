// The three ways to call the warehouse, each with a line that can get worse.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { MessageChannel, Worker } from 'node:worker_threads';
import { stockContract } from '../example/stock.ts';
import type { Line, Stock } from '../example/story.ts';
import { connectGrpc, type GrpcStock } from '../grpc/client.ts';
import { connectObjects } from '../objects/client.ts';
import { connect } from '../src/client.ts';
import { BadNetwork } from '../test/support/badNetwork.ts';
import { BadChannel } from './badChannel.ts';

export interface Variant {
  /** Calls on the line that can get worse. */
  readonly stock: Stock;
  readonly line: Line & { readonly delay: (milliseconds: number) => void };
  /** Calls on a good line. */
  readonly observer: Stock;
  /** Reserves a bolt and confirms the reservation. */
  readonly buy: () => Promise<unknown>;
  /** Reserves a bolt and disconnects. */
  readonly leave: () => Promise<unknown>;
  readonly close: () => Promise<unknown>;
}

const bolt = { sku: 'bolt', quantity: 1 };
const root = `${import.meta.dirname}/..`;

export const variants: Readonly<Record<string, () => Promise<Variant>>> = {
  'this template': () => startProcess('example/server.ts', (port) => connect(stockContract, { port })),
  gRPC: () => startProcess('grpc/server.ts', connectGrpc),
  'remote objects, in a thread': startThread,
};

async function startProcess(file: string, connectTo: (port: number) => GrpcStock): Promise<Variant> {
  const server = fork(`${root}/${file}`);
  const [port] = (await once(server, 'message')) as [number];
  const network = await BadNetwork.start(port);
  const stock = connectTo(network.port);
  const observer = connectTo(port);
  const line = {
    delay(milliseconds: number) {
      network.delayMs = milliseconds;
    },
    cut: () => network.cut('toClient'),
    break() {
      network.reset();
      network.heal();
    },
  };
  async function leave(): Promise<void> {
    const visitor = connectTo(port);
    await visitor.reserve(bolt);
    visitor.close();
  }
  function close(): Promise<unknown> {
    for (const open of [stock, observer, network]) open.close();
    server.send('shutdown');
    return once(server, 'exit');
  }
  return { stock, observer, line, buy: async () => stock.confirm(await stock.reserve(bolt)), leave, close };
}

async function startThread(): Promise<Variant> {
  const thread = new Worker(`${root}/objects/server.ts`);
  function openChannel(): BadChannel {
    const { port1, port2 } = new MessageChannel();
    thread.postMessage(port2, [port2]);
    return new BadChannel(port1);
  }
  let channel = openChannel();
  let client = connectObjects(channel.port);
  const observer = connectObjects(openChannel().port);
  const line = {
    delay(milliseconds: number) {
      channel.delayMs = milliseconds;
    },
    cut: () => channel.cut(),
    break() {
      channel.close();
      channel = openChannel();
      client = connectObjects(channel.port);
    },
  };
  async function leave(): Promise<void> {
    const visitor = connectObjects(openChannel().port);
    await visitor.reserve(bolt);
    visitor.room[Symbol.dispose]();
  }
  const stock: Stock = {
    reserve: (order) => client.reserve(order),
    forecast: (...question) => client.forecast(...question),
    movements: (question) => client.movements(question),
    status: (question) => client.status(question),
  };
  return { stock, observer, line, buy: () => client.room.reserve(bolt).confirm(), leave, close: () => thread.terminate() };
}
