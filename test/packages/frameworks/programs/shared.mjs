// What the programs of all frameworks use. In each, a comment such as `// /path: TEXT` announces the finding of that route at its line.

import { readFileSync } from 'node:fs';

export const users = new Map();

export async function failingAudit() {
  throw new Error('no audit log');
}

/** Requests each announced path, all at the same time, and prints the responses. */
export async function requestAll(program, server) {
  const paths = [...readFileSync(program, 'utf8').matchAll(/\/\/ (\/\w+): /g)].map((match) => match[1]);
  const statusOf = async (path) => {
    const response = await fetch(`http://127.0.0.1:${server.address().port}${path}`);
    return `${path} ${response.status} ${(await response.text()).split('<br>')[0]}`;
  };
  console.log((await Promise.all(paths.map(statusOf))).join('\n'));
  server.close();
}
