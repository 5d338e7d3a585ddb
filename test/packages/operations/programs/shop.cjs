// The schema of a shop for each server of GraphQL, and a client that sends the requests of a file.

const { readFileSync } = require('node:fs');
const { DatabaseSync } = require('node:sqlite');
const { setTimeout: sleep } = require('node:timers/promises');

const database = new DatabaseSync(':memory:');
database.exec('CREATE TABLE items (name TEXT); CREATE TABLE members (name TEXT); CREATE TABLE visits (name TEXT)');

exports.typeDefs = `
  type Query { items(search: String, limit: Int): [String!]!  badge(slug: String): String  account(key: String): String  plain: Int }
  type Mutation { addItem(name: String!): Int  join(name: String!): Int }`;

exports.createResolvers = (GraphQLError) => ({
  Query: {
    async items() {
      await sleep(2);
      return Array.from(database.prepare('SELECT name FROM items').all(), ({ name }) => name);
    },
    async badge(_, { slug }) {
      await sleep(1);
      return new Map().get(slug).label; // throws
    },
    async account(_, { key }) {
      throw new GraphQLError(`no account has the key ${key}`, { extensions: { code: 'NOT_FOUND' } });
    },
    plain: () => 1,
  },
  Mutation: {
    async addItem(_, { name }) {
      await sleep(1);
      return database.prepare('INSERT INTO items VALUES (?)').run(name).changes;
    },
    async join(_, { name }) {
      if (database.prepare('SELECT name FROM members WHERE name = ?').get(name))
        throw new GraphQLError('already a member', { extensions: { code: 'CONFLICT' } });
      await sleep(30);
      return database.prepare('INSERT INTO members VALUES (?)').run(name).changes;
    },
  },
});

/** The requests are in a file, because the words of a program's source count as names. */
exports.sendRequests = async (url) => {
  for (const { path = '', body } of JSON.parse(readFileSync(process.argv[2], 'utf8'))) {
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(url + path, body === undefined ? {} : post);
    const result = await response.json();
    if (body?.operationName === 'Joining') console.log('joined', result.data.join);
  }
};
