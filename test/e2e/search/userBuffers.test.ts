// Sockets with the option `onread` under the scheduler.

import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

// Each read gets a larger buffer, and pauses the socket.
const program = `const net = require('node:net');
  const server = net.createServer((socket) => socket.end('abcdefghi')).listen(0, '127.0.0.1', () => {
    let size = 2;
    const callback = (length, buffer) => {
      console.log(buffer.toString('utf8', 0, length));
      setImmediate(() => (console.log('resumed'), client.resume()));
      return false;
    };
    const client = net.connect({ port: server.address().port, host: '127.0.0.1', onread: { buffer: () => Buffer.alloc(size++), callback } });
    client.on('close', () => server.close());
  });
  setTimeout(() => console.log('timer'), 60_000);`;
const reads = 'ab\nresumed\ncde\nresumed\nfghi\nresumed\n';

it.each(nodes)('a read into the buffer of a program can be delayed and replayed, in Node.js $version', ({ path }) =>
  withScheduledCommand({ command: [path, 'app.js'], cwd: makeFolder({ 'app.js': program }) }, async (command) => {
    const usual = await command.run({ seed: 0, delays: {} }, false);
    expect(usual.output).toBe(`${reads}timer\n`);
    const [thread] = usual.schedule.threads;
    const firstRead = thread.steps.find(({ data }) => data?.[0] === 2);
    const late = await command.run({ seed: 0, delays: { [thread.name]: { [firstRead.id]: 70_000 } } }, false);
    expect(await command.replay(late.schedule)).toMatchObject({ output: `timer\n${reads}`, uncontrolled: [] });

    const ofEarlierVersion = { seed: 0, threads: [{ ...thread, steps: [], holdsUserBuffers: undefined }] };
    const { schedule, uncontrolled } = await command.replay(ofEarlierVersion);
    expect([schedule.threads[0].steps.filter(({ data }) => data), uncontrolled]).toEqual([[], ['onread']]);
  }),
);
