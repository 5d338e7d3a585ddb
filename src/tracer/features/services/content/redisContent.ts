// Reads the contents of the commands of one connection to Redis.
//
//     set nx px px 100 nx      SET $1 $2 PX $3 NX      a word is an option only where the command takes one
//     EVAL script 1 key arg    EVAL $1                 only the keys of a script
//     EVALSHA hash 1 key       EVALSHA BullMQ $1       and the library, if the script is one of its queue's
//     PUBLISH news hello       PUBLISH $1              only the channel, and the number of receivers
//     AUTH ann secret          AUTH                    only the verb of a command that uses no data

import { nullHash, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { type Statement, unnamed } from '../decoder.ts';
import { type ContentTools, createDraft, type Draft, markUnreadable, maxInputs } from './draft.ts';
import { hasQueueScripts, libraryOfScript } from './queueScripts.ts';

interface Options {
  /** The position of the first argument that can be an option. They end at the first other word. */
  readonly start: number;
  readonly words: ReadonlySet<string>;
}

const optionsOfVerb = new Map<string, Options>();
function addOptions(verbs: string, start: number, words: string): void {
  for (const verb of verbs.split(' ')) optionsOfVerb.set(verb, { start, words: new Set(words.split(' ')) });
}
addOptions('SET', 3, 'NX XX GET KEEPTTL EX PX EXAT PXAT IFEQ IFNE IFDEQ IFDNE');
addOptions('DELEX', 2, 'IFEQ IFNE IFDEQ IFDNE');
addOptions('GETEX', 2, 'PERSIST EX PX EXAT PXAT');
addOptions('EXPIRE PEXPIRE EXPIREAT PEXPIREAT', 3, 'NX XX GT LT');
addOptions('ZADD', 2, 'NX XX GT LT CH INCR');
addOptions('JSON.SET', 4, 'NX XX');
addOptions('ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE', 4, 'BYSCORE BYLEX REV WITHSCORES LIMIT');
const operandsOfOption: Readonly<Record<string, number>> = {
  EX: 1,
  PX: 1,
  EXAT: 1,
  PXAT: 1,
  IFEQ: 1,
  IFNE: 1,
  IFDEQ: 1,
  IFDNE: 1,
  LIMIT: 2,
};

const scripts: ReadonlySet<string> = new Set('EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO'.split(' '));
/** These use data, although their role does not say so. */
const otherDataVerbs: ReadonlySet<string> = new Set('SELECT WATCH LPOP RPOP SPOP LMOVE RPOPLPUSH ZPOPMIN ZPOPMAX'.split(' '));
/** The number of their arguments that are channels. */
const channelsOfVerb: ReadonlyMap<string, number> = new Map(
  Object.entries({ PUBLISH: 1, SPUBLISH: 1, SUBSCRIBE: maxInputs, SSUBSCRIBE: maxInputs }),
);
const scriptArgument = 1;
const firstKeyOfScript = 3;
/** A longer list is unknown. */
const maxReplyItems = 128;

export interface RedisDraft {
  readonly draft: Draft;
  readonly hasData: boolean;
}

export class RedisContent {
  readonly #tools: ContentTools;
  #database: ValueHash;
  // The command that is being written.
  #shape: string | null = null;
  #inputs: ValueHash[] = [];
  #isScript = false;
  #lastArgument = 0;
  #options: Options | undefined;
  #nextOption = 0;
  // The reply that is being read.
  #replyHash = nullHash;
  /** −1 unless the reply is one integer. */
  #integer = -1;

  constructor(tools: ContentTools) {
    this.#tools = tools;
    this.#database = tools.hasher.ofValue(0);
  }

  begin(statement: Statement): void {
    const { name, role } = statement;
    // Later commands need to know their database.
    if (!this.#tools.isRecording && name !== 'SELECT') return;
    this.#shape = statement === unnamed ? '' : name;
    this.#inputs = [];
    this.#isScript = scripts.has(name);
    const hasData = role === 'read' || role === 'write' || role === 'blocking' || this.#isScript || otherDataVerbs.has(name);
    this.#lastArgument = hasData ? maxInputs : (channelsOfVerb.get(name) ?? 0);
    this.#options = optionsOfVerb.get(name);
    this.#nextOption = this.#options?.start ?? 0;
  }

  wantsArgument(index: number): boolean {
    if (index > this.#lastArgument) return false;
    return !this.#isScript || index !== scriptArgument || hasQueueScripts();
  }

  addArgument(index: number, text: string, length: number): void {
    if (!this.wantsArgument(index)) return;
    if (this.#isScript && index === scriptArgument) {
      const library = libraryOfScript(text, length);
      if (library !== undefined) this.#shape += ` ${library}`;
      return;
    }
    if (this.#isScript && index < firstKeyOfScript) {
      if (index + +text < maxInputs) this.#lastArgument = index + +text;
      return;
    }
    const word = index === this.#nextOption ? text.toUpperCase() : '';
    if (this.#options?.words.has(word)) {
      this.#shape += ` ${word}`;
      this.#nextOption += 1 + (operandsOfOption[word] ?? 0);
      return;
    }
    this.#inputs[this.#inputs.length] = this.#hashOf(text, length);
    this.#shape += ` $${this.#inputs.length}`;
  }

  /** `items`: of the command, with its verb. */
  endCommand(items: number): RedisDraft | undefined {
    if (this.#shape === null) return undefined;
    const draft = createDraft(this.#database);
    draft.shape = this.#shape;
    draft.inputs = this.#inputs;
    const isCut = this.#lastArgument === maxInputs && items - 1 > maxInputs;
    if (isCut) markUnreadable(draft);
    const hasData = this.#lastArgument > 0 && !isCut;
    this.#shape = null;
    this.#lastArgument = 0;
    return { draft, hasData };
  }

  wantsReplyItem(index: number): boolean {
    return index < maxReplyItems && this.#replyHash !== unknownHash;
  }

  /** `index`: −1 for a reply that is no list. */
  addReplyItem(index: number, text: string, length: number, isInteger: boolean): void {
    if (!this.wantsReplyItem(index)) return;
    const hash = this.#hashOf(text, length);
    this.#integer = index < 0 && isInteger ? +text : -1;
    this.#replyHash = index < 0 || hash === unknownHash ? hash : this.#tools.hasher.ofPair(this.#replyHash, hash);
  }

  /** `hasRun`: false if the command has failed, or was only queued. `items`: of the reply, if it is a list. */
  endReply({ name }: Statement, command: RedisDraft | undefined, hasRun: boolean, items: number): void {
    const hash = items > maxReplyItems ? unknownHash : this.#replyHash;
    this.#replyHash = nullHash;
    if (name === 'RESET') this.#database = this.#tools.hasher.ofValue(0);
    if (command === undefined) return;
    const { draft, hasData } = command;
    if (name === 'SELECT' && hasRun) this.#database = draft.inputs[0] ?? unknownHash;
    // A SELECT before it may have been answered since it was sent.
    draft.database = this.#database;
    if (!hasRun || !hasData) return;
    if (channelsOfVerb.has(name)) {
      draft.count = this.#integer;
      return;
    }
    draft.columns = 'value,';
    draft.count = hash === nullHash || this.#integer === 0 ? 0 : 1;
    if (hash !== nullHash) draft.cells[0] = hash;
  }

  /** The text is shorter than its length if it was cut, or is a nested list. */
  #hashOf(text: string, length: number): ValueHash {
    if (length < 0) return nullHash;
    return length === text.length ? this.#tools.hasher.ofLatin1(text) : unknownHash;
  }
}
