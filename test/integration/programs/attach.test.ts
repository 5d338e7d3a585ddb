// Attaching to a process whose inspector opens on an address that the command line cannot see.

import { it } from 'vitest';
import { expectRefusal, startProgram } from '../../e2e/support/attachedProgram.ts';

it.runIf(process.platform === 'linux')(
  'attach reports an inspector that has opened on an address which the title of the process hides',
  async () => {
    await expectRefusal(await startProgram(['--title=server', '--inspect-port=127.0.0.2:0']), 'stays open');
  },
);
