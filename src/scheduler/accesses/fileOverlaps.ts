// Tells when a synchronous use of files overlaps an operation on the same file that is under way, and one of the two changes it.
//
//     fs.writeFile('a', 'new', done);
//     fs.readFileSync('a');              the thread pool may have emptied the file by now
//
// The scheduler lets an operation take place only between two callbacks, so it tries no such order. Whether an operation changes a file
// shows when it takes place.

import { isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import type { FileCall, Operation, Operations } from '../operations.ts';
import { type FileAccesses, type FileName, mayBeRelated } from './fileAccesses.ts';

export class FileOverlaps {
  /** Whether the running step is a file operation that takes place. In any other, a call of files is synchronous. */
  isPoolActing = false;
  readonly #operations: Operations;
  readonly #files: FileAccesses;
  readonly #onOverlap: (line: string) => void;
  /** Maps each pending operation to the line that read its file synchronously meanwhile. */
  readonly #readMeanwhile = new Map<Operation, string>();
  /** The line that read the file of the running operation while that operation was pending. */
  #lineOfRunning: string | undefined;

  constructor(operations: Operations, files: FileAccesses, onOverlap: (line: string) => void) {
    this.#files = files;
    this.#operations = operations;
    this.#onOverlap = onOverlap;
  }

  startStep(operation: Operation, kind: StepKind): void {
    this.isPoolActing = isFileEffect(kind);
    this.#lineOfRunning = this.#readMeanwhile.get(operation);
    // A later step of the operation may still change a file.
    if (!this.isPoolActing) this.#readMeanwhile.delete(operation);
  }

  noteCall(line: string, file: FileName): void {
    if (!this.isPoolActing) for (const operation of this.#listUnderWay(file)) this.#readMeanwhile.set(operation, line);
  }

  noteChange(line: string, file: FileName): void {
    if (this.#lineOfRunning !== undefined) this.#onOverlap(this.#lineOfRunning);
    else if (!this.isPoolActing && this.#listUnderWay(file).length > 0) this.#onOverlap(line);
  }

  /** After an exit, the pending operations never show whether they change their files, so each counts as an overlap. */
  noteExit(): void {
    for (const [{ held }, line] of this.#readMeanwhile) if (held[0] !== undefined && isFileEffect(held[0].kind)) this.#onOverlap(line);
  }

  #listUnderWay(file: FileName): readonly Operation[] {
    const effects = this.#operations.ready().filter(({ site, held }) => !site.isBackground && isFileEffect(held[0]!.kind));
    return effects.filter(({ fileCall }) => mayBeRelated(file, this.#nameOf(fileCall)));
  }

  #nameOf(call: FileCall | undefined): FileName {
    return call === undefined || call.usesOtherFiles ? undefined : this.#files.nameOf(call.name, call.file);
  }
}
