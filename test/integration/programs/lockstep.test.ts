// Further ways in which a simulated node could reach another machine.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandLine, makeFolder, run } from '../../e2e/support/runs.ts';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';

describe.skipIf(!canRunWithoutNetwork())('in a namespace without a network', () => {
  const explore = [commandLine, 'explore', '--faults=all', '--jobs=1'];
  function runConfined(code: string, args: readonly string[]) {
    const cwd = makeFolder();
    writeFileSync(join(cwd, 'app.js'), code);
    return run(...withoutNetwork(process.execPath, ...args, 'app.js'), { cwd });
  }

  it.each([
    ["require('node:net').connect(80, 'db.invalid');", 'app.js looks up the host db.invalid (app.js:1), which is not simulated'],
    ["require('node:dgram').createSocket('udp4').send('x', 9, '192.0.2.1');", 'app.js sends a datagram to 192.0.2.1:9'],
  ])('%s is refused in one line', async (code, message) => {
    const { stdout, stderr, code: exitCode } = await runConfined(code, explore);
    expect([exitCode, stdout, stderr.trim().split('\n')]).toEqual([2, '', [expect.stringContaining(message)]]);
  });

  it('a server gets the real error for the address of another machine', async () => {
    const code = "require('node:net').createServer().listen(0, '192.0.2.1');";
    expect((await runConfined(code, [])).stderr).toContain('listen EADDRNOTAVAIL');
    expect((await runConfined(code, [...explore, '--json'])).stdout).toContain('listen EADDRNOTAVAIL');
  });
});
