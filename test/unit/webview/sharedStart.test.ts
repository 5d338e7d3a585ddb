// Which start of a lane's name is the first to be cut.

import { expect, it } from 'vitest';
import { sharedStartOf } from '../../../webview/panels/labels/sharedStart.ts';

it.each([
  ['GET /api/customers/25/orders', ['GET /api/customers/27/orders', 'GET /health'], '25/orders'],
  ['GET /api/customers/2/orders', ['GET /api/customers/2/items', 'GET /api/customers/5/orders'], '2/orders'],
  ['GET /api/customers/2', ['GET /api/customers/2/items'], '2'],
  ['GET /api/organizations/acme/projects/7/members', ['GET /api/users', 'GET /api/organizations/acme/projects/7/files'], 'members'],
  ['loadCustomerOrders', ['loadCustomerAddress'], 'Orders'],
  ['table.forks[first].pickUp #1', ['table.forks[first].pickUp #2', 'table.forks[second].pickUp #3'], 'first].pickUp #1'],
  ['watchForChanges #1', ['watchForChanges #2', 'wait'], 'watchForChanges #1'],
])('%s among %j keeps "%s"', (name, others, kept) => {
  expect(name.slice(sharedStartOf(name, [name, ...others]))).toBe(kept);
});
