// Prints in which round of microtasks graphql-js 16 runs each resolver.

const { buildSchema, graphql } = require('graphql');
const { countRounds, rootValue, source, typeDefs } = require('../../operations/programs/rounds.cjs');

countRounds('graphql', () => graphql({ schema: buildSchema(typeDefs), source, rootValue }));
