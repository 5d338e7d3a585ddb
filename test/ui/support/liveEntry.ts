// Entry point of the page for tests of live traces. The timeline source runs in the test; two functions of `window` connect it.

import { connect } from '../../../src/protocol/channel.ts';
import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { createPageHost } from '../../../webview/host/pageHost.ts';
import { startView } from '../../../webview/start/startView.ts';
import type { TrackedDocument } from './pendingWork.ts';

interface TestWindow {
  /** Sends a message from the page to the test. */
  sendToTest(message: unknown): Promise<void>;
  /** Called by the test to send a message to the page. */
  deliver(message: unknown): void;
  /** One entry per painted update: the duration of the run on screen, and the time of the paint. */
  readonly paints: { readonly durationNs: number; readonly atMs: number }[];
}
const testWindow = window as unknown as TestWindow & { paints: TestWindow['paints'] };

Object.assign(testWindow, { paints: [] });
const { pendingWork } = document as TrackedDocument;
const client = connect({
  post(message) {
    pendingWork.sent(message);
    void testWindow.sendToTest(message);
  },
  listen(listener) {
    testWindow.deliver = (message) => {
      pendingWork.received(message);
      listener(message);
    };
  },
});

/** Logs when the returned overview has been painted, which takes up to two frames. */
async function overview(): Promise<Overview> {
  const answer = await client.overview();
  requestAnimationFrame(() =>
    requestAnimationFrame(() =>
      testWindow.paints.push({ durationNs: answer.durationNs, atMs: performance.timeOrigin + performance.now() }),
    ),
  );
  return answer;
}

async function start(): Promise<void> {
  const source = { ...client, overview };
  await client.open(new ArrayBuffer(0));
  await startView(document.getElementById('root')!, source, { ...createPageHost(() => []), live: source });
}
void start();
