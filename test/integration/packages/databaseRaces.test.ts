// Races and locks in real Postgres and Redis servers. The soak test `services` has MySQL and MongoDB.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { commandsOf, sentAt } from '../../../src/analysis/attribution/commandFacts.ts';
import { describeCutSearches } from '../../../src/analysis/cutSearches.ts';
import { lockHolders, withLockHolder } from '../../../src/analysis/databases/locks/rowLocks.ts';
import { historiesAtLine } from '../../../src/analysis/left/describeHistory.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { makeFolder } from '../../e2e/support/runs.ts';
import { checkRaces } from '../../support/databaseRaces.ts';
import { recordCases } from '../../support/serviceCases.ts';
import { findProgram, host, startPostgres, startRedis } from '../../support/serviceServers.ts';
import { judgeAnomalies } from '../../support/transactionPrograms.ts';

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  let servers = [];
  let options = {};
  beforeAll(async () => {
    servers = await Promise.all([startPostgres(), startRedis()]);
    const services = { postgres: { host, port: servers[0].port, user: 'postgres' }, redis: { host, port: servers[1].port } };
    options = { services, folder: makeFolder() };
  }, 120_000);
  afterAll(() => Promise.all(servers.map((server) => server.stop())));

  it('tells the races of SQL and no look-alike, and both transactions of a deadlock', async () => {
    const { cycle, location } = collectFindings(await checkRaces('postgres', options)).find(({ rule }) => rule === 'deadlock');
    const party = { holds: { location: { line: location.line - 2 } }, wants: { location } };
    expect(cycle).toMatchObject([party, party]);
  });

  it('tells each anomaly that Postgres allows with a snapshot, and nothing about the others', async () => {
    const results = await judgeAnomalies('postgres', 'REPEATABLE READ', options);
    expect(results.filter(({ truth }) => truth === 'anomaly').length).toBeGreaterThan(5);
    expect(results.filter(({ truth, told }) => (truth === 'anomaly') === (told === 'nothing'))).toEqual([]);
  });

  it('warns neither of an upsert that adds, nor of an insert in both branches, nor of a queue that skips locked rows', async () => {
    const { trace } = await recordCases('races', ['remedies'], options);
    const races = collectFindings(trace).filter(({ rule }) => rule === 'read-await-write');
    expect(races.map(({ severity }) => severity)).toContain('information');
    expect(races.filter(({ severity }) => severity !== 'information')).toEqual([]);
  });

  it('warns only if the sessions of both calls see the same rows, and says so if that is unknown', async () => {
    const trace = await checkRaces('sessions', options);
    expect(describeCutSearches(trace)).toEqual([expect.stringContaining('their sessions differ')]);
  });

  it('knows the retry of a deadlock by its call, and not by its values', async () => {
    const findings = collectFindings(await checkRaces('retries', options));
    expect(findings.filter(({ rule }) => rule === 'deadlock').map(({ severity }) => severity)).toEqual(['warning', 'information']);
  });

  it('takes the transaction that has the row for the holder, and not one that has another row', async () => {
    const trace = await checkRaces('twoHolders', options);
    const [, holder, blocked] = commandsOf(trace).filter(({ content }) => content?.shape.startsWith('UPDATE'));
    expect(lockHolders(trace, blocked, sentAt(trace, blocked)).map(({ commands }) => commands[0])).toEqual([holder]);
  });

  it('tells the races of Redis, and has the history of a key', async () => {
    const trace = await checkRaces('redis', options);
    const { location } = collectFindings(trace).find(({ message }) => message.english.includes('An update'));
    const [{ steps }] = historiesAtLine(trace, ({ line }) => line === location.line).things;
    expect(steps.map(({ message }) => translateText(message).split(' ')[1])).toEqual([
      'GET',
      'GET',
      'SET',
      'SET',
      'GET',
      'GET',
      'DEL',
      'DEL',
    ]);
    expect(describeCutSearches(trace)).toEqual([expect.stringContaining('no known call')]);
  });

  it('names the call that has held the row of a statement', async () => {
    const trace = await checkRaces('heldRow', options);
    const update = commandsOf(trace).find(({ content }) => content?.shape.startsWith('UPDATE'));
    const { message } = withLockHolder(trace, { message: '', related: [] }, update);
    expect(translateText(message)).toContain('A transaction of ship held a lock on its row');
  });
});
