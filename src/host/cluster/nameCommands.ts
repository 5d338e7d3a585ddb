// Names the commands of a cluster for their output, by the rules that name their processes in the trace.

import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { isRound, labelNodes, ordinalOf, portIn, subjectOf, type Traits } from '../../model/texts/copyNames.ts';
import { type ResolvedCommand, resolveScript } from './resolveScript.ts';

/** The value of an option or a variable with such a name is not the port of its own command. */
const ofOthers = /peer|join|seed|next|leader|primary|master|connect|remote|target|timeout|delay|interval/i;

/** `server 1`, `server 2`. Copies that nothing short tells apart get their positions. An npm script has the name of its file. */
export function nameCommands(lines: readonly string[], cwd: string): readonly string[] {
  const commands = lines.map((line) => resolveScript(line, cwd));
  const names = commands.map(({ words }) => subjectOf(words).replace(/\.[cm]?[jt]sx?$/, ''));
  for (const [name, positions] of Map.groupBy(names.keys(), (at) => names[at]!)) {
    if (positions.length === 1) continue;
    const copies = positions.map((at) => commands[at]!);
    const found = labelNodes(copies.map(traitsOf), copies.map(presumePort));
    const labels = found && withoutFile(found);
    for (const [position, at] of positions.entries()) names[at] = `${name} ${labels?.[position] ?? ordinalOf(position + 1)}`.trimEnd();
  }
  return names;
}

/** `n1` for `n1/index.ts`. */
function withoutFile(labels: readonly string[]): readonly string[] {
  const folders = labels.map((label) => label.replace(/\/[^/]+\.[cm]?[jt]sx?$/, ''));
  return new Set(folders).size === labels.length ? folders : labels;
}

/**
 * For the contract of each command: its name, so that the trace can keep it. Its label must be an id, or a text that the trace has
 * in its command anyway. For a position or a round number, the run may find a better label.
 */
export function recordedNamesOf(lines: readonly string[], cwd: string): readonly { readonly commandName?: string }[] {
  return nameCommands(lines, cwd).map((name, at) => {
    const label = name.split(' ')[1] ?? '';
    const isPublic = /^(?:\d{1,3}|[A-Za-z])$/.test(label) || outlineCommand(['--start', lines[at]!])[1]!.includes(label);
    return isPublic && !isRound(label) ? { commandName: name } : {};
  });
}

/** The value of an option such as `--port`, or else the first value that can be a port. */
function presumePort({ words }: ResolvedCommand): string {
  const values = words
    .map((word, at) => ({
      port: portIn(word),
      key: word.includes('=') ? word.split('=')[0]! : words[at - 1]?.startsWith('-') ? words[at - 1]! : '',
    }))
    .filter(({ port, key }) => port !== '' && !ofOthers.test(key));
  return (values.find(({ key }) => /port|listen|bind/i.test(key)) ?? values[0])?.port ?? '';
}

/** Arguments count from the script, so that what a line does before it shifts nothing. */
function traitsOf({ words, script }: ResolvedCommand): Traits {
  const subject = subjectOf(words);
  const program = words.findIndex((word) => word.endsWith(subject));
  const traits = words.map((word, at) => [at < program && /^\w+=/.test(word) ? word.split('=')[0] : `argument ${at - program}`, word]);
  return { ...Object.fromEntries(traits), script };
}
