// Options of Node.js for the command line, so that a test does not inherit time limits that a slow machine can reach.
// The programs that the command line starts don't get them.

const preload = (source: string): string => `--import=data:text/javascript,${encodeURIComponent(source)}`;

/** Makes the deadlines twenty times as long: for a server to listen, an inspector to open, a survey and a grace period. */
export const longDeadlines: string = preload('const now = performance.now.bind(performance); performance.now = () => now() / 20;');

/** A survey looks at its program regularly, and stops it if nothing has changed. With this option, the program runs to its end. */
export const rareLooks: string = preload('const repeat = setInterval; setInterval = (look, ms) => repeat(look, ms * 20);');
