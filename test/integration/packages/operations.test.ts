// The operations of real servers of GraphQL, of tRPC and of the AI SDK: their flows, findings, secrets and verdicts.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { omittedActivities } from '../../../src/analysis/activities/omittedRequests.ts';
import { flowsOf } from '../../../src/analysis/flows/flows.ts';
import { reportFlow } from '../../../src/cli/flows/flowReport.ts';
import type { Activity } from '../../../src/cli/library/api.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { record } from '../../e2e/support/record.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { root } from '../../e2e/support/runs.ts';
import { contentOf } from '../../support/contentOf.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const cwd = join(root, 'test/packages/operations/programs');
const version16 = '../../graphql16/programs';
/** It has the shape of a name, so that no mask for tokens hides it. */
const secret = 'plantedWhisper';
const typeError = "TypeError: Cannot read properties of undefined (reading 'label') at 22";

function fileWith(input: unknown): string {
  return join(makeFolder({ 'input.json': JSON.stringify(input) }), 'input.json');
}

function linesOf({ kind, name, outcome, error, place, children }: Activity): readonly string[] {
  const failure = outcome === 'failed' ? `: ${error} at ${place?.line}` : '';
  const own = `${kind} ${name}${failure || (error === null ? '' : `: refused with ${error}`)}`;
  return [own, ...children.flatMap(linesOf).map((line) => `  ${line}`)];
}

async function run([program, ...rest]: readonly string[], input: unknown, level = 'full') {
  const {
    code,
    stderr,
    trace: file,
  } = await record([`--level=${level}`, program!, fileWith(input), ...rest], { node: process.execPath, cwd });
  expect(code, stderr).toBe(0);
  const { trace } = loadTrace(file);
  const flows = flowsOf(trace).map((span) => reportFlow(trace, span));
  const lines = flows.sort((a, b) => a.startNs - b.startNs).flatMap(linesOf);
  const { findings, missing } = JSON.parse((await runCliHere(cwd, 'check', '--json', file)).stdout);
  const failures = findings.filter(({ rule }) => rule === 'request-failed').map(({ message }) => message);
  return { file, trace, lines, failures, missing };
}

const post = (query: string, variables?: object) => ({ body: { query, variables } });
const requests = [
  post(`query ${secret} { __typename ...All } fragment All on Query { items(search: "${secret}") }`),
  post('query Joining { items }'),
  post('query Joining { items }'),
  post('mutation ($name: String!) { addItem(name: $name) }', { name: secret }),
  post(`{ ${secret}: badge(slug: "${secret}") }`),
  post(`{ account(key: "${secret}") }`),
  post('query ($limit: Int) { items(limit: $limit) }', { limit: secret }),
  post(`{ items(search: "${secret}" ${secret}`),
  post(`{ items(limit: "${secret}") }`),
  { body: [{ query: '{ items }' }, { query: '{ badge }' }, { query: 'mutation { addItem(name: "pen") }' }] },
];

const reading = (name: string) => [`request ${name}`, `  operation ${name}`, '    command SQLite SELECT items'];
const refusal = (name: string, code: string) => [`request ${name}`, `  operation ${name}: refused with GraphQLError [${code}]`];
const flowsOfShop = [
  ...reading('query items'),
  ...reading('query Joining'),
  ...reading('query Joining'),
  'request mutation addItem',
  '  operation mutation addItem',
  '    command SQLite INSERT items',
  `request query badge: ${typeError}`,
  `  operation query badge: ${typeError}`,
  ...refusal('query account', 'NOT_FOUND'),
  ...refusal('query items', 'BAD_USER_INPUT'),
  ...refusal('invalid operation', 'GRAPHQL_PARSE_FAILED'),
  ...refusal('invalid operation', 'GRAPHQL_VALIDATION_FAILED'),
  `request batch of mutation addItem, query badge, …: ${typeError}`,
  '  operation query items',
  '    command SQLite SELECT items',
  `  operation query badge: ${typeError}`,
  '  operation mutation addItem',
  '    command SQLite INSERT items',
];

