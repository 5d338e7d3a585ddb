// The source of the program's output: the lines of the console, and what is written to stdout and stderr in other ways.

import { bindingWithoutWarning } from '../base/bindingWithoutWarning.ts';
import { guarded } from '../base/guard.ts';
import { apply, getPrototypeOf } from '../base/intrinsics.ts';
import { intercept, type Observer, observeGetter, observeSubclass } from '../base/patch.ts';
import { symbolOf } from '../base/properties.ts';
import type { Feature } from './feature.ts';
import { observeStandardDescriptors } from './standardDescriptors.ts';
import { type Events, topicOf } from './topics.ts';

type OutputStream = Events['outputWritten'][0];

const name = 'the console';

export const outputSource: Feature = {
  name,
  level: 'watch',
  start({ contract }) {
    if (!contract.recordsOutput) return;
    const isInConsole = observeConsole();
    const onWrite = (stream: OutputStream, chunk: unknown, encoding?: unknown): unknown =>
      isInConsole() || topicOf('outputWritten').publish(stream, chunk, encoding);
    observeStandardStreams(onWrite);
    observeStandardDescriptors(bindingWithoutWarning('fs'), onWrite);
  },
};

/** Takes the lines from the internal method to which the console passes its formatted text, so `console.log` itself needs no patch. */
function observeConsole(): () => boolean {
  let depth = 0;
  const method = symbolOf(console, 'kWriteToConsole');
  if (method !== undefined)
    intercept(console, method, (write, self, args) => {
      const stream = (args[0] as symbol).description === 'kUseStderr' ? 'stderr' : 'stdout';
      guarded(name, () => topicOf('consoleWriting').publish(args[1], stream));
      depth++;
      try {
        return apply(write, self, args);
      } finally {
        depth--;
      }
    });
  return () => depth > 0;
}

/**
 * Starts to observe a stream when the program first reads its property, because that opens it. The stream of a file is left out, since it
 * writes to its descriptor at once. `write` is patched on the prototype: some loggers use a fallback if the stream has its own.
 */
function observeStandardStreams(onWrite: (stream: OutputStream, chunk: unknown, encoding: unknown) => unknown): void {
  const streams: Partial<Record<OutputStream, unknown>> = {};
  const patched: object[] = [];
  // The class of a terminal inherits from that of a pipe, so one write can pass the wrappers of both.
  const observerOf = (prototype: object): Observer => ({
    raisesLimit: true,
    before: (self, args) =>
      (self === streams.stdout || self === streams.stderr) &&
      getPrototypeOf(self) === prototype &&
      onWrite(self === streams.stdout ? 'stdout' : 'stderr', args[0], args[1]),
  });
  for (const which of ['stdout', 'stderr'] as const)
    observeGetter(name, process, which, {
      after(_self, _args, stream) {
        if (stream === streams[which] || (stream as { readonly _type?: string })._type === 'fs') return;
        streams[which] = stream;
        const prototype: object = getPrototypeOf(stream);
        if (patched[0] === prototype) return;
        patched[patched.length] = prototype;
        observeSubclass(name, prototype, 'write', observerOf(prototype));
      },
    });
}
