// The story of a live trace is outdated from the end of its program until the last one has arrived.

import { expect, it, onTestFinished, vi } from 'vitest';
import { createStoryLoader } from '../../../../webview/state/storyLoader.ts';
import { createStore } from '../../../../webview/state/viewState.ts';

it('a story that was requested while the program ran stays outdated, even if it arrives after the end', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = createStore({ story: null, isStoryOutdated: false });
  const answers = [];
  const load = createStoryLoader(store, { runStory: () => new Promise((answer) => answers.push(answer)) }, expect.unreachable);
  const after = async (act: () => void) => {
    act();
    await vi.runAllTimersAsync();
    return store.get().isStoryOutdated;
  };
  const steps = [() => load(true), () => load(false), () => answers[0]('live'), () => answers[1]('final')];
  const outdated = [];
  for (const step of steps) outdated.push(await after(step));
  expect(outdated).toEqual([false, true, true, false]);
});

it('shows the findings of a finished trace before it asks for the rest', async () => {
  const store = createStore({ story: null, isStoryOutdated: false });
  const shownBefore = [];
  const runStory = async () => {
    shownBefore.push(store.get());
    return 'whole';
  };
  createStoryLoader(store, { earlyStory: async () => 'findings', runStory }, expect.unreachable)(false);
  await vi.waitFor(() => expect(store.get()).toEqual({ story: 'whole', isStoryOutdated: false }));
  expect(shownBefore).toEqual([{ story: 'findings', isStoryOutdated: true }]);
});

it('drops the story of a start that a watcher has replaced, and asks for the next one without the pause after slow answers', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = createStore({ story: null, isStoryOutdated: false });
  const answers = [];
  const load = createStoryLoader(store, { runStory: () => new Promise((answer) => answers.push(answer)) }, expect.unreachable);
  async function answerSlowly(story: string) {
    await vi.advanceTimersByTimeAsync(5000);
    answers.shift()(story);
    await vi.advanceTimersByTimeAsync(0);
  }
  for (const story of ['first', 'first again']) {
    load(true, 0);
    await answerSlowly(story);
  }

  load(true, 1);
  await vi.advanceTimersByTimeAsync(1);
  expect([store.get().story, answers.length]).toEqual([null, 1]);

  load(true, 2);
  await answerSlowly('second');
  expect(store.get().story).toBeNull();
  await answerSlowly('third');
  expect(store.get().story).toBe('third');
});
