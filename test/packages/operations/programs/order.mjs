// Prints in which round of microtasks each framework runs each of its operations.

import { ApolloServer } from '@apollo/server';
import { initTRPC } from '@trpc/server';
import { generateText, tool } from 'ai';
import fastify from 'fastify';
import { buildSchema, graphql } from 'graphql';
import { createSchema, createYoga } from 'graphql-yoga';
import mercurius from 'mercurius';
import { z } from 'zod';
import { modelThatCalls } from './model.mjs';
import rounds from './rounds.cjs';

const { countRounds, rootValue, source, step, typeDefs } = rounds;
const resolvers = { Query: rootValue };

await countRounds('graphql', () => graphql({ schema: buildSchema(typeDefs), source, rootValue }));

const apollo = new ApolloServer({ typeDefs, resolvers });
await apollo.start();
await countRounds('apollo', () => apollo.executeOperation({ query: source }));
await apollo.stop();

const yoga = createYoga({ schema: createSchema({ typeDefs, resolvers }), logging: false });
await countRounds('yoga', () => yoga.fetch(`http://yoga/graphql?query=${encodeURIComponent(source)}`));

const app = await fastify().register(mercurius, { schema: typeDefs, resolvers, jit: 1 });
for (const name of ['mercurius', 'compiled']) await countRounds(name, () => app.graphql(source));

const t = initTRPC.create();
const caller = t.router({ good: t.procedure.query(step('good')), bad: t.procedure.query(step('bad', true)) }).createCaller({});
await countRounds('trpc', () => Promise.allSettled([caller.good(), caller.bad()]));

const inputSchema = z.object({});
const tools = { good: tool({ inputSchema, execute: step('good') }), bad: tool({ inputSchema, execute: step('bad', true) }) };
const model = modelThatCalls(Object.keys(tools).map((name) => [name, {}]));
await countRounds('tools', () => generateText({ model, tools, prompt: 'go' }));
