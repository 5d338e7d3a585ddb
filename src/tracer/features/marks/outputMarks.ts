// Records console calls and other output to stdout and stderr as marks, each line once.

import { markCode } from '../../../model/codes.ts';
import { notePrinted } from '../../base/printedTexts.ts';
import { dataPipesOf } from '../../sources/dataPipes.ts';
import type { Feature } from '../../sources/feature.ts';
import { callersOf } from '../callers/callers.ts';
import { OutputLines, type OutputStream, visibleStart } from './outputLines.ts';
import { recordPipedLines, recordTagsOfOutput } from './pipedLines.ts';

export const output: Feature = {
  name: 'output',
  level: 'watch',
  start(tracer) {
    const { recorder } = tracer;
    const pipes = dataPipesOf(tracer);
    const isData = { stdout: pipes.own.includes(1), stderr: pipes.own.includes(2) };
    const findSite = (): number => callersOf(tracer).siteOfOutput();
    const record = (stream: OutputStream, kind: number, text: string, site: number): void => {
      if (isData[stream]) return recordPipedLines(recorder, kind, text, site);
      recorder.mark(kind, text, site);
      notePrinted(text);
      if (pipes.readsChildren) recordTagsOfOutput(recorder, text);
    };
    const linesOf = (stream: OutputStream): OutputLines =>
      new OutputLines(recorder, {
        findSite,
        recordLine: (text, site) => record(stream, markCode[stream], text, site),
        recordsParts: !isData[stream],
      });

    const lines = { stdout: linesOf('stdout'), stderr: linesOf('stderr') };
    return {
      consoleWriting(text, stream) {
        record(stream, markCode.console, visibleStart(String(text)), findSite());
        lines.stdout.startLine();
        lines.stderr.startLine();
      },
      outputWritten: (stream, chunk, encoding) => lines[stream].add(chunk, encoding),
    };
  },
};
