// Traces clients of real Postgres and Redis servers. unit/recorded/services.test.ts has the analyses, and the soak test `services` has more.

import { afterAll, beforeAll, describe, it } from 'vitest';
import { makeFolder } from '../../e2e/support/runs.ts';
import { checkContents } from '../../support/commandContents.ts';
import { checkEarlyError, checkMappers } from '../../support/mapperCases.ts';
import { type CaseOptions, checkBroker, checkClients, checkExplanation, checkFindings } from '../../support/serviceCases.ts';
import { findProgram, host, type ServiceServer, startPostgres, startRedis } from '../../support/serviceServers.ts';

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

  it('gives each command of a mapper its line, its wait and its request', { timeout: 180_000 }, () =>
    checkMappers(['prisma', 'drizzle', 'knex', 'kysely', 'sequelize', 'typeorm', 'pg'], options.services),
  );

  it.each(['pg', 'postgresJs', 'ioredis'])('records shapes and hashes, and no value, with %s', (name) => checkContents(name, options));

  it('gives a failed statement its wait, although its rollback is queued before its answer ends', () => checkEarlyError(options.services));

  it('finds a nested acquisition, and nothing in its corrected twin', () =>
    checkFindings('transactions', ['fixedKnex', 'nestedKnex', 'nestedKnexThen'], options));

  it('names the connection that a closing pool waits for', () => checkExplanation('endedClient', options));

  it('finds a query for each row, and a queue in a pool', () => checkFindings('loads', ['queryPerRow', 'queuedInPool'], options));

  it('links jobs and publications across processes', () => checkBroker(options));
});
