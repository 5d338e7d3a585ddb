// The source of the events of the process. It writes a thread's last record on every path to the exit that runs JavaScript.

import { observe } from '../base/patch.ts';
import type { Feature } from './feature.ts';
import { endRecording, hasFinished, installProcessEmit, isExiting } from './processEmit.ts';
import { topicOf } from './topics.ts';

const name = 'the process';
/** Exit code of Node.js if an `exit` listener throws. */
const exitListenerThrewCode = 7;

export const processSource: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { recorder } = tracer;
    observe(name, process, 'reallyExit', {
      before(_self, args) {
        if (!hasFinished()) topicOf('exitCalled').publish();
        endRecording(recorder, args[0]);
      },
    });
    observe(name, process, 'abort', { before: () => topicOf('abortCalled').publish() });
    // A signal that the process sends to itself may end it.
    observe(name, process, 'kill', { before: (_, { 0: pid }) => (Number(pid) === process.pid || Number(pid) <= 0) && recorder.flush() });
    // Node.js calls this from C++. Listeners are no alternative: the program could count them, and some change which errors are fatal.
    observe(name, process, '_fatalException', {
      before(_self, args) {
        topicOf('uncaughtException').publish(args[0], args[1] === true);
        if (isExiting()) recorder.end(exitListenerThrewCode);
        else recorder.flush();
      },
      // The `exit` listeners have been called, and no more user code will run.
      after: (_self, _args, isHandled) => isHandled === false && endRecording(recorder, process.exitCode),
    });
    installProcessEmit(tracer);
  },
};
