// Remembers the last texts that the trace has as output, or as the error of a crash or a test.

/** A program prints an error shortly before or after its failure. */
const maxTexts = 64;
/** A shorter end of a text can equal the start of a message by chance. */
const minCutLength = 16;

/** A ring. */
const texts: string[] = [];
let count = 0;

/** `text`: as it is recorded. */
export function notePrinted(text: string): void {
  texts[count++ % maxTexts] = text;
}

/** How many characters of a message these texts have, from its start. Each run of whitespace counts as one. */
export function printedLengthOf(message: string): number {
  const line = toLine(message);
  const firstWord = line.split(' ', 1)[0]!;
  let longest = 0;
  for (const text of texts) if (text.includes(firstWord)) longest = Math.max(longest, lengthIn(toLine(text), line));
  return longest;
}

/** A text has either all of a message, or ends within it. */
function lengthIn(text: string, message: string): number {
  if (text.includes(message)) return message.length;
  const at = text.indexOf(message.slice(0, minCutLength));
  return at >= 0 && message.startsWith(text.slice(at)) ? text.length - at : 0;
}

function toLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}
