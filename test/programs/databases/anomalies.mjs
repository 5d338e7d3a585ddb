// The anomalies that isolation levels allow, under the names of Adya and of Martin Kleppmann's Hermitage. See interleave.mjs.

const numberOf = async (query, table, id) => (await query(`SELECT n FROM ${table} WHERE id = ?`, [id]))[0].n;

async function transfer(query, table) {
  await query(`UPDATE ${table} SET n = n - 10 WHERE id = 1`);
  await query(`UPDATE ${table} SET n = n + 10 WHERE id = 2`);
}

const both = (call) => [1, 2].map((own) => (query, table) => call(query, table, own));

/** By name: the order of the statements, with those that end the transactions, and the two calls. */
export const anomalies = {
  p4: [
    '010011',
    both(async (query, table, own) => {
      const old = await numberOf(query, table, 1);
      await query(`UPDATE ${table} SET n = ? WHERE id = 1`, [old + own]);
    }),
  ],
  p4_old_snapshot: [
    '10000111',
    both(async (query, table, own) => {
      await numberOf(query, table, 3);
      const old = await numberOf(query, table, 1);
      await query(`UPDATE ${table} SET n = ? WHERE id = 1`, [old + own]);
    }),
  ],
  g_single_read: ['011100', [async (query, table) => (await numberOf(query, table, 1)) + (await numberOf(query, table, 2)), transfer]],
  g_single_stored: [
    '0111000',
    [
      async (query, table) => {
        const left = await numberOf(query, table, 1);
        const right = await numberOf(query, table, 2);
        await query(`UPDATE ${table} SET n = ? WHERE id = 3`, [left + right]);
      },
      transfer,
    ],
  ],
  g_single_delete: [
    '011100',
    [
      async (query, table) => {
        const old = await numberOf(query, table, 1);
        await query(`DELETE FROM ${table} WHERE n = ?`, [old]);
      },
      transfer,
    ],
  ],
  pmp_read: [
    '01100',
    [
      async (query, table) => {
        await query(`SELECT count(*) AS members FROM ${table} WHERE org = 7`);
        await query(`SELECT id FROM ${table} WHERE org = 7 ORDER BY id`);
      },
      (query, table) => query(`INSERT INTO ${table} (id, org) VALUES (4, 7)`),
    ],
  ],
  pmp_write: [
    '011011',
    [
      (query, table) => query(`UPDATE ${table} SET n = n + 70`),
      async (query, table) => {
        const found = await query(`SELECT id FROM ${table} WHERE n = 30`);
        if (found.length > 0) await query(`DELETE FROM ${table} WHERE n = 30`);
      },
    ],
  ],
  g2_item_list: [
    '010101',
    both(async (query, table, own) => {
      const [left, right] = await query(`SELECT id, n FROM ${table} WHERE id IN (1, 2) ORDER BY id`);
      if (left.n + right.n >= 150) await query(`UPDATE ${table} SET n = n - 150 WHERE id = ?`, [own]);
    }),
  ],
  g2_item_reads: [
    '00110101',
    both(async (query, table, own) => {
      const mine = await numberOf(query, table, own);
      const other = await numberOf(query, table, 3 - own);
      if (mine + other >= 150) await query(`UPDATE ${table} SET n = n - 150 WHERE id = ?`, [own]);
    }),
  ],
  g2_item_sum: [
    '010101',
    both(async (query, table, own) => {
      const [{ funds }] = await query(`SELECT sum(n) AS funds FROM ${table} WHERE org = 7`);
      if (funds >= 150) await query(`UPDATE ${table} SET n = n - 150 WHERE id = ?`, [own]);
    }),
  ],
  g2_key: [
    '010101',
    both(async (query, table, own) => {
      const found = await query(`SELECT id FROM ${table} WHERE mail = 'c'`);
      if (found.length === 0) await query(`INSERT INTO ${table} (id, mail) VALUES (?, 'c')`, [10 + own]);
    }),
  ],
  g2_expression: [
    '010101',
    both(async (query, table, own) => {
      const found = await query(`SELECT id FROM ${table} WHERE n % 7 = 0`);
      if (found.length === 0) await query(`INSERT INTO ${table} (id, n) VALUES (?, ?)`, [10 + own, 21 * own]);
    }),
  ],
  g2_range: [
    '010101',
    both(async (query, table, own) => {
      const near = await query(`SELECT id FROM ${table} WHERE org = 9 AND n > ? AND n < ?`, [own - 5, own + 5]);
      if (near.length === 0) await query(`INSERT INTO ${table} (id, org, n) VALUES (?, 9, ?)`, [10 + own, own]);
    }),
  ],
  g2_late_lock: [
    '1000001111',
    both(async (query, table, own) => {
      await numberOf(query, table, 3);
      await query(`SELECT id FROM ${table} WHERE id = 1 FOR UPDATE`);
      const found = await query(`SELECT id FROM ${table} WHERE mail = 'c'`);
      if (found.length === 0) await query(`INSERT INTO ${table} (id, mail) VALUES (?, 'c')`, [10 + own]);
    }),
  ],
  g1a: [
    '01011',
    [
      (query, table) => query(`UPDATE ${table} SET n = 5 WHERE id = 1`).then(() => 'ROLLBACK'),
      async (query, table) => {
        const seen = await numberOf(query, table, 1);
        await query(`UPDATE ${table} SET n = ? WHERE id = 2`, [seen + 1]);
      },
    ],
  ],
};
