// The names under which the editor shows programs and their runs.

import { basename } from 'node:path';
import { cleanText } from '../model/texts/cleanText.ts';
import { isTraceOfSearch, timePrefix } from '../ownFiles/ownNames.ts';
import { titleOfSeveral, withProject } from '../text/runTitle.ts';
import { type Program, programOfRun } from './program.ts';
import { nameOfProject } from './project.ts';
import type { ListedRun } from './readRun.ts';

/** Keeps the files of two searches apart. */
const randomPart = /-[\da-f]{6}(?=-(?:failing|passing|duplicated|retried(?:-\d+)?)$)/;

/** Of the trace of a run whose requests were duplicated. */
export const duplicatedEnding = '-duplicated.ctrace';

/** Ends the name of an unsafe job's trace. The traces of further jobs have a number before the extension. */
export const retriedEnding = '-retried.ctrace';

export function nameOfProgram(program: Program): string {
  return withProject(nameOfProject(program), program.name);
}

/** The file name if the user has renamed the run. Otherwise its project, and the title that the program has declared or else its command. */
export function nameOfRun(run: ListedRun, title?: string): string {
  const name = cleanText(basename(run.file, '.ctrace'));
  const program = programOfRun(run);
  if (program === undefined || !timePrefix.test(name)) return name;
  const project = nameOfProject(program);
  // The runs of a search have the same command.
  if (isOfSearch(run)) return withProject(project, name.replace(timePrefix, '').replace(randomPart, ''));
  const merged = run.manifest?.merged?.runs.map(({ manifest }) => manifest.command);
  return withProject(project, title ?? titleOfSeveral(program.args, merged) ?? program.name);
}

export function isOfSearch({ file }: ListedRun): boolean {
  return isTraceOfSearch(file) || /-(?:duplicated|retried(?:-\d+)?)\.ctrace$/.test(file);
}
