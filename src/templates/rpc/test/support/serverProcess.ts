// A server in its own process. It sends a message when a method starts, and the method ends at the message "finish".

import { serve } from '../../src/server.ts';
import { contract } from './contract.ts';

async function waitForTest(text: string): Promise<{ text: string }> {
  process.send?.('running');
  await new Promise<void>((resolve) => process.on('message', (message) => message === 'finish' && resolve()));
  return { text };
}

const server = await serve(contract, { write: waitForTest, read: waitForTest, forget: async () => undefined, async *count() {} });

process.on('message', async (message) => {
  if (message !== 'shutdown') return;
  const stopped = server.stop();
  process.send?.('stopping');
  await stopped;
  process.disconnect?.();
});
process.send?.(server.port);
