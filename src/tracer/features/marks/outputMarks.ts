// Records console calls and other output to stdout and stderr as marks, each line once.

import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import type { Feature } from '../../sources/feature.ts';
import { callersOf } from '../callers/callers.ts';
import { OutputLines, visibleStart } from './outputLines.ts';

export const output: Feature = {
  name: 'output',
  level: 'watch',
  start(tracer) {
    const { recorder } = tracer;
    const findSite = (): number => callersOf(tracer).siteOfOutput();
    const lines = { stdout: new OutputLines(recorder, 'stdout', findSite), stderr: new OutputLines(recorder, 'stderr', findSite) };
    return {
      consoleWriting(text) {
        recorder.mark(codeOf(markKinds, 'console'), visibleStart(String(text)), findSite());
        lines.stdout.startLine();
        lines.stderr.startLine();
      },
      outputWritten: (stream, chunk, encoding) => lines[stream].add(chunk, encoding),
    };
  },
};
