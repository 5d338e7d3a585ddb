// `why` tells a race first, as the story of two calls, and says where its chain ends.

import { beforeAll, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { stepOf } from '../../support/nextSteps.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';
import { askWhy, flowsFolder } from '../../support/valueFlows.ts';

const files = {
  ...programFiles('values', 'races.mjs'),
  'node_modules/settings/index.js': programFiles('values', 'settings.cjs')['settings.cjs'],
};
let trace = '';
const why = (output) => askWhy(trace, '--output', `${output} `);
const columns = ({ story }) => story.lines.map(({ call, message }) => `${story.calls[call]} ${message}`);

beforeAll(async () => {
  trace = await storedRun({ files, args: ['--variables', 'races.mjs'] });
});

it('puts a lost update before twenty later writes and a counter, and names its finding', async () => {
  const answer = await why('balance');
  expect(answer.origins[0]).toMatchObject({
    kind: 'overwritten',
    message: expect.stringMatching(/^A lost update: account\.balance was 0/),
  });
  expect(columns(answer)).toEqual([
    'deposit(10) reads account.balance → 0',
    'deposit(20) reads account.balance → 0',
    'deposit(20) waits for turn()',
    'deposit(10) runs account.balance = 10',
    'deposit(20) runs account.balance = 20',
  ]);
  expect(answer.story.finding).toContain('An update of account.balance was lost');
  expect(answer.limit).toBeUndefined();
});

it('prints the two calls side by side, in the table of their steps', async () => {
  const { stdout } = await runCliHere(flowsFolder, 'why', trace, '--output', 'balance ');
  expect(stdout).toMatch(
    /^ +deposit\(10\) +deposit\(20\)\n +1 +script +races\.mjs:\d+ {2,4}reads account\.balance → 0.*\n +2 +script +races\.mjs:\d+ {20,}reads/m,
  );
});

it('sees no race in a counter that is read and written without a wait', async () => {
  const { story, origins } = await why('ticket');
  expect(story).toBeUndefined();
  expect(origins[0].message).toContain("from name = 'b', nextTicket = 1.");
});

it('tells a check that has run before the write of another call', async () => {
  expect(columns(await why('guests')).slice(-2)).toEqual(["book('ben') reads hall.seats → 1", "book('ada') runs hall.seats = 0"]);
});

it('tells the closure of another call, through a wrapper with rest parameters', async () => {
  expect((await why('price')).origins[0].message).toMatch(
    /^Overwritten by another call: .*\('EUR'\) used the value that .*\('USD'\) created/,
  );
});

it('gives a callback to the call that has made it, and not to the one that has started the flush', async () => {
  const text = JSON.stringify(await why('published'));
  expect(text).toContain("author was 'cy'");
  expect(text).not.toContain("'ann'");
});

it('leads from the chunk of a response into the server', async () => {
  const { origins } = await why('user');
  expect(origins[0].message).toMatch(/^Overwritten by another call: user was '\/ben'.*First GET \/ada ran/);
  expect(origins.filter(({ kind }) => kind === 'late')).toEqual([]);
});

it.each([
  ['a lost update within one statement', 'pages', /^A lost update: pages was \{\}/],
  ['a lost update in a package', 'stored', /^A lost update, probably: .*computed from the old value\.$/],
  [
    'a write that has come after a copy of its object',
    'costs',
    /^An early read: product was .*reprice\(80\) ran product\.price = 80.* may be intentional\.$/,
  ],
  ['a call of the callback that another call has made', 'mailed', /^Overwritten by another call: .*mail\('Ada'\).*mail\('Grace'\)/],
])('tells %s', async (_, output, text) => {
  expect((await why(output)).origins[0].message).toMatch(text);
});

it('finds a lost update again from its own id', async () => {
  const [{ id, message }] = (await why('balance')).origins;
  expect((await askWhy(trace, id)).origins[0].message).toBe(message);
});

it('prefers the line that is just the text, and leaves the head of its loop out', async () => {
  expect((await askWhy(trace, '--output', 'left 1')).title).toMatch(/: count = 1$/);
  expect((await askWhy(trace, '--output', 'step 1')).title).toMatch(/: step = 1$/);
  expect((await askWhy(trace, '--output', 'left', '--nth', '1')).title).toMatch(/: count = 11$/);
});

it('names no result of a `get` that is not that of a map, and has no record', async () => {
  expect(JSON.stringify(await why('fetched'))).not.toMatch(/get\([^)]*\) (?:=|was|gave) undefined/);
});

it('blames no call of a package that had another key', async () => {
  expect((await why('loaded')).story).toBeUndefined();
});

it('leads from the content of a file to its writer', async () => {
  expect((await why('built')).origins[0].message).toMatch(
    /^Overwritten by another call, probably: .*then build\('about'\) ran writeFileSync/,
  );
});

it('says which call has used the object of a package during the wait, and how to go further', async () => {
  const answer = await why('greeting');
  expect(columns(answer)).toContain("greet('es') runs settings.choose('es')");
  expect(answer.limit).toEqual({ message: expect.stringContaining('in the package settings'), option: '--include node_modules/settings' });
  const view = await sourceOfTrace(loadTrace(trace).trace).why({ kind: 'output', text: 'greeting hola' });
  expect(view.limit).toMatchObject({ packageName: 'settings' });
});

it('the next step says that a run has not failed only if it has ended with 0', () => {
  const loaded = loadTrace(trace).trace;
  const stepAfter = (ended) => stepOf({ ...loaded, header: { ...loaded.header, ended } }, { findings: [] });
  expect(stepAfter({ code: 0, signal: null }).reason).toContain('This run has not failed');
  expect(stepAfter({ code: null, signal: 'SIGINT' })).not.toHaveProperty('reason');
  expect(stepAfter(null)).not.toHaveProperty('reason');
});
