// What all variants have in common, and how one is checked, measured and narrated.

import { createRun, historyOf, narrationOf, type Run, type Sentences } from './history.ts';
import { checkLaws, type Law } from './laws.ts';
import type { Experiment, Row } from './runtime/driver.ts';
import { watchForSilence } from './silence.ts';

export interface Variant {
  readonly name: string;
  readonly topic: string;
  readonly lesson: string;
  readonly sentences: Sentences;
  laws(run: Run): readonly Law[];
  /** Whether the variant violates a law on purpose. */
  readonly isBroken?: boolean;
  execute(run: Run): Promise<readonly Row[]>;
}

export type Introduction = Pick<Variant, 'name' | 'lesson' | 'isBroken'>;

/** Throws if a law is violated, unless that is the lesson. */
export async function runVariant(variant: Variant, run: Run): Promise<readonly Row[]> {
  const described = { ...run, sentences: variant.sentences, hasThreadPerActor: ['locks', 'coordination'].includes(variant.topic) };
  const stopWatching = watchForSilence(variant.name, described);
  const rows = await variant.execute(described).finally(stopWatching);
  if (!variant.isBroken) checkLaws(run, variant.laws(run));
  return rows;
}

async function story(variant: Variant, run: Run): Promise<void> {
  console.log(`${variant.lesson}\n`);
  const rows = await runVariant(variant, run).finally(() => printHistory(variant, run));
  for (const { quantity, measured, expected } of rows) console.log(`${quantity}: ${measured} (expected: ${expected})`);
  const violations = variant.laws(run).flatMap((law) => law(historyOf(run)) ?? []);
  console.log(violations[0] ?? 'All laws hold.');
}

function printHistory({ sentences }: Variant, run: Run): void {
  for (const line of narrationOf(sentences, historyOf(run))) console.log(line);
  console.log();
}

export function toExperiment(variant: Variant): Experiment {
  return {
    name: variant.name,
    topic: variant.topic,
    measure: (seed) => runVariant(variant, createRun(seed)),
    narrate: (seed) => story(variant, createRun(seed, { isStory: true })),
  };
}
