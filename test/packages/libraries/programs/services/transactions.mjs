// Transactions with and without bugs; long because it has one of each. A comment names the case with a finding at its line, and the rule.

import { setTimeout as sleep } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { knexPool, mysqlPool, pgPool, postgresJs, runCases, stopSoon, stopWhen, times, unique } from './setup.mjs';

const accounts = unique('accounts');

async function withTable(db) {
  await db.query(`create table ${accounts} (id int primary key, cents int)`);
  await db.query(`insert into ${accounts} values (1, 0), (2, 0)`);
  return db;
}

async function inTransaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('begin'); // slowHolders: resource-exhausted
    await work(client);
    await client.query('commit');
  } catch (error) {
    await client.query('rollback');
    throw error;
  } finally {
    client.release();
  }
}

async function rateOf(db) {
  return await db.raw('select 1');
}

async function convert(db, isFixed) {
  await db.transaction(async (transaction) => {
    await transaction.raw('select pg_sleep(0.05)');
    await rateOf(isFixed ? transaction : db); // nestedKnex: deadlock
  });
}

function convertLater(db, isFixed) {
  return db.transaction(async (transaction) => {
    await transaction.raw('select pg_sleep(0.05)');
    await (isFixed ? transaction : db).raw('select 1'); // nestedKnexThen: deadlock
  });
}

function convertAtOnce(db) {
  return db.transaction(async () => {
    await db.raw('select 1'); // stoppedKnexThen: deadlock
  });
}

/** Like an ORM: its async functions put the `await`s of their callers on the stack. */
const ormOf = runInThisContext(
  `(pool) => ({
    async transaction(work, level) {
      const client = await pool.connect();
      await client.query('begin');
      if (level) await client.query('set transaction isolation level ' + level);
      try {
        return await work(client);
      } finally {
        await client.query('rollback');
        client.release();
      }
    },
  })`,
  '/node_modules/orm/index.js',
);

async function convertReturned(db, pool) {
  return db.transaction(async (client) => {
    await client.query('select pg_sleep(0.05)');
    await pool.query('select 2'); // nestedReturned: deadlock
  });
}

async function convertIsolated(db, pool) {
  return db.transaction(async () => {
    await pool.query('select 2'); // nestedIsolated: deadlock
  }, 'serializable');
}

async function convertNamed(db, pool) {
  async function lookUp() {
    await pool.query('select 2'); // nestedNamed: deadlock
  }
  return db.transaction(lookUp);
}

async function nestInOrm(convert) {
  const pool = await pgPool({ max: 2, connectionTimeoutMillis: 1000 });
  await Promise.allSettled([1, 2].map(() => convert(ormOf(pool), pool)));
  await pool.end();
}

async function charge(pool, seconds) {
  await pool.query(`update ${accounts} set cents = 1 from pg_sleep(${seconds}) where id = ${seconds > 0 ? 1 : 2}`);
}

async function deposit(client, id) {
  await client.query('begin'); // sharedClient: shared-transaction
  await client.query(`update ${accounts} set cents = cents + 1 where id = $1`, [id]);
  await client.query(id === 1 ? 'rollback' : 'commit');
}

async function withdraw(pool, cents) {
  const client = await pool.connect();
  try {
    await client.query('begin'); // releasedOpen: transaction-left-open
    await client.query(`update ${accounts} set cents = cents - $1 where id = 1`, [cents]);
    if (cents > 10) throw new Error('declined');
    await client.query('commit');
  } finally {
    client.release();
  }
}

async function reserve(db, isKnown) {
  const transaction = await db.transaction(); // leakedKnex: transaction-left-open
  if (!isKnown) return;
  await transaction.raw('select 1');
  await transaction.commit();
}

async function open(pool) {
  const client = await pool.connect();
  await client.query('begin');
  return client;
}

