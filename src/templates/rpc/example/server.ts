// The process of the warehouse: `node example/server.ts`. It listens on the port in the environment variable PORT, or on a free one.

import { mark, nameNode } from '../src/annotations.ts';
import { type Handlers, RpcError } from '../src/contract.ts';
import { serve } from '../src/server.ts';
import { stockContract } from './stock.ts';
import { Warehouse } from './warehouse.ts';

nameNode('warehouse');
const warehouse = new Warehouse();

const handlers: Handlers<typeof stockContract> = {
  async reserve(order) {
    try {
      return await warehouse.reserve(order);
    } catch (error) {
      throw error instanceof RangeError ? new RpcError('failedPrecondition', error.message) : error;
    }
  },
  confirm: ({ reservation }) => warehouse.confirm(reservation),
  forecast: ({ days }, { signal }) => warehouse.forecast(days, signal),
  movements: () => warehouse.movements(),
  status: async () => warehouse.status,
};

const server = await serve(stockContract, handlers, {
  port: Number(process.env.PORT ?? 0),
  repeated: (method) => mark(`${method} arrived again`),
});

/** Answers the calls that it has first. */
async function stop(): Promise<void> {
  await server.stop();
  if (process.connected) process.disconnect?.();
}

// Windows has no SIGTERM. There, use Ctrl+C, or let the parent process send the message "shutdown".
process.once('SIGTERM', stop).once('SIGINT', stop);
process.on('message', (message) => message === 'shutdown' && stop());
process.once('disconnect', () => process.exit());
if (process.send === undefined) console.log(`The warehouse listens on port ${server.port}.`);
else process.send(server.port);
