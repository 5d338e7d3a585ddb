// Runs two calls in a given order of their statements, and then in both serial orders. It prints whether the first run is serializable:
// whether one of the serial runs has read the same rows, and has left the same table.

import { setTimeout as sleep } from 'node:timers/promises';

/** A statement that takes longer probably waits for a lock. A wrong guess only gives another order. */
const blockedMs = 150;
const columns = 'id int PRIMARY KEY, org int, mail varchar(20), n int, guest varchar(20)';
const rows = "(1, 7, 'a', 100, NULL), (2, 7, 'b', 100, NULL), (3, 8, 'a', 30, NULL)";

/**
 * @param connect - resolves with `{ query, isRetryable, close }`. `query` takes `?` for a parameter, and returns rows
 * @param scenarios - `{ name, order, begin, calls }`. `order` has 0 or 1 for each statement, and `begin` the statements that start the
 *   transaction of each call, if any. A call gets `query` and the name of the table
 */
export async function runScenarios(connect, scenarios) {
  const connections = [await connect(), await connect()];
  for (const scenario of scenarios) {
    const { name } = scenario;
    const actual = await outcomeOf(connections, scenario, name, (run) => inOrder(scenario.order, run));
    const serial = [];
    for (const first of [0, 1]) serial.push(await outcomeOf(connections, scenario, `${name}_${first}`, (run) => inTurn(first, run)));
    console.log(name, serial.includes(actual) ? 'serializable' : 'anomaly');
  }
  for (const { close } of connections) await close();
}

async function outcomeOf(connections, { begin, calls }, table, schedule) {
  const [{ query }] = connections;
  await query(`DROP TABLE IF EXISTS ${table}`);
  await query(`CREATE TABLE ${table} (${columns})`);
  await query(`INSERT INTO ${table} VALUES ${rows}`);
  const reads = await schedule((side, gate) => runCall(connections[side], begin[side], (sql) => calls[side](sql, table), gate));
  return JSON.stringify([reads, await query(`SELECT * FROM ${table} ORDER BY id`)]);
}

/** Repeats a transaction that the server has aborted. Returns what the last attempt has read. */
async function runCall({ query, isRetryable }, begin, call, gate) {
  for (;;) {
    const reads = [];
    const send = async (sql, values) => {
      const finish = await gate.enter();
      try {
        const result = await query(sql, values);
        if (sql.startsWith('SELECT')) reads.push(result);
        return result;
      } finally {
        finish();
      }
    };
    try {
      for (const sql of begin) await query(sql);
      const ending = await call(send);
      if (begin.length > 0) await send(ending === 'ROLLBACK' ? ending : 'COMMIT');
      return reads;
    } catch (error) {
      if (!isRetryable(error)) throw error;
      await query('ROLLBACK');
      await gate.untilOtherHasEnded();
    }
  }
}

async function inTurn(first, run) {
  const open = { enter: () => () => {} };
  const reads = [];
  for (const side of [first, 1 - first]) reads[side] = await run(side, open);
  return reads;
}

/** Once the order is used up, or a call is aborted, all statements are sent at once. */
async function inOrder(order, run) {
  const signal = () => Promise.withResolvers();
  const turns = [...order].map((side) => ({ side: Number(side), start: signal(), end: signal() }));
  const rest = signal();
  const endings = [];
  const gateOf = (side) => {
    const own = turns.filter((turn) => turn.side === side);
    return {
      async enter() {
        const turn = own.shift();
        await Promise.race([rest.promise, ...(turn ? [turn.start.promise] : [])]);
        return () => turn?.end.resolve();
      },
      untilOtherHasEnded() {
        rest.resolve();
        return endings[1 - side];
      },
    };
  };
  for (const side of [0, 1]) endings.push(run(side, gateOf(side)));
  for (const { side, start, end } of turns) {
    start.resolve();
    await Promise.race([end.promise, endings[side], sleep(blockedMs, undefined, { ref: false })]);
  }
  rest.resolve();
  return Promise.all(endings);
}
