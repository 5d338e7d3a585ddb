// Which errors of a GraphQL result are mistakes of the client, and which bodies `explore --duplicate` sends only once.

import { expect, it, vi } from 'vitest';
import { asksOnlyForQueries } from '../../../src/scheduler/duplicates/graphqlBodies.ts';
import { endWithErrors } from '../../../src/tracer/features/handoffs/operations/graphqlErrors.ts';

class NestException extends Error {
  status = 403;
  getStatus(): number {
    return this.status;
  }
}

const errorWith = (fields: object): Error => Object.assign(new Error('quotes the input'), fields);
const badInput = errorWith({ extensions: { code: 'BAD_USER_INPUT' } });

it.each([
  ['a code with a prefix', [errorWith({ extensions: { code: 'ENTITY_NOT_FOUND' } })], 'refuse'],
  ['an exception of NestJS', [new NestException()], 'refuse'],
  ['a status for the response', [errorWith({ extensions: { http: { status: 401 } } })], 'refuse'],
  ['the status of another server', [errorWith({ status: 404, request: {} })], 'fail'],
  ['an unknown code', [errorWith({ extensions: { code: 'DATABASE_DOWN' } })], 'fail'],
  ['a wrong argument', [errorWith({ nodes: [{ kind: 'NullValue' }] })], 'refuse'],
  ['a result of the wrong type', [errorWith({ nodes: [{ kind: 'Field' }] })], 'fail'],
  ['a crash after bad input', [badInput, new TypeError('crash')], 'fail'],
])('an operation with %s ends as it should', (_name, errors, ending) => {
  const operation = { fail: vi.fn(), refuse: vi.fn(), succeed: vi.fn(), withhold: vi.fn() };
  endWithErrors(
    operation as never,
    errors.map((originalError) => ({ originalError })),
  );
  expect(['fail', 'refuse', 'succeed'].filter((name) => operation[name].mock.calls.length > 0)).toEqual([ending]);
  expect(operation[ending].mock.calls[0][0]).toBe(errors.at(-1));
});

it.each([
  [{ query: '{ items }' }, true],
  [{ query: '# mutation {\nquery Find($in: In = { a: "} mutation {" }) @live { mutation }' }, true],
  [{ query: 'query A { a } mutation B { b }', operationName: 'A' }, true],
  [{ query: 'query A { a } mutation B { b }', operationName: 'B' }, false],
  [{ query: 'fragment F on Item { a } mutation { add { ...F } }' }, false],
  [[{ query: '{ a }' }, { query: 'mutation { b }' }], false],
  [{ query: 'query planning' }, false],
  [{ extensions: { persistedQuery: {} } }, false],
  [null, false],
])('whether %j asks only for queries is %s', (body, expected) => {
  expect(asksOnlyForQueries(Buffer.from(JSON.stringify(body)))).toBe(expected);
});
