// Finding transferred ports without calling getters or proxies of the program.

import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { afterAll, describe, expect, it } from 'vitest';
import { dataProperty } from '../../../../src/tracer/base/properties.ts';
import { portsWithin, transferredPorts } from '../../../../src/tracer/features/messages/transferList.ts';

const channel = new MessageChannel();
const ports: readonly MessagePort[] = [channel.port1, channel.port2];
afterAll(() => channel.port1.close());

const forbidden: () => never = () => {
  throw new Error('called code of the program');
};

const lists: readonly (readonly [what: string, list: () => unknown, found: readonly MessagePort[]])[] = [
  ['an array', () => [new ArrayBuffer(1), ...ports], ports],
  ['options', () => ({ transfer: [...ports] }), ports],
  ['a set', () => new Set<unknown>([1, ...ports]), ports],
  ['nothing', () => undefined, []],
  ['an accessor, without calling it', () => Object.defineProperty({}, 'transfer', { get: forbidden }), []],
  ['a Proxy, without calling it', () => new Proxy([...ports], { get: forbidden, has: forbidden, ownKeys: forbidden }), []],
];

describe('transferredPorts', () => {
  it.each(lists)('finds the ports in %s', (_what, list, found) => {
    expect(transferredPorts(list())).toEqual(found);
  });
});

it('portsWithin finds nested ports once, also in cyclic data', () => {
  const data: Record<string, unknown> = {
    list: [{ port: ports[0] }],
    map: new Map([['x', new Set([ports[1]])]]),
    bytes: new Uint8Array(5),
    again: ports[0],
  };
  data.self = data;
  expect(new Set(portsWithin(data))).toEqual(new Set(ports));
  expect(portsWithin(data)).toHaveLength(2);
});

it('dataProperty does not call accessors', () => {
  expect(
    dataProperty(
      {
        get transferList() {
          return forbidden();
        },
      },
      'transferList',
    ),
  ).toBe(undefined);
  expect(dataProperty({ transferList: 1 }, 'transferList')).toBe(1);
});
