// Traces the clients in test/packages/libraries against Postgres, Redis, MariaDB and MongoDB, also over TLS and Unix sockets, and all their bugs and twins.

import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkContents, contentsOfCase } from '../../support/commandContents.ts';
import { checkRaces } from '../../support/databaseRaces.ts';
import { checkMappers } from '../../support/mapperCases.ts';
import {
  checkBroker,
  checkClients,
  checkExplanation,
  checkFindings,
  checkOutcomes,
  explanations,
  serviceFolder,
} from '../../support/serviceCases.ts';
import {
  findProgram,
  host,
  type ServiceServer,
  startMariaDb,
  startMongoDb,
  startPostgres,
  startRedis,
} from '../../support/serviceServers.ts';
import { falseAmong, judgeAnomalies, judgeGenerated, levelsOf } from '../../support/transactionPrograms.ts';
import { attempt, type SoakResult } from '../soak.ts';

const root = join(import.meta.dirname, '../../..');
const ssl = { rejectUnauthorized: false };

/** Returns the path of `mongod`, which Debian does not have. */
function install(): string {
  for (const need of ['libraries', 'mappers', 'redis', 'postgres'])
    execFileSync(process.execPath, [join(root, 'scripts/provide.mjs'), need], { cwd: root });
  if (!findProgram('mariadbd')) execFileSync('apt-get', ['install', '-y', '-qq', '--no-install-recommends', 'mariadb-server']);
  const prefix = join(root, 'build/mongodb');
  const found = findProgram('mongod') ?? [join(prefix, 'bin/mongod')].find(existsSync);
  if (found === undefined) execFileSync('micromamba', ['create', '-y', '-q', '-p', prefix, '-c', 'conda-forge', 'mongodb']);
  return found ?? join(prefix, 'bin/mongod');
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const mongod = install();
  const folder = mkdtempSync(join(tmpdir(), 'services-soak-'));
  const servers: ServiceServer[] = [];
  try {
    for (const start of [() => startPostgres(true), () => startRedis(), () => startRedis(true), startMariaDb, () => startMongoDb(mongod)])
      servers.push(await start());
    yield* checkAll(servers, folder);
  } finally {
    await Promise.all(servers.map((server) => server.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

async function* checkAll(
  [postgres, redis, redisTls, mysql, mongodb]: readonly ServiceServer[],
  folder: string,
): AsyncGenerator<SoakResult, void> {
  const services = {
    postgres: { host, port: postgres!.port, user: 'postgres' },
    redis: { host, port: redis!.port },
    mysql: { host, port: mysql!.port, user: 'root', database: 'test' },
    mongodb: { url: `mongodb://${host}:${mongodb!.port}` },
  };
  for (const name of ['mysql', 'mongodb'])
    yield await attempt(`races in ${name}`, async () => void (await checkRaces(name, { services, folder })));
  yield* checkTransactions({ services, folder });
  const path = join(redis!.folder, 'redis.sock');
  const variants: Readonly<Record<string, readonly object[]>> = {
    pgPool: [{}, { ssl }, { host: postgres!.folder }],
    pgClient: [{}],
    knex: [{}],
    postgresJs: [{}, { ssl }, { onread: false }, { prepare: false }],
    ioredis: [{}, { protocol: 2 }, { enableAutoPipelining: true }, { port: redisTls!.port, tls: ssl }, { path }],
    nodeRedis: [{}, { RESP: 2 }, { socket: { host, port: redisTls!.port, tls: true, ...ssl } }, { socket: { path } }],
    mysql: [{}, { ssl }, { socketPath: join(mysql!.folder, 'mysql.sock') }],
    mariadb: [{}, { ssl }, { keepEof: true }, { pipelining: false }],
    mongodb: [{}],
  };
  for (const [name, clients] of Object.entries(variants))
    for (const client of clients)
      yield await attempt(`${name} ${JSON.stringify(client)}`, () => checkClients([name], { services, folder, client }));
  yield await attempt('mongoose', () => checkMappers(['mongoose'], services));
  for (const name of Object.keys(contentsOfCase))
    yield await attempt(`contents of ${name}`, () => checkContents(name, { services, folder }));
  yield await attempt('broker', () => checkBroker({ services, folder }));
  for (const name of Object.keys(explanations))
    yield await attempt(`explanation of ${name}`, () => checkExplanation(name, { services, folder }));
  for (const name of casesOf('outcomes')) yield await attempt(`outcomes of ${name}`, () => checkOutcomes(name, { services, folder }));
  for (const program of ['transactions', 'loads'])
    for (const name of casesOf(program)) yield await attempt(name, () => checkFindings(program, [name], { services, folder }));
}

/** The targets: no warning about a serializable run, and 50 of the 54 anomalies that the two servers allow are told. */
async function* checkTransactions(options): AsyncGenerator<SoakResult, void> {
  const seed = Number(process.env.SOAK_SEED ?? randomInt(2 ** 31));
  const ofHermitage = [];
  for (const server of ['postgres', 'mysql']) {
    for (const level of levelsOf[server]) ofHermitage.push(...(await judgeAnomalies(server, level, options)));
    const generated = await judgeGenerated(server, seed, 300, options);
    const wrong = falseAmong(generated).map(({ source }) => `\n${source}`);
    yield {
      text: `generated transactions in ${server}, SOAK_SEED=${seed}: ${countTold(generated)}${wrong}`,
      hasPassed: wrong.length === 0,
    };
  }
  const told = ofHermitage.filter((each) => each.truth === 'anomaly' && each.told !== 'nothing');
  yield { text: `anomalies of Hermitage: ${countTold(ofHermitage)}`, hasPassed: told.length >= 50 && falseAmong(ofHermitage).length === 0 };
}

function countTold(results): string {
  const counts = Object.entries(Object.groupBy(results, ({ truth, told }) => `${truth} with ${told}`));
  return counts.map(([name, alike]) => `${alike.length} ${name}`).join(', ');
}

function casesOf(program: string): readonly string[] {
  const source = readFileSync(join(serviceFolder, `${program}.mjs`), 'utf8');
  return Array.from(source.matchAll(/^ {2}async (\w+)\(\) \{$/gm), ([, name]) => name!);
}
