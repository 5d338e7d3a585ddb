// What the soaks of other platforms run in each template, and what shows that it has worked.

export interface TemplateCheck {
  readonly template: string;
  /** For `npm run`, which must also exit with 0. */
  readonly script: string;
  readonly success: RegExp;
}

/** Shortens the random tests of Raft and the labs, and lets the exercises test their solutions. */
export const templateEnvironment: Readonly<Record<string, string>> = { SCHEDULES: '100', SEEDS: '5', SOLUTIONS: '1' };

/** The summary of `node --test`, from its reporter `spec` or `tap`. */
const testsPassed = /^\S+ pass [1-9]\d*\r?\n\S+ fail 0\r?\n\S+ cancelled 0\r?$/m;
const labs = ['threads', 'messages', 'agreement', 'cloud'];

const stories: Readonly<Record<string, RegExp>> = {
  rpc: /The warehouse has stopped with exit code 0/,
  actors: /The books are the same\./,
  raft: /\d+ operations are linearizable\. Violations: none\./,
  fetch: /Lost: 0\. Stored twice: 0\./,
  ...Object.fromEntries(labs.map((lab) => [lab, /Follow one variant step by step/])),
};

/** Only `rpc` and `fetch` need their dependencies for these scripts. None of them needs the network. */
export const templateChecks: readonly TemplateCheck[] = Object.entries(stories).flatMap(([template, story]) => [
  { template, script: 'start', success: story },
  { template, script: 'test', success: testsPassed },
  ...(labs.includes(template) ? [{ template, script: 'exercises', success: testsPassed }] : []),
]);
