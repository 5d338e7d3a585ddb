// A plain run records the errors that the program throws and catches, and the program does not notice.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { errorText, recordedErrorsOf } from '../../../src/analysis/errors/recordedErrors.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { extentOf } from '../../../src/report/extent.ts';
import { missingTexts } from '../../../src/report/missing.ts';
import { translateText } from '../../../src/text/translate.ts';
import { record, recordSource } from '../support/record.ts';
import { run } from '../support/runs.ts';

const node = process.execPath;
const textsIn = (path: string): string[] => recordedErrorsOf(loadTrace(path).trace).map(({ facts }) => errorText(facts));

it('records any thrown value without running its code, and masks the secrets in its message', async () => {
  const [traced, plain] = await Promise.all([record(['--variables', 'hostileErrors.mjs'], { node }), run(node, ['hostileErrors.mjs'])]);
  expect(traced.stdout).toBe(plain.stdout);
  expect(plain.stdout).toContain('Error: changed');
  expect(textsIn(traced.trace)).toEqual([
    'Error',
    'object',
    'object',
    'Error: outer',
    'object',
    'RangeError [E_FROZEN]: frozen for ***',
    'symbol: Symbol(symbol)',
    'undefined: undefined',
    'Error: circular',
    'Error: formatted',
    "Error [ERR_SQLITE_ERROR]: bad JSON path: 'private value'",
    'Error: first',
  ]);
});

it('a loop that throws stays within a budget, which the trace states, and --no-output records no message', async () => {
  const source = `const error = Object.assign(new TypeError(['private', 'text'].join(' ')), { code: 'E_LOOP' });
for (let count = 0; count < 200_000; count++) try { throw error; } catch {}`;
  const path = (await recordSource('loop.mjs', source, ['--no-output'])).trace;
  const { trace } = loadTrace(path);
  expect(textsIn(path)).toEqual(['TypeError [E_LOOP]']);
  expect(readFileSync(path, 'latin1')).not.toContain('private text');
  expect(recordedErrorsOf(trace)[0].steps.length).toBeLessThan(10_000);
  expect(missingTexts(trace).join()).toContain('Some errors were not recorded, because a line records at most 100 errors a second');
  expect(extentOf(trace)).not.toBe('incomplete');
});

it('a failed request without an error names the budget if that was exceeded', async () => {
  const source = `import { once } from 'node:events'; import { createServer, get } from 'node:http';
for (let count = 0; count < 5000; count++) try { throw count; } catch {}
const server = createServer((_request, response) => response.writeHead(500).end());
await once(server.listen(0, '127.0.0.1'), 'listening');
(await once(get({ host: '127.0.0.1', port: server.address().port, agent: false }), 'response'))[0].resume();
server.close();`;
  const { trace } = loadTrace((await recordSource('busy.mjs', source)).trace);
  const { suggestion } = collectFindings(trace).find(({ rule }) => rule === 'request-failed');
  expect(translateText(suggestion)).toContain('too many errors');
});

it.each(['request.user.name;', "throw new Error('late');", "require('node:fs').readFileSync('/missing');"])(
  'an uncaught error of a synchronous handler is printed as without the tracer: %s',
  async (statement) => {
    const source = `function handle(request, response) {\n  ${statement}\n}\nsetImmediate(handle, {}, {});\n`;
    const traced = await recordSource('handler.cjs', source);
    expect(traced.stderr).toBe((await run(node, ['handler.cjs'], { cwd: traced.cwd })).stderr);
  },
);
