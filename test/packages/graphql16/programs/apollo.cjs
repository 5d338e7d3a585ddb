// Serves the shop with graphql-js 16 as CommonJS, and sends the requests of the file in the first argument.

const { ApolloServer } = require('@apollo/server');
const { startStandaloneServer } = require('@apollo/server/standalone');
const { GraphQLError } = require('graphql');
const { createResolvers, sendRequests, typeDefs } = require('../../operations/programs/shop.cjs');

async function main() {
  const server = new ApolloServer({ typeDefs, resolvers: createResolvers(GraphQLError), allowBatchedHttpRequests: true });
  const { url } = await startStandaloneServer(server, { listen: { port: 0, host: '127.0.0.1' } });
  await sendRequests(`${url}graphql`);
  await server.stop();
}

main();
