// Subscriptions that fail in each phase. The arguments are the folder whose graphql it uses, and the package of the executor.

const { createRequire } = require('node:module');
const { resolve } = require('node:path');

const load = createRequire(resolve(process.argv[2], 'package.json'));
const { buildSchema, parse } = load('graphql');
const { subscribe } = load(process.argv[3]);

const sources = {
  async *healthy() {
    yield { healthy: 1 };
  },
  async atStart() {
    throw new RangeError('no topic');
  },
  async *inSource() {
    yield { inSource: 1 };
    throw new RangeError('no cursor');
  },
  async *aborted() {
    yield { aborted: 1 };
    AbortSignal.abort().throwIfAborted();
  },
  forbidden() {
    throw Object.assign(new Error('not yours'), { extensions: { code: 'FORBIDDEN' } });
  },
};
const fields = Object.keys(sources).map((name) => `${name}: Int`);
const schema = buildSchema(`type Query { ok: Int } type Subscription { ${fields.join(' ')} }`);

async function consume(name) {
  const events = await subscribe({ schema, rootValue: sources, document: parse(`subscription { ${name} }`) });
  if (events.errors === undefined) await Array.fromAsync(events).catch(() => {});
}

(async () => {
  for (const name of Object.keys(sources)) await consume(name);
})();
