// The command that repeats a run with the suggested `--instances`.

import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { currentName, deprecatedNames } from '../../model/deprecatedNames.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { optionsOf, type SuggestedNodes } from '../../model/trace/sourceHints.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { suggestNodes } from '../../report/suggestNodes.ts';
import { printable } from '../terminal/printable.ts';
import { indent, type TextStyle, wrap } from '../terminal/style.ts';

export interface SuggestedRun extends SuggestedNodes {
  readonly command: string;
}

/** `given`: the arguments after `run`. The last `programWords` are the program's. Secrets are masked, because reports get into logs. */
export function suggestRun(trace: Trace, given: readonly string[], programWords: number): SuggestedRun | undefined {
  const nodes = suggestNodes(trace);
  if (nodes === undefined) return undefined;
  const own = given.slice(0, given.length - programWords);
  // The end of a long run does not show its instances.
  if (own.some((word) => word.replace('--instances=', '') === nodes.instances.join()) && nodes.include.length === 0) return undefined;
  const isReplaced = (word = ''): boolean =>
    word === '--instances' ||
    (word.startsWith('--') && currentName(deprecatedNames.options, word.slice(2)) === 'node-state' && nodes.state.length > 0);
  const kept = own.filter((word, at) => !isReplaced(word.split('=')[0]) && !isReplaced(own[at - 1]));
  const words = ['trace-concurrency', 'run', ...optionsOf(nodes), ...maskCommand([...kept, ...given.slice(own.length)])];
  return { ...nodes, command: words.map((word) => quoteForShell(word)).join(' ') };
}

export function suggestionLines(suggested: SuggestedRun | undefined, { width }: TextStyle): readonly string[] {
  if (suggested === undefined) return [];
  const text = `Each ${suggested.instances.join(' or ')} may be a node. To see their messages, run:`;
  return [...wrap(text, width - indent.length), indent + printable(suggested.command)].map((line) => indent + line);
}
