// Recognizes the program name of Node.js in a command line.

/** For example `node`, `/opt/node-24`, `nodejs` and `node.exe`. */
export function isNodeCommand(program: string): boolean {
  return /^(?:.*[/\\])?node(js)?(-?[\d.]+)?(\.exe)?$/.test(program);
}
