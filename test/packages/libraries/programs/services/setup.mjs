// The servers of a test, and what its programs share. A program exports its cases, and runs those that its arguments name.

import { setTimeout as sleep } from 'node:timers/promises';

export const { postgres, redis, mysql, mongodb } = JSON.parse(process.env.SERVICES);

export async function pgPool(options) {
  const { default: pg } = await import('pg');
  return new pg.Pool({ ...postgres, allowExitOnIdle: true, ...options });
}

export async function knexPool(max, options) {
  const { default: knex } = await import('knex');
  return knex({ client: 'pg', connection: postgres, pool: { min: 0, max }, ...options });
}

export async function postgresJs(options) {
  const { default: connect } = await import('postgres');
  return connect({ ...postgres, onnotice() {}, ...options });
}

export async function mysqlPool(options) {
  const { createPool } = await import('mysql2/promise');
  return createPool({ ...mysql, ...options });
}

export async function mariadbPool(options) {
  const { createPool } = await import('mariadb');
  return createPool({ ...mysql, ...options });
}

export async function ioredis(options) {
  const { default: Redis } = await import('ioredis');
  return new Redis({ ...redis, ...options });
}

export async function nodeRedis(options) {
  const { createClient } = await import('redis');
  return await createClient({ socket: redis, ...options }).connect();
}

/** A name that no other run uses. */
export const unique = (name) => `${name}_${process.pid}`;

export const times = (length, call) => Promise.all(Array.from({ length }, (_, index) => call(index)));

/** Stops a program that is about to hang, as its user would. */
export function stopSoon() {
  sleep(2000).then(() => process.kill(process.pid, 'SIGTERM'));
}

/** Counts from the moment at which the program hangs, because the rules ignore a wait of less than a second. */
export function stopWhen(isStuck) {
  const timer = setInterval(() => {
    if (!isStuck()) return;
    clearInterval(timer);
    stopSoon();
  }, 20);
}

export async function runCases(cases) {
  for (const name of process.argv.slice(2)) await cases[name]();
}
