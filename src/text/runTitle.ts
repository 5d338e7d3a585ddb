// The title of a run, also of one that consists of several programs.

import { clusterOf } from '../model/contract/cluster.ts';
import { subjectOf, wordsOf } from '../model/texts/copyNames.ts';
import { baseName } from '../model/trace/sourceLocation.ts';
import type { TraceHeader } from '../model/trace/trace.ts';
import { titleOfTests } from './testTitle.ts';

const maxSubjects = 4;

export function titleOfRun({ command, merged, runId }: TraceHeader): string {
  return (
    titleOfSeveral(
      command,
      merged?.runs.map(({ header }) => header.command),
    ) ??
    (titleOfProgram(command) || runId)
  );
}

/** The command without its folders, unless it runs test files. */
export function titleOfProgram(command: readonly string[]): string {
  return titleOfTests(command) ?? command.map(baseName).join(' ');
}

/** `raft: main.ts`. `project` is empty if there is no need to name it. */
export function withProject(project: string, title: string): string {
  return project === '' ? title : `${project}: ${title}`;
}

/** `server.js ×3, client.js`. Null for the run of a single program. `merged`: the commands of the runs that it joins. */
export function titleOfSeveral(command: readonly string[], merged: readonly (readonly string[])[] | undefined): string | null {
  if (merged === undefined && clusterOf(command) === null) return null;
  const subjects = (merged ?? [command]).flatMap((each) => {
    const cluster = clusterOf(each);
    return (cluster === null ? [each] : [...cluster.starts.map(wordsOf), cluster.client]).map(titleOfCommand);
  });
  const parts = Array.from(
    Map.groupBy(subjects.filter(Boolean), (subject) => subject),
    ([subject, { length }]) => (length > 1 ? `${subject} ×${length}` : subject),
  );
  return [...parts.slice(0, maxSubjects), ...(parts.length > maxSubjects ? ['…'] : [])].join(', ') || null;
}

/** The name of a script of a package says little without its runner: `npm start`. */
function titleOfCommand(words: readonly string[]): string {
  const subject = subjectOf(words);
  const plain = words.filter((word) => !/^\w+=|^-/.test(word));
  return /^(?:npm|pnpm|yarn)$/.test(plain[0] ?? '') && plain.includes(subject)
    ? plain.slice(0, plain.indexOf(subject) + 1).join(' ')
    : subject;
}
