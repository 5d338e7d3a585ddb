// Finds the regular expressions that read a ShiViz log: those of the user, those in its first two lines, or a guess.

import { forAudience } from '../../model/texts/audience.ts';
import { ImportError, quote } from './importError.ts';

export interface ShivizOptions {
  readonly parser?: string | undefined;
  readonly delimiter?: string | undefined;
}

export interface ShivizSyntax {
  readonly parser: RegExp;
  readonly delimiter: RegExp | undefined;
  readonly isGuessed: boolean;
  /** The offset after the lines with the expressions. */
  readonly start: number;
}

const clockLine = String.raw`^[ \t]*(?:(?<timestamp>\d+) )?(?<host>\S+)[ \t]+(?<clock>\{.*\})[ \t]*$`;
/** The variables of a state are in any order. */
const variable = (pattern: string): string => String.raw`(?=(?:\n(?!State \d).+)*?\n/\\ ${pattern}[ \t]*$)`;

const guesses = {
  clockFirst: String.raw`${clockLine}\n?(?<event>.*)`,
  textFirst: String.raw`^(?<event>.*)\n${clockLine}`,
  oneLine: String.raw`^.*?(?<![\w.-])(?<host>[\w.-]+)[\]:]? (?<clock>\{ ?\\?"[^{}\n]*\})(?<event>.*)`,
  tlc:
    String.raw`^(?:State )?\d+: <(?<event>\w+).*` +
    variable('[Hh]ost = "?(?<host>[^"\\n]*?)"?') +
    variable('[Cc]lock = "(?<clock>.*)"') +
    String.raw`(?<state>(?:\n(?!State \d).+)*)`,
} as const;

/** Between executions, as GoVector and the examples of ShiViz write it. */
export const usualDelimiter: RegExp = /^=== *(?<trace>.*?) *===[ \t]*$/gm;

const sampleLength = 1 << 18;

/** @throws ImportError */
export function findSyntax(text: string, options: ShivizOptions): ShivizSyntax {
  const [header = '', ownParser, ownDelimiter] =
    /^\s*(.*\(\?<clock>.*)\n(?:(.*\(\?<trace>.*|[^{\n]*(?=\n\n)|\^.*)\n)?/.exec(text.slice(0, 5000)) ?? [];
  const parser = options.parser ?? ownParser?.trim();
  const delimiter = options.delimiter ?? (ownDelimiter?.trim() || undefined);
  const place = options.parser === undefined ? 'line 1' : '--parser';
  const missing = ['host', 'clock', 'event'].find((group) => parser?.includes(`(?<${group}>`) === false);
  if (missing !== undefined) throw new ImportError(place, `a group (?<${missing}>…)`, quote(parser));
  return {
    parser: compile(parser ?? guessParser(text), place),
    delimiter: delimiter === undefined ? undefined : compile(delimiter, options.delimiter === undefined ? 'line 2' : '--delimiter'),
    isGuessed: parser === undefined,
    start: header.length,
  };
}

function compile(source: string, place: string): RegExp {
  try {
    return new RegExp(source, 'gm');
  } catch (error) {
    throw new ImportError(place, 'a regular expression', quote(source), (error as Error).message.split(': ').at(-1));
  }
}

function guessParser(text: string): string {
  const sample = text.slice(0, sampleLength);
  if (/^\/\\ [Cc]lock = "/m.test(sample)) return guesses.tlc;
  const isClock = new RegExp(clockLine);
  const linesOf = (part: string): string[] => part.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('==='));
  const lines = linesOf(sample);
  const first = lines.findIndex((line) => isClock.test(line));
  if (first < 0) return guesses.oneLine;
  const endsWithClock = isClock.test(linesOf(text.slice(-sampleLength)).at(-1) ?? '');
  const isGoVector = lines[first + 1]?.trim() === 'Initialization Complete';
  if (first === 0 || isGoVector) return guesses.clockFirst;
  if (endsWithClock) return guesses.textFirst;
  // A title before the first clock looks like its text, and so does a cut-off end after the last one.
  const advice = forAudience({
    terminal: `if texts follow their clocks, use --parser '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'; if they precede them, --parser '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'`,
    editor: `if texts follow their clocks, use the parser '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'; if they precede them, the parser '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'`,
  });
  throw new ImportError('', 'a clock in the first or in the last line', `${quote(lines[0])} and other text at the end`, advice);
}
