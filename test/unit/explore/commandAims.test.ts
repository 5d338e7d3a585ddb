// Which commands a search holds, and what it claims about their order.

import { expect, it } from 'vitest';
import { createGrowingText } from '../../../src/cli/explore/explorationText.ts';
import { describeReplay } from '../../../src/cli/explore/replayText.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import { aimCommands, findSwappedAims } from '../../../src/explore/commands/aimCommands.ts';
import { explainCommands, explainStatements, findDecidingCommands } from '../../../src/explore/commands/decidingCommands.ts';
import { orderedCommands } from '../../../src/explore/commands/orderedCommands.ts';
import { Exploration } from '../../../src/explore/exploration.ts';
import { noFailure } from '../../../src/explore/savedErrors.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { translateText } from '../../../src/text/translate.ts';

const idOf = (name) => `db.${name}#0`;

/** Each command has its own connection. `slow` never gets its answer. The run fails if SELECT stock comes before UPDATE stock. */
function runOf(usual, overtaking, slow) {
  const names = [...usual];
  const heldAt = names.findIndex((name) => idOf(name) === overtaking?.id);
  if (heldAt >= 0) names.splice(heldAt + overtaking.count, 0, ...names.splice(heldAt, 1));
  const byId = (describe) => Object.fromEntries(names.map((name, at) => [idOf(name), describe(name, at)]));
  const thread = {
    name: 'main',
    epochMs: 0,
    sites: { db: { api: 'connect', call: null, userCode: null, isBackground: false } },
    delays: overtaking ? { [overtaking.id]: 1 } : {},
    steps: names.map((name, atMs) => ({ id: idOf(name), lineage: name, kind: 'command', atMs })),
    turns: byId((_, at) => ({ number: at + 1, unanswered: names.slice(0, at).includes(slow) ? [names.indexOf(slow) + 1] : [] })),
    origins: byId((name) => ({
      command: { name, tables: [name.split(' ')[1]], onlyReads: name.startsWith('SELECT'), socket: name, turnsBefore: usual.indexOf(name) },
    })),
  };
  const ended = Number(names.indexOf('SELECT stock') < names.indexOf('UPDATE stock'));
  return { ended, failure: null, output: '', schedule: { seed: 0, threads: [thread], ended } };
}

async function explore(runner) {
  const never = () => false;
  const replay = async (schedule) => ({ ended: schedule.ended, output: '', schedule });
  const options = { seed: 0, maxRuns: 20, jobs: () => 1, isTimeUp: never, startShrinking: () => never, onProgress() {} };
  const exploration = new Exploration({ replay, ...runner }, options);
  await exploration.explore();
  return { runs: exploration.runs, cause: exploration.failure && translateText(exploration.failure.story.sentence) };
}

const race = ['UPDATE stock', 'SELECT stock'];
const shop = [...Array.from({ length: 30 }, (_, table) => [`UPDATE t${table}`, `SELECT t${table}`]).flat(), ...race];
const cause = 'It fails when SELECT stock reaches the server before UPDATE stock.';

it('holds a write of what was read before the writes of a seed', () => {
  const [first] = aimCommands(runOf(['INSERT users', 'SELECT users', 'SELECT stock once', ...race]));
  expect(first.statements).toEqual(race.map((name) => `main ${name}`));
});

it('prefers the commands that share a row if many share a table', async () => {
  const findRowConflicts = async () => (key) => key.includes('stock');
  expect(await explore({ run: async ({ overtaking }) => runOf(shop, overtaking), findRowConflicts })).toEqual({ runs: 5, cause });
});

it('names the two commands of a failure that a schedule without an aim has found', async () => {
  const byChance = { id: idOf('UPDATE stock'), count: 1 };
  const run = async ({ seed, overtaking }) => runOf(shop, seed === 0 ? overtaking : byChance);
  expect(await explore({ run })).toMatchObject({ cause });
});

it('tells one statement of two processes apart', () => {
  const inOrder = (...names) => {
    const threads = names.map((name, at) => {
      const [thread] = runOf(['UPDATE stock']).schedule.threads;
      thread.steps[0].dateMs = 1;
      thread.turns[idOf('UPDATE stock')].number = at + 1;
      return { ...thread, name };
    });
    return { schedule: { seed: 0, threads } };
  };
  const usual = inOrder('api', 'worker');
  expect(findSwappedAims(aimCommands(usual), usual, inOrder('worker', 'api'))).toHaveLength(1);
});

it('holds a command for as long as its rival has computed', () => {
  const run = runOf(race);
  for (const [at, step] of run.schedule.threads[0].steps.entries()) step.dateMs = at * 3000;
  expect(aimCommands(run)[0].maxMs).toBeGreaterThan(3000);
});

it('tries an aim again whose rival was too late', async () => {
  let aimed = 0;
  const run = async ({ overtaking }) => runOf(race, overtaking && ++aimed > 1 ? overtaking : undefined);
  expect(await explore({ run })).toEqual({ runs: 12, cause });
});

