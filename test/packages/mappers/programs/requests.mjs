// Serves five concurrent requests from a pool of two connections, with each mapper that the arguments name.
// Each request works on a row of its own. A comment `sends` lists the verbs of the commands that belong to its line.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import pg from 'pg';

const { postgres, mongodb } = JSON.parse(process.env.SERVICES);
const ids = [101, 102, 103, 104, 105];
const max = 2;

const mappers = {
  async prisma() {
    const { PrismaPg } = await import('@prisma/adapter-pg');
    const { PrismaClient } = await import('@prisma/client');
    const db = new PrismaClient({ adapter: new PrismaPg({ ...postgres, max }), transactionOptions: { maxWait: 60_000, timeout: 60_000 } });
    await db.items.count();
    async function handle(id) {
      async function change(tx) {
        await tx.items.findFirst({ where: { id } }); // sends SELECT
        await tx.items.update({ where: { id }, data: { stock: 1 } }); // sends UPDATE
      }
      await db.items.findUnique({ where: { id } }); // sends SELECT
      await db.items.update({ where: { id }, data: { stock: 2 } }); // sends UPDATE
      await db.$transaction(change); // sends BEGIN COMMIT
      await db.items.create({ data: { id, stock: 0 } }); // sends INSERT
    }
    return { handle, close: () => db.$disconnect() };
  },

  async drizzle() {
    const { eq } = await import('drizzle-orm');
    const { drizzle } = await import('drizzle-orm/node-postgres');
    const { integer, pgTable } = await import('drizzle-orm/pg-core');
    const items = pgTable('items', { id: integer(), stock: integer() });
    const db = drizzle(new pg.Pool({ ...postgres, max }));
    async function handle(id) {
      async function change(tx) {
        await tx.select().from(items).where(eq(items.id, id)); // sends SELECT
        await tx.update(items).set({ stock: 1 }).where(eq(items.id, id)); // sends UPDATE
      }
      await db.select().from(items).where(eq(items.id, id)); // sends SELECT
      await db.update(items).set({ stock: 2 }).where(eq(items.id, id)); // sends UPDATE
      await db.transaction(change); // sends BEGIN COMMIT
      await db.insert(items).values({ id }); // sends INSERT
    }
    return { handle, close: () => db.$client.end() };
  },

  async knex() {
    const { default: knex } = await import('knex');
    const db = knex({ client: 'pg', connection: postgres, pool: { min: 0, max } });
    await db('items').count();
    async function handle(id) {
      async function change(tx) {
        await tx('items').where({ id }); // sends SELECT
        await tx('items').where({ id }).update({ stock: 1 }); // sends UPDATE
      }
      await db('items').where({ id }).first(); // sends SELECT
      await db('items').where({ id }).update({ stock: 2 }); // sends UPDATE
      await db.transaction(change); // sends BEGIN COMMIT
      await db('items').insert({ id }); // sends INSERT
    }
    return { handle, close: () => db.destroy() };
  },

  async kysely() {
    const { Kysely, PostgresDialect } = await import('kysely');
    const db = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ ...postgres, max }) }) });
    async function handle(id) {
      async function change(tx) {
        await tx.selectFrom('items').selectAll().where('id', '=', id).execute(); // sends SELECT
        await tx.updateTable('items').set({ stock: 1 }).where('id', '=', id).execute(); // sends UPDATE
      }
      await db.selectFrom('items').selectAll().where('id', '=', id).executeTakeFirst(); // sends SELECT
      await db.updateTable('items').set({ stock: 2 }).where('id', '=', id).execute(); // sends UPDATE
      await db.transaction().execute(change); // sends BEGIN COMMIT
      await db.insertInto('items').values({ id }).execute(); // sends INSERT
    }
    return { handle, close: () => db.destroy() };
  },

  async sequelize() {
    const { DataTypes, Sequelize } = await import('sequelize');
    const db = new Sequelize({ dialect: 'postgres', ...postgres, username: postgres.user, pool: { max }, logging: false });
    const Item = db.define('item', { stock: DataTypes.INTEGER }, { timestamps: false });
    await Item.count();
    async function handle(id) {
      async function change(transaction) {
        await Item.findByPk(id, { transaction }); // sends SELECT
        await Item.update({ stock: 1 }, { where: { id }, transaction }); // sends UPDATE
      }
      const item = await Item.findByPk(id); // sends SELECT
      await item.update({ stock: 2 }); // sends UPDATE
      await db.transaction(change); // sends START COMMIT
      await Item.create({ id }); // sends INSERT
    }
    return { handle, close: () => db.close() };
  },

  async typeorm() {
    const { DataSource, EntitySchema } = await import('typeorm');
    const Item = new EntitySchema({ name: 'items', columns: { id: { type: 'int', primary: true }, stock: { type: 'int' } } });
    const db = await new DataSource({
      type: 'postgres',
      ...postgres,
      username: postgres.user,
      poolSize: max,
      entities: [Item],
    }).initialize();
    async function handle(id) {
      async function change(tx) {
        await tx.findOneBy(Item, { id }); // sends SELECT
        await tx.update(Item, id, { stock: 1 }); // sends UPDATE
      }
      await db.manager.findOneBy(Item, { id }); // sends SELECT
      await db.manager.save(Item, { id, stock: 2 }); // sends SELECT START UPDATE COMMIT
      await db.transaction(change); // sends START COMMIT
      await db.manager.insert(Item, { id }); // sends INSERT
    }
    return { handle, close: () => db.destroy() };
  },

  async pg() {
    const pool = new pg.Pool({ ...postgres, max });
    async function handle(id) {
      await pool.query('SELECT * FROM items WHERE id = $1', [id]); // sends SELECT
      const client = await pool.connect();
      try {
        await client.query('BEGIN'); // sends BEGIN
        await client.query('INSERT INTO items VALUES ($1)', [id]); // sends INSERT
      } finally {
        await client.query('ROLLBACK'); // sends ROLLBACK
        client.release();
      }
    }
    return { handle, close: () => pool.end() };
  },

  async mongoose() {
    const { default: mongoose } = await import('mongoose');
    await mongoose.connect(mongodb.url, { maxPoolSize: max, dbName: `shop_${process.pid}` });
    const Item = mongoose.model('item', new mongoose.Schema({ _id: Number, stock: Number }));
    await Item.init();
    await Item.insertMany(ids.map((_id) => ({ _id, stock: 9 })));
    async function handle(_id) {
      const item = await Item.findById(_id); // sends find
      await item.set({ stock: 2 }).save(); // sends update
      await Item.find({ _id }).lean(); // sends find
      await Item.findOneAndUpdate({ _id }, { stock: 1 }).exec(); // sends findAndModify
      await Item.create({ _id }); // sends insert
    }
    return { handle, close: () => mongoose.disconnect() };
  },
};

/** The handlers start together, and each ends with the error of its duplicate key. */
async function serve(name, handle) {
  const together = Promise.withResolvers();
  let arrived = 0;
  const server = createServer(async (_request, response) => {
    const id = ids[arrived++];
    if (arrived === ids.length) together.resolve();
    await together.promise;
    await handle(id).catch(() => response.end());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const request = { host: '127.0.0.1', port: server.address().port, path: `/${name}`, agent: false };
  await Promise.all(
    ids.map(() =>
      once(
        get(request, (response) => response.resume()),
        'close',
      ),
    ),
  );
  server.close();
}

const admin = new pg.Pool(postgres);
await admin.query('DROP TABLE IF EXISTS items; CREATE TABLE items (id int PRIMARY KEY, stock int)');
await admin.query('INSERT INTO items SELECT unnest($1::int[]), 9', [ids]);
await admin.end();
for (const name of process.argv.slice(2)) {
  const { handle, close } = await mappers[name]();
  await serve(name, handle);
  await close();
}
