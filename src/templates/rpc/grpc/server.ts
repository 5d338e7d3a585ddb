// The same warehouse behind gRPC. Stops on SIGTERM or the message "shutdown", after the calls that it has.

import { type EventEmitter, once } from 'node:events';
import { type handleUnaryCall, Server, ServerCredentials, type ServerWritableStream, status } from '@grpc/grpc-js';
import { type Order, Warehouse } from '../example/warehouse.ts';
import { StockClient } from './service.ts';

const warehouse = new Warehouse();

/** Turns an async function into a handler of gRPC, which has callbacks instead of promises and signals. */
function unary<Input, Output>(method: (input: Input, signal: AbortSignal) => Promise<Output>): handleUnaryCall<Input, Output> {
  return (call, respond) => {
    method(call.request, signalOf(call)).then(
      (output) => respond(null, output),
      (error: Error) =>
        respond({ code: error instanceof RangeError ? status.FAILED_PRECONDITION : status.INTERNAL, details: error.message }),
    );
  };
}

/** Aborts when the client cancels the call, when its deadline is over, and when the connection is lost. */
function signalOf(call: EventEmitter): AbortSignal {
  const controller = new AbortController();
  call.on('cancelled', () => controller.abort());
  return controller.signal;
}

async function sendMovements(call: ServerWritableStream<object, Order>): Promise<void> {
  const signal = signalOf(call);
  for await (const movement of warehouse.movements()) {
    if (signal.aborted) return;
    // Waits for the reader, as far as the buffers of HTTP/2 are full.
    if (!call.write(movement)) await once(call, 'drain', { signal }).catch(() => {});
  }
  call.end();
}

const server = new Server();
server.addService(StockClient.service, {
  reserve: unary((order: Order) => warehouse.reserve(order)),
  confirm: unary(({ reservation }: { reservation: number }) => warehouse.confirm(reservation)),
  forecast: unary(({ days }: { days: number }, signal) => warehouse.forecast(days, signal)),
  movements: sendMovements,
  status: unary(async () => warehouse.status),
});

const stop = (): void => server.tryShutdown(() => process.disconnect());
process.once('SIGTERM', stop).on('message', (message) => message === 'shutdown' && stop());
process.once('disconnect', () => process.exit());
server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_error, port) => process.send?.(port));
