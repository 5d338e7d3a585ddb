// The source of the events of the servers of node:http.

import { subscribe } from '../base/guard.ts';
import { type Observer, observe } from '../base/patch.ts';
import type { Exchange } from '../resources/httpMessages.ts';
import type { Feature } from './feature.ts';
import { type Events, topicOf } from './topics.ts';

const name = 'HTTP servers';

export const httpServerSource: Feature = {
  name,
  level: 'watch',
  start({ recorder }) {
    let isPatched = false;
    const [received, sent] = [topicOf('requestReceived'), topicOf('responseSent')];
    subscribe<Exchange>(name, 'http.server.request.start', (exchange) => {
      const handle = exchange.socket._handle;
      if (handle) received.publish(handle, exchange, recorder.now());
      // Other programs need not load `node:http`.
      if (isPatched || !recorder.hasFullDetail) return;
      isPatched = true;
      observeResponses();
    });
    subscribe<Exchange>(name, 'http.server.response.finish', (exchange) => sent.publish(exchange));
  },
};

function observeResponses(): void {
  const { OutgoingMessage, ServerResponse } = process.getBuiltinModule('node:http');
  const responding = topicOf('responding');
  const on = (method: Events['responding'][1]): Observer<Events['responding'][0] | undefined> => ({
    needsFullDetail: true,
    raisesLimit: true,
    before: (message, args) => message && responding.publish(message, method, args[0]),
  });
  const onHeader = on('header');
  observe(name, OutgoingMessage.prototype, 'end', on('end'));
  observe(name, OutgoingMessage.prototype, 'write', on('write'));
  observe(name, OutgoingMessage.prototype, 'setHeader', onHeader);
  // `writeHeader` is an alias of `writeHead`. If it were another function, stacks would have its name.
  observe(name, ServerResponse.prototype, 'writeHeader', onHeader);
  observe(name, ServerResponse.prototype, 'writeHead', onHeader);
}
