// Debug This Recording, through the Debug Adapter Protocol, on real recordings.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { DebugClient, openSource } from '../support/debugClient.ts';
import { record } from '../support/record.ts';
import { makeFolder, programs, root } from '../support/runs.ts';

const [shopFolder, valuesFolder] = [join(root, 'media/sample/shop'), join(programs, 'stepping')];
let shop: TimelineSource;
let values: TimelineSource;

async function sourceOf(cwd: string, file: string): Promise<TimelineSource> {
  return openSource((await record(['--variables', file], { node: process.execPath, cwd })).trace);
}

beforeAll(async () => {
  shop = await sourceOf(shopFolder, 'main.ts');
  values = await sourceOf(valuesFolder, 'values.mjs');
});

async function inOrder(line: number, condition = 'order.id === 12', folder = shopFolder): Promise<DebugClient> {
  const client = await new DebugClient(folder).start(shop);
  await client.breakAt('orders.ts', line, condition);
  await client.move('continue');
  return client;
}

async function inValues(where: number | string, condition?: string): Promise<DebugClient> {
  const client = await new DebugClient(valuesFolder).start(values);
  await client.breakAt('values.mjs', where, condition);
  await client.move('continue');
  return client;
}

describe('a step', () => {
  it('stays in its call across an await, in both directions, and shows the values of its moment', async () => {
    const client = await inOrder(12);
    const seen = async (): Promise<readonly string[]> => Promise.all(['order.id', 'terms.discount'].map((path) => client.show(path)));
    expect([await client.move('next'), await seen()].flat()).toEqual(['placeOrder:13', '12', '0.5']);
    expect([await client.move('stepBack'), await seen()].flat()).toEqual(['placeOrder:12', '12', '0']);
  });

  it('enters a call, shows its return value, and leaves to the callers that wait', async () => {
    const client = await inOrder(13);
    expect(await client.move('stepIn', 'stepBack', 'stepIn', 'next')).toEqual(['totalOf:10', 'placeOrder:13', 'totalOf:10', 'totalOf:11']);
    expect(await client.stack()).toEqual(['totalOf:11', 'placeOrder:13', 'await', 'handle:12', 'PUT /orders/12']);
    const { variables } = await client.request('variables', (await client.scopes())[0]);
    expect(variables[0]).toMatchObject({ name: 'Return value', value: '1500' });
    expect(await client.move('stepIn', 'stepOut')).toEqual(['placeOrder:14', 'handle:13']);
    expect(await client.show('total')).toBe('1500');
  });

  it('a late request about the stop before gets no variables of the new one', async () => {
    const client = await inOrder(13);
    const [{ stackFrames }, [scope]] = [await client.request('stackTrace'), await client.scopes()];
    await client.move('stepIn');
    expect(await client.scopes()).not.toEqual([]);
    expect(await client.request('scopes', { frameId: stackFrames[0].id })).toEqual({ scopes: [] });
    expect(await client.request('variables', scope)).toEqual({ variables: [] });
    expect(await client.show('order.id', stackFrames[0].id)).toBe('This frame belongs to an earlier stop.');
  });

  it('enters a generator', async () => {
    expect((await (await inValues('numbers().next')).move('stepIn'))[0]).toMatch(/^numbers:/);
  });

  it('stays at the start of the recording, and says why', async () => {
    const client = await new DebugClient(valuesFolder).start(values);
    expect(await client.stack()).toEqual(await client.move('stepBack'));
    expect(client.stopped.description).toContain('no further step');
  });
});

