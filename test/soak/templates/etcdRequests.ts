// Generates requests to etcd's JSON interface: those that the Raft template supports, and damaged copies of them.

import * as fc from 'fast-check';

export interface Generated {
  readonly method: string;
  readonly request: unknown;
  readonly isDamaged: boolean;
}

const base64 = (...texts: readonly string[]) => fc.constantFrom(...texts.map((text) => Buffer.from(text, 'latin1').toString('base64')));
const key = base64('a', 'ab', 'abc', 'b', 'c', '\0', '\xff', '\xfb\xff\xfe');
const rangeEnd = fc.oneof(key, base64('', '\0', 'd'));
const value = base64('', '1', '2', '\x80\0');
const count = fc.oneof(fc.nat(3), fc.nat(3).map(String), fc.nat(3000).map(String));
const withKey = (fields: Readonly<Record<string, fc.Arbitrary<unknown>>>) => fc.record({ key, ...fields }, { requiredKeys: ['key'] });

const put = withKey({ value });
const range = withKey({ range_end: rangeEnd, limit: count });
const deleteRange = fc.oneof(withKey({}), withKey({}), withKey({ rangeEnd }));
const comparison = fc
  .tuple(
    withKey({
      range_end: rangeEnd,
      target: fc.constantFrom('VERSION', 'CREATE', 'MOD', 'VALUE'),
      result: fc.constantFrom('EQUAL', 'NOT_EQUAL', 'GREATER', 'LESS'),
    }),
    fc.oneof(
      fc.constant({}),
      fc.record({ value }),
      ...['version', 'create_revision', 'modRevision'].map((name) => fc.record({ [name]: count })),
    ),
  )
  .map(([fields, operand]) => ({ ...fields, ...operand }));
const operation = fc.oneof(
  fc.record({ requestPut: put }),
  fc.record({ request_range: range }),
  fc.record({ requestDeleteRange: deleteRange }),
);
const branch = fc.array(operation, { maxLength: 3 });
const txn = fc.record({ compare: fc.array(comparison, { maxLength: 2 }), success: branch, failure: branch }, { requiredKeys: [] });

const supported = fc.oneof(
  ...Object.entries({ put, range, deleterange: deleteRange, txn }).map(([method, request]) => ({
    arbitrary: fc.record({ method: fc.constant(method), request: request as fc.Arbitrary<unknown> }),
    weight: method === 'txn' ? 6 : method === 'put' ? 3 : 1,
  })),
);

const oddNames =
  'key value range_end rangeEnd limit lease prev_kv ignore_value revision count_only keysOnly sort_order sort_target version mod_revision target result compare success request_txn requestPut Key other';
const oddTexts = [
  '',
  ' ',
  'foo',
  'a b=',
  'YQ',
  'YQ=',
  'YR==',
  'Y===',
  'YQ==YQ==',
  'Y\nQ==',
  '-__-',
  'é',
  '0',
  '01',
  '+1',
  '0x1',
  '1e1',
  'true',
  'NONE',
  'KEY',
  'DESCEND',
  'LEASE',
  'equal',
];
const oddValues = [
  ...oddTexts,
  undefined,
  null,
  true,
  false,
  0,
  1,
  -1,
  1.5,
  2 ** 63,
  [],
  [97],
  [null],
  {},
  [{}],
  Array(129).fill({ key: 'YQ==' }),
];

/** Sets a field somewhere in a copy of the request. */
function damage(request: unknown, place: number, name: string | undefined, odd: unknown): unknown {
  const root = { request: structuredClone(request) };
  const objects: Record<string, unknown>[] = [root];
  for (const object of objects) objects.push(...(Object.values(object).filter((field) => typeof field === 'object') as typeof objects));
  const object = objects[place % objects.length]!;
  const names = Object.keys(object);
  object[(Array.isArray(object) ? undefined : name) ?? names[(place >> 8) % names.length] ?? 0] = odd;
  return root.request;
}

const damaged = fc
  .tuple(
    supported,
    fc.nat(),
    fc.option(fc.constantFrom(...oddNames.split(' ')), { freq: 2, nil: undefined }),
    fc.constantFrom<unknown>(...oddValues),
  )
  .map(([{ method, request }, ...change]) => ({ method, request: damage(request, ...change) }));

export function generateRequests(numRuns: number, seed: number): Promise<readonly Generated[]> {
  const mark = (isDamaged: boolean) => (generated: Omit<Generated, 'isDamaged'>) => ({ ...generated, isDamaged });
  return fc.sample(fc.oneof(supported.map(mark(false)), damaged.map(mark(true))), { numRuns, seed, plugins: [fc.unbiased()] });
}
