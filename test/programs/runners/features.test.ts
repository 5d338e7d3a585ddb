// Features that Vitest and Jest have in common. This line is replaced like that of shop.test.ts.
import { loadItem } from './shop.ts';

it('writes snapshots', async () => {
  expect(await loadItem('tea')).toMatchSnapshot();
  expect((await loadItem('tea')).price).toMatchInlineSnapshot();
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