/** Like a queue of a package: it starts its timer, wraps the job, and aborts a signal that the job ignores. */
const withDeadline = new Function(
  'job',
  'value',
  `const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), 300);
  const aborted = new Promise((_, reject) => controller.signal.addEventListener('abort', reject));
  return Promise.race([aborted, (async () => job(value))()]).finally(() => clearTimeout(timer));`,
);

await runCases({
  async nestedKnex() {
    const db = await knexPool(2, { acquireConnectionTimeout: 1000 });
    await convert(db, false);
    await times(2, () => convert(db, false).catch(() => {}));
    await db.destroy();
  },
  async nestedKnexThen() {
    const db = await knexPool(2, { acquireConnectionTimeout: 1000 });
    Promise.allSettled([convertLater(db, false), convertLater(db, false)]).then(() => db.destroy());
  },
  async stoppedKnexThen() {
    const db = await knexPool(2);
    stopWhen(() => db.client.pool.numUsed() === 2 && db.client.pool.numPendingAcquires() === 2);
    Promise.all([convertAtOnce(db), convertAtOnce(db)]).then(() => db.destroy());
  },
  async nestedReturned() {
    await nestInOrm(convertReturned);
  },
  async nestedIsolated() {
    await nestInOrm(convertIsolated);
  },
  async nestedNamed() {
    await nestInOrm(convertNamed);
  },
  async endedClient() {
    const pool = await pgPool();
    const close = async () => {
      const client = await pool.connect();
      await client.end();
      await pool.end(); // endedClient: never-settled
    };
    close();
  },
  async keptClient() {
    const pool = await pgPool();
    stopSoon();
    await (await pool.connect()).query('select 3');
    await pool.end();
  },
  async fixedKnexThen() {
    const db = await knexPool(2);
    Promise.all([1, 2, 3].map(() => convertLater(db, true))).then(() => db.destroy());
  },
  async abortedInVain() {
    const pool = await withTable(await pgPool());
    for (const seconds of [1, 0]) await withDeadline((own) => charge(pool, own), seconds).catch(() => {}); // abortedInVain: continues-after-timeout
    await pool.end();
  },
  async nestedPg() {
    const pool = await pgPool({ max: 2 });
    stopSoon();
    await times(2, () =>
      inTransaction(pool, async () => {
        await pool.query('select 1'); // nestedPg: deadlock
      }),
    );
  },
  async nestedPostgresJs() {
    const sql = await postgresJs({ max: 1 });
    stopSoon();
    await sql.begin(async () => {
      await sql`select 1`; // nestedPostgresJs: deadlock
    });
  },
  async nestedMysql() {
    const pool = await mysqlPool({ connectionLimit: 2 });
    stopSoon();
    await times(2, async () => {
      const connection = await pool.getConnection();
      await connection.beginTransaction();
      await connection.execute('select ?', [1]);
      await pool.execute('select ?', [2]); // nestedMysql: deadlock
    });
  },
  async ownLock() {
    const pool = await withTable(await pgPool({ lock_timeout: 300 }));
    await inTransaction(pool, async (client) => {
      await client.query(`update ${accounts} set cents = 1`);
      await pool.query(`update ${accounts} set cents = 2`); // ownLock: deadlock
    }).catch(() => {});
  },
  async slowHolders() {
    const pool = await pgPool({ max: 2, connectionTimeoutMillis: 1000 });
    await times(3, () => inTransaction(pool, async () => await sleep(1500)).catch(() => {}));
  },
  async sharedClient() {
    const client = await (await withTable(await pgPool())).connect();
    await Promise.all([deposit(client, 1), deposit(client, 2)]);
    client.release();
  },
  async sharedMysql() {
    const connection = await (await withTable(await mysqlPool())).getConnection();
    await times(2, async () => {
      await connection.beginTransaction(); // sharedMysql: shared-transaction
      await connection.query(`update ${accounts} set cents = 1`);
      await connection.commit();
    });
    process.exit();
  },
  async undoneWrite() {
    const client = await (await withTable(await pgPool())).connect();
    const cancel = async () => {
      await client.query('begin');
      await client.query('select pg_sleep(0.01)');
      await client.query('rollback');
    };
    const log = async () => {
      await client.query(`insert into ${accounts} values (3, 0)`); // undoneWrite: shared-transaction
    };
    await Promise.all([cancel(), log()]);
    client.release();
  },
  async beginOnPool() {
    const pool = await pgPool({ max: 2 });
    await pool.query('begin'); // beginOnPool: shared-transaction
    const report = pool.query('select pg_sleep(0.3)');
    await pool.query('commit');
    await report;
    await pool.end();
  },
  async releasedOpen() {
    const pool = await withTable(await pgPool({ max: 1 }));
    await withdraw(pool, 20).catch(() => {});
    await withdraw(pool, 5);
  },
  async leakedKnex() {
    const db = await knexPool(2, { acquireConnectionTimeout: 1000 });
    for (const isKnown of [true, false, false, true]) await reserve(db, isKnown).catch(() => {});
    process.exit();
  },
  async forgotCommit() {
    const pool = await withTable(await pgPool());
    const save = async () => {
      const client = await pool.connect();
      await client.query('begin'); // forgotCommit: transaction-left-open
      await client.query(`update ${accounts} set cents = 1`);
      client.release();
    };
    await save();
    await pool.end();
  },

  async fixedKnex() {
    const db = await knexPool(2);
    await times(4, () => convert(db, true));
    await db.transaction(async (outer) => {
      await outer.transaction(async (inner) => await inner.raw('select 1'));
      await outer.transaction(() => Promise.reject(new Error('undo'))).catch(() => {});
    });
    await db.destroy();
  },
  async ownClients() {
    const pool = await withTable(await pgPool({ max: 2 }));
    await times(4, async (index) => {
      const client = await pool.connect();
      await deposit(client, 1 + (index % 2));
      client.release();
    });
    await times(4, async () => {
      const client = await open(pool);
      await client.query('select 1');
      await client.query('rollback');
      client.release();
    });
    const client = await pool.connect();
    await times(5, async () => await client.query('select 1'));
    client.release();
  },
  async closedAfterError() {
    const pool = await withTable(await pgPool());
    const client = await pool.connect();
    const save = async () => {
      try {
        await client.query('begin');
        await client.query(`insert into ${accounts} values (1, 0)`);
      } finally {
        client.release(true);
      }
    };
    await save().catch(() => {});
  },
  async busyPool() {
    const pool = await pgPool({ max: 2 });
    await times(8, () => inTransaction(pool, (client) => client.query('select pg_sleep(0.4)')));
  },
  async stoppedBusyPool() {
    const pool = await pgPool({ max: 2 });
    stopSoon();
    await times(40, () => inTransaction(pool, (client) => client.query('select pg_sleep(0.3)')));
  },
  async lockWait() {
    const pool = await withTable(await pgPool());
    await times(3, () => inTransaction(pool, (client) => client.query(`update ${accounts} set cents = 1; select pg_sleep(0.6)`)));
  },
  async secondPool() {
    const [pool, audit] = [await pgPool({ max: 2 }), await pgPool({ max: 1 })];
    await times(2, () => inTransaction(pool, async () => await audit.query('select pg_sleep(0.7)')));
  },
  async stoppedInPause() {
    const pool = await pgPool({ max: 2 });
    stopSoon();
    await times(2, () => inTransaction(pool, async () => await sleep(60_000)));
  },
  async healthyPostgresJs() {
    const sql = await postgresJs({ max: 2 });
    await times(6, () => sql.begin(async (transaction) => await transaction.savepoint((inner) => inner`select ${1}::int`)));
    await sql.end();
  },
  async healthyMysql() {
    const pool = await withTable(await mysqlPool({ connectionLimit: 2 }));
    await times(6, async (index) => {
      const connection = await pool.getConnection();
      await deposit({ query: (text, values) => connection.execute(text.replace('$1', '?'), values) }, 1 + (index % 2));
      connection.release();
    });
    await pool.end();
  },
});
