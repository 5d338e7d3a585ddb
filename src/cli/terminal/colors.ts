// Colors and bold text for terminals.

export interface Colors {
  readonly heading: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
}

const plain = (text: string): string => text;
const styled =
  (on: number, off: number) =>
  (text: string): string =>
    `\u001b[${on}m${text}\u001b[${off}m`;

/** Returns plain text functions unless the stream is a terminal that supports colors and NO_COLOR is not set (no-color.org). */
export function colorsFor(stream: { readonly isTTY?: boolean }, environment: NodeJS.ProcessEnv): Colors {
  const wanted = stream.isTTY === true && !environment.NO_COLOR && environment.TERM !== 'dumb';
  if (!wanted) return { heading: plain, dim: plain, good: plain, bad: plain };
  return { heading: styled(1, 22), dim: styled(2, 22), good: styled(32, 39), bad: styled(31, 39) };
}
