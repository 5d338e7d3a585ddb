// Instrumented programs, which must print the same as the original ones.

import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { withCompileCache } from '../../support/compileCache.ts';
import { nodes } from '../../support/nodes.ts';
import { inTurn, splitOutput } from '../support/inTurn.ts';

const fixture = (name: string): string => fileURLToPath(new URL(`../../fixtures/transform/${name}`, import.meta.url));
const loader = new URL('./loadInstrumented.ts', import.meta.url).href;
// A loader of any kind changes how Node starts a program, so the original program gets an empty one.
const noLoader = 'data:text/javascript,';
const tsx = import.meta.resolve('tsx');

interface Outcome {
  readonly stdout: string;
  readonly code: number | null;
  /** Names of the errors that Node printed. */
  readonly errors: readonly string[];
}

function run(node: string, ...args: readonly string[]): Promise<Outcome> {
  return new Promise((done) => {
    const child = execFile(node, args, { env: withCompileCache }, (_error, stdout, stderr) => {
      done({ stdout, code: child.exitCode, errors: stderr.match(/^\w*Error\b/gm) ?? [] });
    });
  });
}

describe.each(nodes)('transform, under Node $version', ({ version, path }) => {
  async function expectSame(names: readonly string[], plain: readonly string[]): Promise<Outcome> {
    const args = [inTurn, ...names.map(fixture)];
    const [expected, instrumented] = await Promise.all([run(path, ...plain, ...args), run(path, '--import', loader, ...args)]);
    expect(instrumented).toEqual(expected);
    return expected;
  }

  // V8 supports `using` since Node 24.
  const isKnown = version !== '22';
  it.each([
    [['order.mjs', 'sloppy.cjs', ...(isKnown ? ['using.mjs'] : [])], 'Node', ['--import', noLoader]],
    [['syntax.ts', 'assignment.cts', 'element.tsx'], 'tsx', ['--import', tsx]],
  ])('preserves the output of %j, compared with %s', async (names, _tool, plain) => {
    const { stdout, code, errors } = await expectSame(names, plain);
    expect([splitOutput({ stdout, stderr: '' }, names.length).filter((each) => each.stdout === ''), code, errors]).toEqual([[], 0, []]);
  });

  if (!isKnown)
    it('preserves the syntax error of using.mjs', async () => {
      expect(await expectSame(['using.mjs'], ['--import', noLoader])).toMatchObject({ code: 1, errors: ['SyntaxError'] });
    });
});
