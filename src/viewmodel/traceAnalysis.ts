// The findings and the story of one trace, computed at once or with pauses.

import { Computation } from '../analysis/pausable.ts';
import { createFindings, type Findings } from './findings.ts';
import { createStory, type Story, type StoryInput } from './run/createStory.ts';

export type AnalysisPart = 'findings' | 'story';

export class TraceAnalysis {
  readonly #findings: Computation<Findings>;
  readonly #story: Computation<Story>;

  /** The trace must not change afterwards. */
  constructor(input: StoryInput) {
    this.#findings = new Computation(() => createFindings(input.trace));
    this.#story = new Computation(() => createStory(input, this.findings.list(), this.findings.ofEarlierStarts()));
  }

  get findings(): Findings {
    return this.#findings.finish();
  }

  get story(): Story {
    return this.#story.finish();
  }

  /** Takes one step, such as a rule, and returns whether `part` needs more. The story needs the findings. */
  advance(part: AnalysisPart): boolean {
    return this.#findings.advance() || (part === 'story' && this.#story.advance());
  }
}
