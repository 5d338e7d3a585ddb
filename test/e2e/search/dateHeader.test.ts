// The scheduler replaces the internal functions from which `node:http` takes the date. They differ between versions of Node.js.

import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

it.each(nodes)('the header Date of a response follows the clock of the run, in Node.js $version', async ({ path }) => {
  const source = `const server = require('node:http').createServer((_, response) => response.end());
    server.listen(0, '127.0.0.1', () => setTimeout(() => {
      require('node:http').get({ host: '127.0.0.1', port: server.address().port, agent: false }, (response) => {
        console.log(Math.round((Date.now() - Date.parse(response.headers.date)) / 600_000));
        server.close();
      });
    }, 3_600_000));`;
  const program = { command: [path, 'app.cjs'], cwd: makeFolder({ 'app.cjs': source }) };
  const { output } = await withScheduledCommand(program, (command) => command.run({ seed: 0, delays: {} }, false));
  expect(output).toBe('0\n');
});