describe('a breakpoint', () => {
  it('on a value leads back to the write of another request', async () => {
    const client = await inOrder(13);
    const { variablesReference } = await client.request('evaluate', { expression: 'terms' });
    const { dataId } = await client.request('dataBreakpointInfo', { variablesReference, name: 'discount' });
    await client.request('setDataBreakpoints', { breakpoints: [{ dataId }, { dataId: 'of another debugger' }] });
    expect(await client.move('reverseContinue')).toEqual(['applyCoupon:6']);
    expect(await client.show('order.id', (await client.request('stackTrace')).stackFrames[1].id)).toBe('13');
    await client.move('reverseContinue');
    expect((await client.stack()).at(-1)).toBe('PUT /orders/12');
  });

  it.each([
    ['order.coupon', '13'],
    ['order.customer=="ben"&&order.units>2', '13'],
    ["order.id < 0 || order['customer'] === 'eva'", '14'],
    ['!order.coupon && order.id !== 11 && terms != null', '12'],
  ])('with the condition %s stops in order %s', async (condition, id) => {
    expect(await (await inOrder(11, condition)).show('order.id')).toBe(id);
  });

  it('is verified only with records and a condition that needs no code', async () => {
    const client = await inOrder(10);
    expect(await client.breakAt('orders.ts', 'function placeOrder')).toMatchObject({ verified: true });
    expect(await client.breakAt('orders.ts', 1)).toMatchObject({ verified: false });
    expect(await client.breakAt('orders.ts', 10, 'process.exit(1)')).toMatchObject({ verified: false });
    expect(await client.breakAt('other.ts', 10)).toMatchObject({ verified: false });
  });

  it('tells of the hits that are undecided or have no records', async () => {
    expect((await inOrder(10, 'missing === 1')).stopped.text).toContain('were not recorded: 4');
    expect((await inValues('sum += 1', 'i === 4000')).stopped.text).toContain('was not recorded');
    expect((await inValues('sum += 1', 'i === 40')).stopped.text).toBeUndefined();
  });

  it('stops in another thread, and back in a timer with the call that has set it', async () => {
    const client = await inValues('new Worker');
    await client.breakAt('worker.mjs', 'console.log');
    await client.move('continue');
    expect([client.stopped.threadId, await client.show('name')]).toEqual([2, "'worker'"]);
    await client.move('reverseContinue');
    expect((await client.stack()).join()).toMatch(/^later:\d+,scheduled by,schedule:\d+,/);
  });
});

const expectations = readFileSync(join(valuesFolder, 'values.mjs'), 'utf8')
  .split('\n')
  .flatMap((text, at) =>
    (text.split('; // ')[1]?.split('; ') ?? []).map((each) => [at + 1, ...each.split(' → ')] as [number, string, string]),
  );

it.each(expectations)('at values.mjs:%i, %s is shown as %s', async (line, path, text) => {
  const pattern = text.replaceAll(/[^\w *]/g, '\\$&').replaceAll('*', '.*');
  expect(await (await inValues(line)).show(path)).toMatch(new RegExp(`^${pattern}$`));
});

describe('a session', () => {
  it('starts at a row, at the item of its cursor, or at a request', async () => {
    const breakpoints = { lines: [{ file: join(shopFolder, 'orders.ts'), line: 13, condition: 'order.id === 13' }], places: [] };
    const { row } = await shop.stepFrom(0, 0, 'continue', breakpoints);
    const { bookmark } = await shop.cursorAt(row);
    const { span } = (await shop.activityOf((await shop.findBookmark(bookmark))!))!;
    const starts = [{ row }, { bookmark }, { bookmark: await shop.bookmark({ kind: 'span', index: span }) }];
    const stacks = await Promise.all(starts.map(async (start) => (await new DebugClient(shopFolder).start(shop, start)).stack()));
    expect(stacks.map((stack) => stack[0])).toEqual(['placeOrder:13', 'placeOrder:13', 'handle:10']);
    expect(stacks.map((stack) => stack.at(-1))).toEqual(Array(3).fill('PUT /orders/13'));
  });

  it.each([
    ['kind:wait orders.ts:12', 'placeOrder:12'],
    ['kind:mark total', 'check:19'],
    ['kind:message orders/13', 'top-level code:35'],
  ])('starts at the statement that has led to %s', async (query, frame) => {
    const { matches } = await shop.search(query, 9);
    const starts = await Promise.all(matches.map(async ({ selection }) => ({ bookmark: await shop.bookmark(selection) })));
    const stacks = await Promise.all(starts.map(async (start) => (await new DebugClient(shopFolder).start(shop, start)).stack()));
    expect(stacks.map((stack) => stack[0])).toContain(frame);
  });

  it('finds its files in another folder, and reports a changed one once, but not other line endings', async () => {
    const folder = makeFolder();
    const edit = (name: string, from: string, to: string): void =>
      writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replaceAll(from, to));
    cpSync(shopFolder, folder, { recursive: true });
    edit('orders.ts', '\n', '\r\n');
    edit('pricing.ts', '0.5', '0.4');
    const client = await inOrder(13, '', folder);
    expect(await client.move('stepIn', 'next')).toEqual(['totalOf (source changed):10', 'totalOf (source changed):11']);
    expect([client.changed, client.asked]).toEqual([[join(folder, 'pricing.ts')], []]);
  });

  it('asks once about a file outside the workspace, and gives the editor no path after a refusal', async () => {
    const client = await new DebugClient(makeFolder()).start(values);
    await client.move('next');
    expect(client.asked).toEqual([join(valuesFolder, 'values.mjs')]);
    expect((await client.request('stackTrace')).stackFrames[0]).not.toHaveProperty('source');
  });

  it.each(['setVariable', 'source', 'goto', 'constructor'])('refuses the request %s', async (command) => {
    await expect((await inOrder(10)).request(command)).rejects.toThrow('not possible in a recording');
  });
});