describe('GraphQL', { timeout: 120_000 }, () => {
  it.each([['graphql.mjs apollo'], ['graphql.mjs yoga'], ['graphql.mjs mercurius'], ['graphql.mjs plain'], [`${version16}/apollo.cjs`]])(
    '%s has each operation with its work and outcome, and none of its input',
    async (command) => {
      const { file, lines, failures, missing } = await run(command.split(' '), requests);
      expect(lines).toEqual(flowsOfShop);
      expect(failures).toEqual([expect.stringMatching(/^2 of 2 calls of the query badge failed: TypeError/)]);
      expect(missing).toEqual([]);
      expect(contentOf(file)).toContain('query badge');
      expect(contentOf(file)).not.toContain(secret);
    },
  );

  it('names the sampled requests under load, and keeps the failed operation', async () => {
    const input = [...Array.from({ length: 1500 }, () => post('{ plain }')), post('{ badge }')];
    const batch = { body: Array.from({ length: 3000 }, () => ({ query: '{ plain }' })) };
    const { trace, lines, failures } = await run(['graphql.mjs', 'apollo'], [batch, ...input], 'watch');
    expect(omittedActivities(trace, 'operation').count).toBeGreaterThan(0);
    expect(lines).toContain('request query plain');
    expect(lines.filter((line) => line === 'request batch of query plain')).toHaveLength(1);
    expect(lines).toContain(`request query badge: ${typeError}`);
    expect(failures).toEqual([expect.stringContaining('query badge failed: TypeError')]);
  });

  it('--duplicate repeats the mutations and no query, and judges each operation', async () => {
    const input = [
      post('{ items }'),
      { body: { query: 'query Other { plain } mutation Joining { join(name: "ada") }', operationName: 'Joining' } },
      { body: [{ query: 'mutation { addItem(name: "pen") }' }, { query: '{ plain }' }] },
    ];
    const out = join(makeFolder(), 'run.ctrace');
    const words = ['explore', '--duplicate', '--json', '--in-place', '-o', out, 'graphql.mjs', fileWith(input), 'apollo'];
    const { stdout, stderr } = await launchHere(cwd, words);
    const { routes, findings } = JSON.parse(stdout);
    expect(Object.fromEntries(routes.map(({ name, verdict, reasonCode }) => [name, reasonCode ?? verdict]))).toEqual({
      'query items': 'query',
      'mutation Joining': 'race',
      'mutation addItem': 'same',
      'query plain': 'query',
    });
    expect(findings[0].message).toMatch(/^mutation Joining has a race\..* A third, sent later, returned 200 with an error\./);
    expect(stderr).toContain('joined 1');
    const { spans, strings } = loadTrace(out).trace;
    expect(Array.from(spans.name, (name) => strings[name]).filter((name) => name === 'SQLite SELECT items')).toHaveLength(1);
  });
});

it('tRPC has each procedure with its work and outcome, and none of its input', { timeout: 120_000 }, async () => {
  const { file, lines, failures } = await run(
    ['trpc.mjs'],
    [
      { path: '/items.add', body: { name: secret } },
      { path: '/items.add', body: { name: 'pen', [secret]: 1 } },
      { path: '/account', body: { name: secret } },
      { path: '/items.list,badge?batch=1' },
      { path: '/page' },
    ],
  );
  expect(lines).toEqual([
    'request mutation items.add',
    '  operation mutation items.add',
    '    command SQLite INSERT items',
    'request mutation items.add',
    '  operation mutation items.add: refused with TRPCError [BAD_REQUEST]',
    'request mutation account',
    '  operation mutation account: refused with TRPCError [NOT_FOUND]',
    `request batch of query badge, query items.list: ${typeError}`,
    '  operation query items.list',
    '    command SQLite SELECT items',
    `  operation query badge: ${typeError}`,
    `request query page: ${typeError}`,
    `  operation query page: ${typeError}`,
    `    operation query badge: ${typeError}`,
  ]);
  expect(failures).toEqual([expect.stringMatching(/^2 of 2 calls of the query badge failed: TypeError/)]);
  expect(contentOf(file)).not.toContain(secret);
});

it('a tool of the AI SDK is an operation that neither names nor fails its request', { timeout: 120_000 }, async () => {
  const calls = [
    ['addItem', { name: secret }],
    ['findBadge', { name: secret }],
    ['addItem', { [secret]: secret }],
    [secret, {}],
  ];
  const { file, lines, failures } = await run(['agent.mjs'], calls);
  expect(lines).toEqual([
    'request POST /chat',
    '  operation unknown tool: refused with NoSuchToolError',
    '  operation tool addItem: refused with InvalidToolInputError',
    '  operation tool addItem',
    '    command SQLite INSERT items',
    `  operation tool findBadge: ${typeError}`,
    'operation tool addItem',
    '  command SQLite INSERT items',
  ]);
  expect(failures).toEqual([expect.stringMatching(/^The tool findBadge failed: TypeError/)]);
  expect(contentOf(file)).not.toContain(secret);
});

describe.each(['order.mjs', `${version16}/order.cjs`])('%s', { timeout: 120_000 }, (program) => {
  it.each(['full', 'watch'])('has the same order of microtasks at level %s as without the tracer', async (level) => {
    const plain = execFileSync(process.execPath, [program], { cwd, encoding: 'utf8' });
    const { stdout, trace: file } = await record([`--level=${level}`, program], { node: process.execPath, cwd });
    expect(stdout).toBe(plain);
    const { trace } = loadTrace(file);
    const failed = flowsOf(trace).filter((span) => reportFlow(trace, span).outcome === 'failed');
    expect(failed).toHaveLength(plain.match(/is done/g)!.length);
  });
});
