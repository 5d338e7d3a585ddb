// Words the races that the probes of a plain run have recorded: in variables, behind a pair of functions, and in files.

import { entryOf } from '../../../model/entryOf.ts';
import type { AccessKind } from '../../../model/kinds/accessKinds.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../../model/trace/indexes.ts';
import { baseName, nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { descendsFrom } from '../../ancestors.ts';
import { isJudgedByStatements } from '../../databases/races/findRowRaces.ts';
import type { Access } from '../../findings/finding.ts';
import { type Conflict, conflictsOf } from '../../races/accessPairs.ts';
import type { Race } from '../../races/raceFindings.ts';
import { findFileConflicts } from './fileConflicts.ts';
import { type Texts, textsByKind } from './texts.ts';

/** There can be a million, so all races at one write in one thread are the same object. A restart is another thread. */
export function* racesInProbes(trace: Trace): Generator<Race, void> {
  const byThread = trace.threads.map(() => new Map<SourceIndex, Race>());
  const raceOf = (conflict: Conflict, textsOf: () => Texts): Race => {
    const { task, source } = guiltyWriteOf(conflict);
    return entryOf(byThread[trace.tasks.thread[task]], source, () => describe(trace, conflict, textsOf()));
  };

  for (const conflict of findFileConflicts(trace)) yield raceOf(conflict, () => textsOfFile(trace.strings[conflict.file]));
  for (const conflict of conflictsOf(trace, ...(Object.keys(textsByKind) as AccessKind[])))
    if (!isOwnWrite(trace, conflict) && !isInDatabase(trace, conflict))
      yield raceOf(conflict, () => textsByKind[conflict.kind]!(nameOfSource(trace, conflict.second.source)));
}

/** If a call goes on with the value of another one, that one's write has done the harm. */
function guiltyWriteOf({ kind, second, other }: Conflict): Conflict['second'] {
  return kind === 'use' ? other : second;
}

function describe(trace: Trace, conflict: Conflict, texts: Texts): Race {
  const { kind, first, second, other } = conflict;
  const write = guiltyWriteOf(conflict);
  const subject = nameOfSource(trace, write.source);
  const accessOf = ({ task, timeNs, source }: Conflict['second'], deed: Access['deed']): Access => ({
    task,
    atNs: timeNs,
    location: sourceLocation(trace, source),
    deed,
  });
  const writes = translatableText('writes {0}', subject);
  return {
    ...texts,
    subject,
    location: sourceLocation(trace, write.source),
    name: trace.strings[trace.tasks.name[second.task]],
    calls: [second.task, other.task],
    read: accessOf(kind === 'use' ? second : { ...first, task: second.task }, translatableText('reads {0}', subject)),
    write: accessOf(write, writes),
    otherWrite: accessOf(other, writes),
    context: [],
    isInSteps: true,
  };
}

function textsOfFile(file: string): Texts {
  return {
    severity: 'warning',
    message: translatableText(
      'Updates of {0} can be lost: another process or thread wrote it between this read and write.',
      baseName(file),
    ),
    suggestion: translatableText('Lock the file, or let only one process write it.'),
  };
}

function isInDatabase(trace: Trace, { kind, second }: Conflict): boolean {
  const isOfStore = kind === 'storeUpdate' || (kind === 'act' && nameOfSource(trace, second.source).endsWith(')'));
  return isOfStore && isJudgedByStatements(trace, second.task, second.source);
}

/** A function can expect the changes of the functions that it calls. But a recursive call of the same update is lost like any other. */
function isOwnWrite(trace: Trace, { kind, second, other }: Conflict): boolean {
  if (kind === 'update' && other.source === second.source) return other.task === second.task;
  return descendsFrom(trace, other.task, second.task);
}
