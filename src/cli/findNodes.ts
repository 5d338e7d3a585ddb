// `--instances auto`: says that the program runs twice, and what the first run has found.

import { relative } from 'node:path';
import type { RunRequest } from '../host/launch/runTraced.ts';
import type { Ranking } from '../host/survey/chooseNodes.ts';
import { maxSurveySeconds, needsSurvey, type Survey, type SurveyRequest, surveyNodes } from '../host/survey/surveyNodes.ts';
import type { NodeChoice } from '../model/trace/survey.ts';
import { printNotice } from './terminal/warnings.ts';

/** The folders of its choices are relative to the working directory. */
export interface FoundNodes extends Ranking {
  /** What changes for the second run. */
  readonly options: Pick<RunRequest, 'instances' | 'includedPaths'>;
}

const extentTexts: Readonly<Record<Survey['extent'], string>> = {
  whole: '',
  full: 'was too busy to be followed to its end, and ',
  stopped: `was stopped after ${maxSurveySeconds} seconds, and `,
  failed: 'failed, and ',
};

/**
 * @returns undefined if the request names its classes, and null if the user has stopped the first run
 * @throws HostError if the program can't be started; ConsentError if it may not run twice
 */
export async function findNodes(request: SurveyRequest, say: (text: string) => void = printNotice): Promise<FoundNodes | null | undefined> {
  if (!needsSurvey(request)) return undefined;
  say(
    `--instances auto runs the program twice. The first run finds the nodes. It has no input or output, and is interrupted after at most ${maxSurveySeconds} seconds.`,
  );
  const survey = await surveyNodes(request);
  if (survey === null || survey.isNameTaken) return survey && undefined;
  const shorten = (choice: NodeChoice): NodeChoice => ({ ...choice, include: choice.include.map((path) => relative('.', path)) });
  const ranking = { chosen: survey.chosen && shorten(survey.chosen), runnersUp: survey.runnersUp.map(shorten) };
  say(describeRanking({ ...survey, ...ranking }));
  const { instances, include = [] } = survey.chosen ?? {};
  const includedPaths = [...(request.includedPaths ?? []), ...include];
  return { ...ranking, options: { ...(instances && { instances }), ...(includedPaths.length > 0 && { includedPaths }) } };
}

export function optionsOf({ instances, include }: NodeChoice): readonly string[] {
  return ['--instances', instances.join(), ...include.flatMap((path) => ['--include', path])];
}

function describeRanking({ chosen, runnersUp, isPresumed, extent }: Survey): string {
  const others = runnersUp.map((choice) => optionsOf(choice).join(' ')).join(', or ');
  if (chosen === undefined)
    return (
      `The first run ${extentTexts[extent]}found no objects that exchange messages like the nodes of a cluster. ` +
      'That run had no input, and finds no other kinds of nodes. If your nodes are object literals, create them in a function such as createNode(id). If they are only data or only read each other, add annotations. ' +
      (others === ''
        ? 'If you know the nodes, use --instances NAME'
        : `Some of these objects call each other, but no differently than in an ordinary program. If they are the nodes, use ${others}`)
    );
  const included = chosen.include.length === 0 ? '' : ` To see these nodes, ${chosen.include.join(' and ')} is traced like your own code.`;
  const doubt = isPresumed ? ' This is a guess, because objects can also call each other like this in a program that is no cluster.' : '';
  return `The first run chose ${chosen.instances.join(' and ')}.${doubt}${included}${others && ` Runners-up: ${others}`}`;
}
