// A report as data: paragraphs of translated lines, which the terminal, the editor and the tools for agents only render.

import type { TranslatableText } from '../model/texts/translatableText.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import { t, translateText } from '../text/translate.ts';

/** A sentence, which may end with a place or with something to type. A line whose text is empty is left out. */
export interface Line {
  readonly text: string;
  /** Replaces `text` in the editor, where the user has links and buttons instead of options. It must keep every caveat. */
  readonly editorText?: string;
  readonly emphasis?: 'good' | 'bad' | 'heading';
  /** `step` is an item whose order matters, `error` is a message of the program, and `outcome` quotes its output. */
  readonly kind?: 'item' | 'step' | 'error' | 'outcome';
  readonly place?: SourceLocation | null;
  /** Whether `text` already names the file of `place`, without its folder. */
  readonly namesPlace?: boolean;
  readonly code?: string;
  /** The index of the event or sentence of a failure that this line tells, for the editor's links. */
  readonly storyIndex?: number;
  /** The index of the outcome that this line tells. */
  readonly outcomeIndex?: number;
  /** For outcomes among which one has long output: the parts of `text`, which the editor shows below each other. */
  readonly parts?: { readonly ending: string; readonly output: string };
}

export type Paragraph = readonly Line[];

export function doubtLines(doubts: readonly TranslatableText[]): Paragraph {
  return doubts.map((doubt) => ({ text: translateText(doubt), emphasis: 'bad' }));
}

/** `problem`: the file and the reason. */
export function unsavedLine(problem: string): Line {
  const editorText = t('The files of this search were not all saved ({0}).', problem);
  return { text: `${editorText} Choose another folder with --out.`, editorText, emphasis: 'bad' };
}
