// Masks the secrets in the message of an error that counts as printed, or as a value.

import { outlineCommand } from './commandOutline.ts';
import { mask, maskMessage } from './secrets.ts';

export interface MessageText {
  readonly text: string;
  /** If a command has failed: where its command line ends in `text`. The child's error output follows it. */
  readonly commandEnd?: number;
}

const failedCommand = 'Command failed: ';
/** A shorter argument is too likely to be something else as well. */
const minArgumentLength = 6;

/** The message without secrets, mail addresses, card numbers and the arguments of a command. */
export function maskErrorMessage(message: MessageText): string {
  return maskMessage(maskFailedCommand(message));
}

/**
 * Node.js puts the command line of a child into its error, and any argument can be a password. The result is
 * `Command failed: mysqldump -u*** -p*** ***`. The child's error output stays if it is known where it starts.
 */
export function maskFailedCommand({ text, commandEnd }: MessageText): string {
  if (!text.includes(failedCommand)) return text;
  const start = text.indexOf(failedCommand) + failedCommand.length;
  const end = commandEnd ?? `${text}\n`.indexOf('\n', start);
  const line = text.slice(start, end);
  // The message does not say whether a shell has read the line, so both readings are masked.
  const asArguments = outlineCommand(line.split(' ')).join(' ');
  const outline = outlineCommand(['sh', '-c', asArguments])[2]!;

  const rest = text.slice(end);
  const isRestUnknown = commandEnd === undefined && rest.trim() !== '';
  const output = isRestUnknown ? `\n${mask}` : maskArguments(rest, line, outline);
  return text.slice(0, start) + outline + output;
}

/** A child often repeats an argument in its error output. */
function maskArguments(output: string, line: string, outline: string): string {
  const words = line.split(/[\s,:="']+/).map((word) => word.replace(/^-\w/, ''));
  const hidden = words.filter((word) => word.length >= minArgumentLength && !outline.includes(word));
  return hidden.reduce((masked, word) => masked.replaceAll(word, mask), output);
}
