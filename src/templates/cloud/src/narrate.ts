// Replays a small scenario on real threads, and prints its notes and faults as sentences.

import { type History, loadScenario, notesOf, type ScenarioSource } from './runtime/node.ts';
import { storySeed } from './runtime/seeds.ts';
import { describeFaults } from './runtime/sentences.ts';
import { replayOnThreads } from './runtime/threads.ts';

/** Some seeds have two runs. The second begins at the next full second. */
let [runCount, nextOriginMs] = [0, 0];

/** Ends with `check`, which throws if a law is violated. Without `explain`, the sentences are the marks of the diagram. */
export async function narrate<Note, Message = unknown>(
  introduction: string,
  source: ScenarioSource,
  check: (history: History<Message, Note>) => void,
  explain?: (note: Note) => string | undefined,
) {
  const { seed, names, faults, describe, untilMs: endMs } = await loadScenario<Message, Note>(source);
  console.log(seed === storySeed ? `${introduction}\n` : `\nThis is a random run with seed ${seed}.\n${introduction}\n`);
  const [originMs, suffix] = [nextOriginMs, ++runCount > 1 ? ` (run ${runCount})` : ''];
  nextOriginMs += Math.ceil(endMs / 1000) * 1000;
  const history = await replayOnThreads<Message, Note>(source, 2000 / endMs, { originMs, suffix });
  const notes = notesOf(history).map((note) => ({ ...note, text: (explain ?? describe)(note) }));
  const lines = [...describeFaults({ faults, names, untilMs: endMs }), ...notes];
  for (const { node, atMs, text } of lines.sort((a, b) => a.atMs - b.atMs)) {
    if (text) printLine(originMs + atMs, `${names[node]}${suffix} ${text}.`);
  }
  check(history);
  return history;
}

export function printLine(atMs: number, sentence: string): void {
  console.log(`${atMs.toFixed(0).padStart(5)} ms  ${sentence}`);
}
