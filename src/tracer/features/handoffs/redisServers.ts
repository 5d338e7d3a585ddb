// Tells the servers of Redis apart by the options of a client. Two programs can name one host differently, so only its port counts.

import { dataProperty } from '../../base/properties.ts';

export interface RedisServer {
  readonly port: string;
  /** Publications don't depend on it. */
  readonly database: string;
}

export const unknownPort = 'unknown';

/** `options`: of ioredis or node-redis, or a client of ioredis. */
export function redisServerOf(given: unknown): RedisServer {
  const options = dataProperty(given, 'options') ?? given;
  const url = dataProperty(options, 'url');
  const inUrl = typeof url === 'string' ? /(?::(\d+))?(?:\/(\d*))?(?:\?.*)?$/.exec(url) : null;
  const port = dataProperty(options, 'port') ?? dataProperty(dataProperty(options, 'socket'), 'port') ?? inUrl?.[1];
  const database = dataProperty(options, 'db') ?? dataProperty(options, 'database') ?? inUrl?.[2];
  return { port: `${port || 6379}`, database: `${database || 0}` };
}

export function redisDatabaseOf(options: unknown): string {
  const { port, database } = redisServerOf(options);
  return `${port}/${database}`;
}
