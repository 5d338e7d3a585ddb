// The messages of one thread without the names of HTTP messages.

import { httpMarks } from '../../model/vocabulary.ts';
import { endsHttp } from '../matching/httpConversation.ts';
import type { HttpName } from '../matching/messageOperations.ts';
import { MessageOperationsBuilder } from '../matching/messageOperationsBuilder.ts';

export class CountedMessages extends MessageOperationsBuilder {
  /** Keeps only the last message of each kind, and upgrades: they determine which part of a stream is HTTP. */
  protected override addHttp(to: HttpName[], name: HttpName): void {
    const recent = Math.max(0, to.length - httpMarks.length);
    const previous = to.findIndex((each, at) => at >= recent && each.mark === name.mark && !endsHttp(each));
    if (previous >= 0) to.splice(previous, 1);
    to.push(name);
  }
}
