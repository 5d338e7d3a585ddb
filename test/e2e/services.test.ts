// Traces clients of real Postgres and Redis servers. The soak test `services` has further clients, servers and bugs.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { callsOf } from '../../src/analysis/services/commandCalls.ts';
import { commandsOf, hasFailed, nameOf } from '../../src/analysis/services/commandFacts.ts';
import { describeServiceWait, serviceWaitOf } from '../../src/analysis/services/serviceWaits.ts';
import { createCheckReport } from '../../src/cli/check/checkReport.ts';
import { translateText } from '../../src/text/translate.ts';
import { type CaseOptions, checkBroker, checkClients, checkExplanation, checkFindings, recordCases } from '../support/serviceCases.ts';
import { findProgram, host, type ServiceServer, startPostgres, startRedis } from '../support/serviceServers.ts';
import { makeFolder } from './support/runs.ts';

describe.skipIf(!findProgram('postgres') || !findProgram('redis-server'))('with Postgres and Redis', () => {
  let servers: readonly ServiceServer[] = [];
  let options: CaseOptions;
  beforeAll(async () => {
    servers = await Promise.all([startPostgres(), startRedis()]);
    const services = { postgres: { host, port: servers[0]!.port, user: 'postgres' }, redis: { host, port: servers[1]!.port } };
    options = { services, folder: makeFolder() };
  }, 120_000);
  afterAll(() => Promise.all(servers.map((server) => server.stop())));

  it('gives each command to its call, and records no secret', () => checkClients(['pgPool', 'postgresJs', 'ioredis'], options));

  it('finds a nested acquisition, and nothing in its corrected twin', () =>
    checkFindings('transactions', ['fixedKnex', 'nestedKnex', 'nestedKnexThen'], options));

  it('names the connection that a closing pool waits for', () => checkExplanation('endedClient', options));

  it('finds a query for each row, and a queue in a pool', () => checkFindings('loads', ['queryPerRow', 'queuedInPool'], options));

  it('links jobs and publications across processes', () => checkBroker(options));

  it('names the command and the line that a run has waited for', async () => {
    const { trace } = await recordCases('loads', ['slowStatement'], options);
    expect(createCheckReport(trace, null).criticalPath).toContainEqual(
      expect.objectContaining({ name: 'archive', detail: 'for Postgres SELECT pg_am' }),
    );
  });

  it('splits a slow wait at level watch, and records failures there without names', async () => {
    const { trace } = await recordCases('loads', ['slowQuery'], { ...options, level: 'watch', recordsNames: false });
    const texts = [...callsOf(trace).byWait.keys()].map((wait) => translateText(describeServiceWait(trace, serviceWaitOf(trace, wait)!)));
    expect(texts).toContainEqual(expect.stringMatching(/^Postgres command \(.* queued in the library, .* at the server\)$/));
    const failed = commandsOf(trace).filter((command) => hasFailed(trace, command));
    expect(failed.map((command) => nameOf(trace, command))).toEqual(['Postgres command']);
  });
});