it('does not blame two commands that only bring the requests side by side for a later race', async () => {
  const run = async ({ overtaking, delays }) => {
    const result = runOf(['UPDATE visits', 'SELECT visits', ...race], overtaking);
    const isSideBySide = overtaking?.id === idOf('UPDATE visits') && overtaking.count > 0 && delays.main === undefined;
    const [thread] = result.schedule.threads;
    thread.steps.push({ id: 'db.answer#0', kind: 'data', cause: idOf('SELECT visits'), atMs: 9 });
    if (!isSideBySide) return result;
    thread.turns[idOf('UPDATE stock')].number = 5;
    return { ...result, ended: 1, schedule: { ...result.schedule, ended: 1 } };
  };
  expect(await explore({ run })).toEqual({ runs: 2, cause });
});

/** GET and SET share a connection, and each is written when its own input arrives. */
function sharedRunOf(names, failure) {
  const run = runOf([...names, 'SELECT stock']);
  const [thread] = run.schedule.threads;
  for (const name of names) {
    thread.steps.unshift({ id: `input of ${name}`, kind: 'data', atMs: 0 });
    thread.origins[idOf(name)].command.socket = 'redis';
    thread.turns[idOf(name)].writtenIn = `input of ${name}`;
  }
  return { ...run, failure };
}

it.each([
  ['names two commands that are enough', { racesLater: false }, true],
  ['names no commands whose senders race later', { racesLater: true }, false],
])('on a shared connection, it %s', async (_, { racesLater }, isNamed) => {
  const found = sharedRunOf(['GET', 'SET'], { signature: 'stale' });
  const aim = { delay: { thread: 'main', id: 'input of SET', ms: 1 }, command: orderedCommands(found.schedule)[1] };
  const run = async ({ delays }) => {
    if ('input of GET' in delays.main) return sharedRunOf(['SET', 'GET'], null);
    return racesLater ? { ...found, failure: null } : found;
  };
  expect((await findDecidingCommands(aim, found, run)) !== null).toBe(isNamed);
});

it('does not say that a command has reached the server first if it had no answer when the other one left', async () => {
  const found = await explore({ run: async ({ overtaking }) => runOf(race, overtaking, 'SELECT stock') });
  expect(found.cause).toContain('were not found');
});

it('a replay claims no order of commands that have left without the answer to an earlier one', () => {
  const names = ['DELETE carts', ...race];
  const describe = (recorded, replayed) => describeReplay({ ...recorded.schedule, failure: noFailure }, replayed, [{ address: 'db' }]);
  const slow = runOf(names, undefined, 'DELETE carts');
  expect(describe(slow, slow)).toContain('2 of them were sent before an earlier one had its reply');
  expect(describe(runOf(names), slow)).not.toContain('recorded order');
});

/** What the terminal gets from an early report with one explanation, and from the final one. */
function printInTurn(early, final) {
  const addedText = createGrowingText({ ...styleFor(process.stdout), width: 200 });
  const reportOf = (story, timelines) => {
    const failure = { seed: 0, error: 'sold twice', file: 'a.json', story, timelines };
    return { kind: 'failure', runs: 2, durationMs: 1, doubts: [], servers: [], failure };
  };
  return addedText(reportOf(early, null), false) + addedText(reportOf(final, { failing: 'a', passing: null, html: 'a.html' }), true);
}

const named = race.map((name) => ({ text: translatableText('{0}', name), place: null }));
const located = race.map((name, at) => ({ text: translatableText('{0} (a.js)', name), place: { file: 'a.js', line: at + 1, column: 1 } }));

it.each([
  ['with their lines', located],
  ['without lines', named],
])('prints the two commands once, %s', (_, events) => {
  const final = explainCommands(...events);
  expect(printInTurn(explainCommands(...named), final).match(/It fails.*\./g)).toEqual([translateText(final.sentence)]);
});

it('says what the traces add to a cause that is already printed', () => {
  const early = { sentence: translatableText('It fails when a timer is late.'), order: located, delays: [] };
  expect(printInTurn(early, explainStatements(...located))).toContain(
    'The traces show which statements cause the failure. It fails when UPDATE',
  );
});

it('names two commands of a program that passes only if both of its late writes are reordered', async () => {
  const usual = ['INSERT new', 'UPDATE new', 'INSERT old', 'UPDATE old'];
  const run = async ({ delays: { main: delays = {} }, overtaking }) => {
    const isHeld = (name) => (overtaking?.id === idOf(name) ? overtaking.count > 0 : idOf(name) in delays);
    const order = [usual.slice(0, 2), usual.slice(2)].flatMap((pair) => (isHeld(pair[0]) ? pair.toReversed() : pair));
    const { schedule } = runOf(order);
    const [thread] = schedule.threads;
    thread.delays = { ...delays, ...(overtaking && { [overtaking.id]: 1 }) };
    for (const name of usual)
      Object.assign(thread.origins[idOf(name)].command, { name: name.split(' ')[0], turnsBefore: usual.indexOf(name) });
    schedule.ended = Number(!isHeld('INSERT new') || !isHeld('INSERT old'));
    return { ended: schedule.ended, output: '', schedule };
  };
  expect(await explore({ run })).toMatchObject({ cause: 'It fails when INSERT reaches the server before UPDATE.' });
});
