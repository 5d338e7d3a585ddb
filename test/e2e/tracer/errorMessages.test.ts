// Error messages can come from a remote client. Text in them that looks like a stack frame must have no effect.

import { describe, expect, it } from 'vitest';
import { withNodeOptions } from '../../support/nodeOptions.ts';
import { nodes } from '../../support/nodes.ts';
import { runsUnder } from './tracedProgram.ts';

describe.each(nodes)('the tracer, under Node $version', ({ path }) => {
  const { runTraced } = runsUnder(path);

  it('prints the original line of a fatal error with a long message', async () => {
    const line = `(async () => { await null; throw new Error('\\n    at ' + ' ('.repeat(300_000)); })();`;
    expect((await runTraced(line)).stderr.split(/\r?\n/)[1]).toBe(line);
  });

  it.each(['', 'error.stack; error.message = "x";'])('prints no line of a file that a fatal error names: %s', async (change) => {
    const program = `require('fs').writeFileSync('other.txt', 'confidential');
      const error = new Error('x\\n    at f (' + __dirname + '/other.txt:1:1)'); ${change}
      (async () => { await null; throw error; })();
      //# source${'MappingURL'}=missing.map`;
    const { stderr } = await runTraced(program, { env: { NODE_OPTIONS: withNodeOptions('--enable-source-maps') } });
    expect(stderr).toContain('Error: x');
    expect(stderr).not.toContain('confidential');
  });

  it.each([
    { message: 'changed', recordsOutput: true },
    { message: 'x', recordsOutput: false },
  ])('takes no location from a message that became $message, with output: $recordsOutput', async ({ message, recordsOutput }) => {
    const program = `const error = new Error('x\\n    at hunter2 (/hunter2:1:1)'); error.stack; error.message = '${message}'; throw error;`;
    const { lines } = (await runTraced(program, { contract: { recordsOutput } })).segments[0];
    const files = JSON.stringify(lines.filter(({ name }) => name === 'sourceFile'));
    expect(files).not.toContain('hunter2');
    expect(files).toContain('program.cjs');
  });

  it('does not keep messages in memory', async () => {
    const program = `process.on('unhandledRejection', () => {});
      for (let index = 0; index < 40; index++) {
        const message = index + 'x'.repeat(1e6);
        Promise.reject({ message, stack: 'Error: ' + message + '\\n    at f (/a/remote/folder/' + index + '.js:1:1)' });
      }
      setTimeout(() => { gc(); console.log(process.memoryUsage().heapUsed); });`;
    const { stdout } = await runTraced(program, { env: { NODE_OPTIONS: withNodeOptions('--expose-gc') } });
    expect(Number.parseInt(stdout, 10)).toBeLessThan(30e6);
  });
});
