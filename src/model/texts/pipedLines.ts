// The parts of a parent's line of output that can be a line of its child.

/** A parent can put so many words before a line that it passes on, as in `12:00:01 web | listening`. */
const maxPrefixWords = 3;

/** The line, and the line without its first one, two and three words. Empty for a blank line. */
export function endingsOf(line: string): readonly string[] {
  const endings: string[] = [];
  let rest = line.trim();
  while (rest !== '' && endings.length <= maxPrefixWords) {
    endings.push(rest);
    const space = rest.indexOf(' ');
    rest = space < 0 ? '' : rest.slice(space).trimStart();
  }
  return endings;
}
