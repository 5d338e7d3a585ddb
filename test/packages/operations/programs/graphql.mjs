// Serves the shop with the server that the second argument names, and sends the requests of the file in the first.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { buildSchema, GraphQLError, graphql } from 'graphql';
import shop from './shop.cjs';

const { typeDefs } = shop;
const resolvers = shop.createResolvers(GraphQLError);
const host = '127.0.0.1';

async function listen(listener) {
  const server = createServer(listener).listen(0, host);
  await once(server, 'listening');
  return `http://${host}:${server.address().port}`;
}

const servers = {
  async apollo() {
    const { ApolloServer } = await import('@apollo/server');
    const { startStandaloneServer } = await import('@apollo/server/standalone');
    const server = new ApolloServer({ typeDefs, resolvers, allowBatchedHttpRequests: true });
    return (await startStandaloneServer(server, { listen: { port: 0, host } })).url.slice(0, -1);
  },
  async yoga() {
    const { createSchema, createYoga } = await import('graphql-yoga');
    return listen(createYoga({ schema: createSchema({ typeDefs, resolvers }), batching: true, logging: false }));
  },
  async mercurius() {
    const { default: fastify } = await import('fastify');
    const { default: mercurius } = await import('mercurius');
    return fastify().register(mercurius, { schema: typeDefs, resolvers, allowBatchedQueries: true, jit: 1 }).listen({ port: 0, host });
  },
  plain() {
    const schema = buildSchema(typeDefs);
    for (const [type, fields] of Object.entries(resolvers))
      for (const [name, resolve] of Object.entries(fields)) schema.getType(type).getFields()[name].resolve = resolve;
    const run = ({ query, variables, operationName }) => graphql({ schema, source: query, variableValues: variables, operationName });
    return listen((request, response) => {
      let text = '';
      request.on('data', (chunk) => (text += chunk));
      request.on('end', async () => {
        const body = JSON.parse(text);
        response.end(JSON.stringify(await (Array.isArray(body) ? Promise.all(body.map(run)) : run(body))));
      });
    });
  },
};

await shop.sendRequests(`${await servers[process.argv[3]]()}/graphql`);
setTimeout(() => process.exit(), 20);
