// Features that Vitest and Jest have in common. This line is replaced like that of shop.test.ts.
import { runInNewContext } from 'node:vm';
import { loadItem } from './shop.ts';

it('writes snapshots', async () => {
  expect(await loadItem('tea')).toMatchSnapshot();
  expect((await loadItem('tea')).price).toMatchInlineSnapshot();
});
it('keeps the text of a function', async () => {
  const job = async (count: number) => {
    const basket = { total: 1 };
    basket.total += await Promise.resolve(count);
    return basket.total;
  };
  expect(String(job)).toMatchInlineSnapshot();
  expect(await runInNewContext(`(${job})(1)`)).toBe(2);
});
it('fakes a year', async () => {
  mocks.useFakeTimers();
  const item = loadItem('tea');
  mocks.advanceTimersByTime(365 * 24 * 3600 * 1000);
  await item;
  mocks.useRealTimers();
});
it.concurrent.each(['a', 'b'])('overlaps %s', async (name) => {
  await loadItem(name);
});
