// The sentences for a race that two copies of one request have had, with their outcomes as the evidence.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { statementName } from '../../databases/describeCommands.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';
import { type Harm, isFailure } from '../../trials/findHarm.ts';
import { judgementsOf } from '../../trials/judgeTrial.ts';
import { type Copy, routeOf, type Trial } from '../../trials/trials.ts';

/** `usual`: the message that the race would have in any other run. */
export function messageOfTrial(trace: Trace, trial: Trial, race: RowRace, usual: TranslatableText): TranslatableText {
  const route = routeOf(trace, trial);
  const judgement = judgementsOf(trace).get(trial)!;
  if (judgement.verdict !== 'race') return translatableText('{0} has a race. {1}', route, usual);
  const { harm } = judgement;
  const cause = race.isFromTrial && harm.kind !== 'lostUpdate' ? describeCause(trace, harm) : usual;
  const message = translatableText('{0} has a race. {1} {2}', route, describeOutcomes(trial, harm), cause);
  const isPresumed = race.isFromTrial && trial.presumed.has(harm.write);
  return isPresumed ? translatableText('{0} The statements were matched to these requests only by their timing.', message) : message;
}

function describeOutcomes({ first, second, repetition }: Trial, { kind, write, otherWrite }: Harm): TranslatableText {
  const atOnce = [first, second].sort((a, b) => (a.status || Infinity) - (b.status || Infinity));
  const statuses = [...atOnce, repetition].map(describeStatus);
  // The failure of a copy can have taken the repetition with it.
  if (kind === 'failed' && isFailure(repetition))
    return translatableText('Two concurrent requests returned {0} and {1}.', ...statuses.slice(0, 2));
  if (kind === 'leftTwice')
    return translatableText(
      'Two concurrent requests returned {0} and {1}, and the rows of both remained. A third, sent later, returned {2} and left only its own rows.',
      ...statuses,
    );
  if (kind === 'failed' || kind === 'acceptedTwice')
    return translatableText('Two concurrent requests returned {0} and {1}. A third, sent later, returned {2}.', ...statuses);
  if (kind === 'lostUpdate')
    return translatableText(
      'Two concurrent requests returned {0} and {1}, and wrote the same value. A third, sent later, returned {2} and wrote a different value.',
      ...statuses,
    );

  const addsTwoRows = write.statement.verb === 'insert' && write.content.count + otherWrite.content.count === 2;
  const isRefusedLater = repetition.status >= 400;
  if (addsTwoRows && isRefusedLater)
    return translatableText(
      'Two concurrent requests returned {0} and {1}, and inserted a row each. A third, sent later, returned {2}.',
      ...statuses,
    );
  if (addsTwoRows)
    return translatableText(
      'Two concurrent requests returned {0} and {1}, and inserted a row each. A third, sent later, returned {2} and inserted none.',
      ...statuses,
    );
  return translatableText(
    'Two concurrent requests returned {0} and {1}, and each made the change. A third, sent later, returned {2} and did not make it.',
    ...statuses,
  );
}

function describeStatus({ status, sentStatus }: Copy): TranslatableText | string {
  if (status === 0) return translatableText('no response');
  return status === sentStatus ? String(status) : translatableText('{0} with an error', String(sentStatus));
}

function describeCause(trace: Trace, { read, write }: Harm): TranslatableText {
  const last = statementName(trace, write.command);
  if (read === undefined) return translatableText('The last statement of the failed request was {0}.', last);
  if (read === write) return translatableText('The condition of {0} did not see the row of the other request.', last);
  return translatableText(
    'Both requests passed {0} before either had written, and went on to {1}.',
    statementName(trace, read.command),
    last,
  );
}
