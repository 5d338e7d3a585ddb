// Two calls of each job overlap in a SQL database. A comment has the start of the finding that its line must get; no other line gets one.
// `overlap` stands for a cycle without any sign that a write has relied on a read.

const tables = [
  'accounts (id int PRIMARY KEY, email varchar(20), balance int, note varchar(20), guest varchar(20), seen varchar(30), done int)',
  'tags (name varchar(20), post int)',
  'names (name varchar(20) PRIMARY KEY)',
  'bills (number int)',
  'stays (room int, begins int, ends int)',
  'wallets (id int, coins int, gems int, CHECK (coins >= 0))',
];

/** `query` takes `?` for a parameter, and returns rows. */
export async function runRaces(query) {
  for (const table of tables) await query(`CREATE TABLE ${table}`);
  await query('INSERT INTO wallets VALUES (1, 200, 100)');
  const countOf = async (post) => Number((await query('SELECT count(*) AS n FROM tags WHERE post = ?', [post]))[0].n);
  const isUnused = async (post) => (await countOf(post)) === 0;
  const find = async (id) => (await query('SELECT * FROM accounts WHERE id = ?', [id]))[0];
  const balanceOf = async (id) => (await find(id)).balance;
  const store = (id, balance) => query('UPDATE accounts SET balance = ? WHERE id = ?', [balance, id]);
  const save = ({ id, note, guest }) => query('UPDATE accounts SET note = ?, guest = ? WHERE id = ?', [note, guest, id]);
  const [stored, moved, paid] = [1, 2, 3].map(() => Promise.withResolvers());
  const jobs = {
    async lostUpdate(n, both) {
      const [{ id, balance }] = await query("SELECT id, balance FROM accounts WHERE email = 'a'");
      await both();
      await query('UPDATE accounts SET balance = ? WHERE id = ?', [balance + n, id]); // error: An update of accounts.balance was lost
    },
    async lostInHelpers(n, both) {
      const sum = n + (await balanceOf(1));
      await both();
      await store(1, sum); // error: An update of accounts.balance was lost
    },
    async wholeRowInHelper(n, both) {
      const add = (account) => account.balance + n;
      const sum = add(await find(1));
      await both();
      await store(1, sum); // information: An update of accounts.balance
    },
    async rowInCallee(n, both) {
      const add = async (account) => void (await store(1, account.balance + n));
      const account = await find(1);
      await both();
      await add(account); // information: An update of accounts.balance
    },
    async wholeRow(n, both) {
      const account = await find(1);
      await both();
      await save({ ...account, [n === 1 ? 'note' : 'guest']: 'new' }); // error: An update of accounts.
    },
    async overdraft(_, both) {
      if ((await balanceOf(1)) < 80) return;
      await both();
      await query('UPDATE accounts SET balance = balance - 80 WHERE id = 1'); // warning: A check of accounts.balance
    },
    async seat(n, both) {
      if ((await find(1)).guest) return;
      await both();
      await query('UPDATE accounts SET guest = ? WHERE id = 1', [`guest ${n}`]); // error: A check of accounts.guest
    },
    async claim(_, both) {
      const [job] = await query('SELECT id FROM accounts WHERE done = 0 ORDER BY id LIMIT 1');
      await both();
      await query('UPDATE accounts SET done = 1 WHERE id = ?', [job.id]); // error: A check of accounts.done
      await query('INSERT INTO bills (number) VALUES (?)', [job.id]);
    },
    async firstSight(n, both) {
      if ((await find(1)).seen) return;
      await both();
      await query('UPDATE accounts SET seen = ? WHERE id = 1', [`2020-01-0${n} 10:00:00`]); // information: A check of accounts.seen
    },
    async duplicate(_, both) {
      const rows = await query('SELECT post FROM tags WHERE name = ?', ['red']);
      await both();
      if (rows.length === 0) await query('INSERT INTO tags (name) VALUES (?)', ['red']); // error: Two calls passed the check
    },
    async nextNumber(_, both) {
      const [{ top }] = await query('SELECT max(number) AS top FROM bills');
      await both();
      await query('INSERT INTO bills (number) VALUES (?)', [top + 1]); // error: Two calls computed
    },
    async skew(n, both) {
      const [{ free }] = await query('SELECT count(*) AS free FROM accounts WHERE done = 0');
      await both();
      if (free > 1) await query('UPDATE accounts SET done = 1 WHERE id = ?', [n]); // warning: Write skew
    },
    async voucher(n, both) {
      if (!(await find(2))) return;
      await both();
      await query('DELETE FROM accounts WHERE id = 2'); // error: Two calls acted
      await query('INSERT INTO bills (number) VALUES (?)', [n]);
    },
    async webhook(_, both) {
      if ((await query("SELECT name FROM names WHERE name = 'event'")).length > 0) return;
      await both();
      await query('UPDATE accounts SET balance = balance + 5 WHERE id = 1');
      await query("INSERT INTO names (name) VALUES ('event')").catch(() => {}); // error: Two calls acted
    },
    async total(n, both) {
      if (n === 2) await both();
      await query("INSERT INTO tags (name, post) VALUES ('vote', 9)");
      const [{ votes }] = await query('SELECT count(*) AS votes FROM tags WHERE post = 9');
      if (n === 1) await both().then(() => stored.promise);
      await store(1, votes); // error: UPDATE accounts stored a stale result
      stored.resolve();
    },
    async joined(_, both) {
      const [{ sum }] = await query('SELECT sum(balance) AS sum FROM accounts a JOIN tags t ON t.name = a.email AND t.post = 5');
      await both();
      if (sum < 100) await query("INSERT INTO tags (name, post) VALUES ('a', 5)"); // warning: Two calls passed the check
    },
    async updateOrInsert(n, both) {
      const answer = await query("UPDATE tags SET post = ? WHERE name = 'blue'", [n]);
      await both();
      if (!answer.changes) await query("INSERT INTO tags (name, post) VALUES ('blue', ?)", [n]); // error: Two calls passed the check
    },
    async limitOfTwoRows(n, both) {
      const [{ funds }] = await query('SELECT sum(balance) AS funds FROM accounts WHERE id IN (1, 2)');
      await both();
      if (funds >= 150) await query('UPDATE accounts SET balance = balance - 150 WHERE id = ?', [n]); // error: Write skew
    },
    async sumOfTwoStates(n, both) {
      if (n === 2) {
        await both();
        for (const id of [1, 2]) await store(id, 100 + 7 * (2 * id - 3));
        return moved.resolve();
      }
      const first = await balanceOf(1);
      await both().then(() => moved.promise);
      const second = await balanceOf(2);
      await query('INSERT INTO bills (number) VALUES (?)', [first + second]); // error: Read skew
    },
    async sameNights(_, both) {
      const clashes = await query('SELECT room FROM stays WHERE room = 1 AND begins < ? AND ends > ?', [12, 10]);
      await both();
      if (clashes.length === 0) await query('INSERT INTO stays (room, begins, ends) VALUES (1, 10, 12)'); // warning: Two calls passed the check
    },
    async unknownNights(n, both) {
      const clashes = await query('SELECT room FROM stays WHERE room = 2 AND begins < ? AND ends > ?', [12 + n, 10 + n]);
      await both();
      if (clashes.length === 0) await query('INSERT INTO stays (room, begins, ends) VALUES (2, ?, ?)', [10 + n, 12 + n]); // information: Two calls each read
    },
    async checkOfOtherRows(_, both) {
      const late = await query('SELECT room FROM stays WHERE room = 3 AND ends > 90');
      await both();
      if (late.length === 0) await query('INSERT INTO stays (room, begins, ends) VALUES (3, 1, 2)'); // information: Two calls each read
    },
    async partlyComputedKey(n, both) {
      const email = n === 1 ? 'a' : 'b';
      const [{ balance }] = await query('SELECT balance FROM accounts WHERE done = 0 AND lower(email) = ?', [email]);
      await both();
      await query('UPDATE accounts SET balance = ? WHERE done = 0 AND lower(email) = ?', [balance + 1, email]);
    },
    async blindDeposit(n, both) {
      if (n === 2) {
        await both();
        return paid.resolve(await query('UPDATE accounts SET balance = balance + 5 WHERE id = 1'));
      }
      if ((await balanceOf(1)) < 80) return;
      await both().then(() => paid.promise);
      await query('UPDATE accounts SET balance = balance - 80 WHERE id = 1');
    },
    async resetToken(n, both) {
      const [row] = await query("SELECT id FROM accounts WHERE balance > 50 AND note = 'old' AND id = 1");
      await both();
      if (row) await query('UPDATE accounts SET balance = NULL, note = NULL, guest = ? WHERE id = 1', [`guest ${n}`]); // error: A check of accounts.
    },
    async computedCheck(_, both) {
      const rows = await query('SELECT * FROM (SELECT room, abs(ends) AS night FROM stays WHERE room = 4) AS own WHERE night = 2');
      await both();
      if (rows.length === 0) await query('INSERT INTO stays (room, ends) VALUES (4, 2)'); // warning: Two calls passed the check
    },
    async ownItems(n, both) {
      const rows = await query('SELECT id FROM accounts WHERE done = 0');
      await both();
      if (rows.find(({ id }) => id === n)) await query('DELETE FROM accounts WHERE done = 0 AND id = ?', [n]); // overlap
    },
    async anyLeft(n, both) {
      const [{ open }] = await query('SELECT count(*) AS open FROM accounts WHERE done = 0 AND id IN (1, 2)');
      await both();
      if (open) await query('UPDATE accounts SET done = 2 WHERE id = ?', [n]); // overlap
    },
    async loggedAnyway(_, both) {
      const account = await find(2);
      await both();
      if (account) await query('DELETE FROM accounts WHERE id IN (2)'); // overlap
      await query('INSERT INTO bills (number) VALUES (0)');
    },
    async otherItem(n, both) {
      const rows = await query('SELECT name FROM tags WHERE post = 11');
      await both();
      if (!rows.some(({ name }) => name === `item ${n}`)) await query('INSERT INTO tags (post, name) VALUES (11, ?)', [`item ${n}`]); // overlap
    },
    async sameItem(n, both) {
      const rows = await query('SELECT * FROM stays WHERE room = 12');
      await both();
      if (!rows.some((row) => row.begins === 5)) await query('INSERT INTO stays (room, begins, ends) VALUES (12, 5, ?)', [5 + n]); // error: Two calls passed
    },
    async lastOfItsKind(n, both) {
      const [{ others }] = await query('SELECT count(*) AS others FROM accounts WHERE done = 0 AND id <> ?', [n]);
      await both();
      if (others) await query('UPDATE accounts SET done = 3 WHERE id = ?', [n]); // overlap
    },
    async poll(n, both) {
      const find = () => query("SELECT post FROM tags WHERE name = 'ready'");
      if (n === 2) return await both().then(() => query("INSERT INTO tags (name) VALUES ('ready')"));
      await find();
      await both();
      while ((await find()).length === 0);
    },
    async otherRows(n, both) {
      const old = await balanceOf(n);
      await both();
      await store(n, old + 1);
    },
    async typedNumber(n, both) {
      const account = await find(1);
      if (!account) return;
      await both();
      await store(account.id, 50 + n); // overlap
    },
    async counter(n, both) {
      if (!(await find(1))) return;
      await both();
      await query('UPDATE accounts SET balance = balance + 1 WHERE id = 1'); // overlap
      await query('INSERT INTO bills (number) VALUES (?)', [n]);
    },
    async guarded(_, both) {
      if ((await balanceOf(1)) < 10) return;
      await both();
      await query('UPDATE accounts SET balance = balance - 10 WHERE id = 1 AND balance >= 10'); // overlap
    },
    async optimistic(n, both) {
      const old = await balanceOf(1);
      await both();
      await query('UPDATE accounts SET balance = ? WHERE id = 1 AND balance = ?', [old + n, old]); // overlap
    },
    async sparedWrite(n, both) {
      const note = `note ${n}`;
      const account = await find(1);
      await both();
      if (account.note !== note) await save({ ...account, note }); // overlap
    },
    async listThenAppend(n, both) {
      const rows = await query('SELECT name FROM tags WHERE post = 3');
      await both();
      await query('INSERT INTO tags (name, post) VALUES (?, 3)', [`tag ${n}`]); // overlap
      return rows;
    },
    async anyLeftByNumber(n, both) {
      const [{ open }] = await query('SELECT count(*) AS open FROM accounts WHERE done = 0 AND id IN (2, 1)');
      await both();
      if (open > 0) await query('UPDATE accounts SET done = 4 WHERE id = ?', [n]); // overlap
    },
    async replyToAny(_, both) {
      if ((await countOf(3)) === 0) return;
      await both();
      await query("INSERT INTO tags (post, name) VALUES (3, 'reply')"); // overlap
    },
    async replyToAnyRow(_, both) {
      const rows = await query('SELECT post FROM tags WHERE post = 3');
      await both();
      if (rows.length >= 1) await query("INSERT INTO tags (post, name) VALUES (3, 'answer')"); // overlap
    },
    async firstByCount(_, both) {
      if (!(await isUnused(20))) return;
      await both();
      await query("INSERT INTO tags (post, name) VALUES (20, 'first')"); // error: Two calls passed the check
    },
    async roomLeft(_, both) {
      const [{ free }] = await query('SELECT 1 - count(*) AS free FROM tags WHERE post = 21');
      await both();
      if (free > 0) await query("INSERT INTO tags (post, name) VALUES (21, 'last')"); // error: Two calls passed the check
    },
    async behindCounter(_, both) {
      if ((await countOf(22)) >= 100) return;
      await both();
      const answer = await query('UPDATE accounts SET balance = balance - 1 WHERE id = 1 AND balance > 0');
      if (answer.changes === 0) return;
      await query("INSERT INTO tags (post, name) VALUES (22, 'seat')"); // overlap
    },
    async duplicateBehindCounter(_, both) {
      if ((await countOf(23)) > 0) return;
      await both();
      const answer = await query('UPDATE accounts SET balance = balance - 1 WHERE id = 2 AND balance > 0');
      if (answer.changes === 0) return;
      await query("INSERT INTO tags (post, name) VALUES (23, 'seat')"); // error: Two calls passed the check
    },
    async billedEitherWay(n, both) {
      const rows = await query("SELECT name FROM names WHERE name = 'guest'");
      await both();
      if (rows.length === 0) {
        await query("INSERT INTO names (name) VALUES ('guest')").catch(() => {}); // overlap
        await query('INSERT INTO bills (number) VALUES (?)', [n]);
      } else await query('INSERT INTO bills (number) VALUES (?)', [n]);
    },
    async keptByConstraint(_, both) {
      if ((await query('SELECT coins FROM wallets WHERE id = 1'))[0].coins < 150) return;
      await both();
      // A write without an effect closes a cycle only if a duplicate key has refused it. SQLite has one code for all constraints.
      await query('UPDATE wallets SET coins = coins - 150 WHERE id = 1').catch(() => {}); // sqlite overlap
    },
    async besideConstraint(_, both) {
      if ((await query('SELECT gems FROM wallets WHERE id = 1'))[0].gems < 80) return;
      await both();
      await query('UPDATE wallets SET gems = gems - 80 WHERE id = 1'); // warning: A check of wallets.gems
    },
    async rightJoin(n, both) {
      const [{ balance }] = await query('SELECT a.balance FROM names t RIGHT JOIN accounts a ON t.name = a.email WHERE a.id = 1');
      await both();
      await query('UPDATE accounts SET balance = ? WHERE id IN (1)', [balance + n]); // error: An update of accounts.balance was lost
    },
    async uniqueIndex(_, both) {
      if ((await query("SELECT name FROM names WHERE name = 'red'")).length > 0) return;
      await both();
      await query("INSERT INTO names (name) VALUES ('red')").catch(() => {}); // overlap
    },
  };
  for (const job of Object.values(jobs)) {
    await query('DELETE FROM accounts');
    await query("INSERT INTO accounts VALUES (1, 'a', 100, 'old', NULL, NULL, 0), (2, 'b', 100, 'old', NULL, NULL, 0)");
    await overlap(job);
  }
}

/** Runs two calls, each of which can wait until both have come that far. */
export function overlap(job) {
  const { promise, resolve } = Promise.withResolvers();
  let arrived = 0;
  const both = () => {
    if (++arrived === 2) resolve();
    return promise;
  };
  return Promise.all([job(1, both), job(2, both)]);
}
