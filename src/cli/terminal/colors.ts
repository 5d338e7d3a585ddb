// Colors and bold text for terminals.

import { styleText } from 'node:util';

export interface Colors {
  readonly heading: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
}

/** Node.js decides whether the stream gets colors, by its kind and by FORCE_COLOR, NO_COLOR and TERM. */
export function colorsFor(stream: NodeJS.WritableStream): Colors {
  return {
    heading: (text) => styleText('bold', text, { stream }),
    dim: (text) => styleText('dim', text, { stream }),
    good: (text) => styleText('green', text, { stream }),
    bad: (text) => styleText('red', text, { stream }),
  };
}
