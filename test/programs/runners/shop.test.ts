// Tests with each outcome. This line is replaced by the imports of a runner, and by the definitions that differ between runners.
import assert from 'node:assert';
import { loadItem, waitForStock } from './shop.ts';

describe('shop', () => {
  it('loads', async () => {
    assert.equal((await loadItem('tea')).price, 3);
    assert.doesNotMatch(loadItem.toString(), /__tc/);
  });
  it('fails', async () => {
    await loadItem('missing');
  });
  it.skip('is skipped', () => {});
  withTimeout('hangs', async () => {
    await waitForStock();
  });
});
