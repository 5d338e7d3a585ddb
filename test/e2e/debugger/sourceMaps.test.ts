// Compiled code with an inline source map under a debugger.

import { SourceMap } from 'node:module';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { launch } from './launch.ts';

const source = `async function main() {
  await null;
  debugger;
  await null;
  console.log(new Error().stack.match(/main.ts:.*/)[0]);
}
main();`;

it.each(nodes)('under Node $version, stops and stacks in code that was compiled to one line map to their source', async ({ path }) => {
  const { code } = transformSync(source, { minifyWhitespace: true, sourcemap: 'inline', sourcefile: 'main.ts' });
  const program = launch(path, code, true);
  const debuggee = await program.attach();
  // VS Code waits for source maps like this.
  await debuggee.send('Debugger.setInstrumentationBreakpoint', { instrumentation: 'beforeScriptWithSourceMapExecution' });
  await debuggee.run('start');
  await debuggee.run('resume');
  const map = new SourceMap(JSON.parse(atob(debuggee.script.sourceMapURL!.split(',')[1])));
  const { lineNumber, columnNumber } = debuggee.frames[0].location;
  expect(map.findEntry(lineNumber, columnNumber!)).toMatchObject({ originalLine: 2, originalColumn: 2 });
  expect(await program.detach()).toBe('main.ts:5:15)\n');
});
