// Gives each instance of `--instances` its own fields of `--node-state`, and finds the instance that an assignment is about.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { CallStack } from '../instances/callStack.ts';
import { findOwner } from '../instances/construction.ts';
import { Frame, noFacts } from '../instances/frame.ts';
import { type Instance, unknownNode } from '../instances/instance.ts';
import type { Assignment } from './chosenField.ts';
import type { ChosenValues } from './chosenValues.ts';
import { NodeFields, type StateChange } from './nodeFields.ts';

export interface StateSink {
  /** `node`: the name of an instance; empty for the thread. */
  change(change: StateChange, node: string): void;
  note(text: string): void;
}

interface Member {
  readonly node: Instance;
  readonly fields: NodeFields;
  /** Its state while it has no name, which its constructor may still give it. */
  early: StateChange | undefined;
  hasRun: boolean;
}

/** Of more instances, only those that have run are read again after a callback. */
const maxAlwaysRead = 16;

export class InstanceStates {
  readonly #stack: CallStack;
  readonly #fields: readonly ChosenValues[];
  readonly #sink: StateSink;
  readonly #members = new SafeWeakMap<Instance, Member>();
  /** By object that holds a field. */
  readonly #keepers = new SafeWeakMap<object, Instance>();
  #haveRun: Member[] = [];
  #count = 0;

  constructor(stack: CallStack, fields: readonly ChosenValues[], sink: StateSink) {
    this.#stack = stack;
    this.#fields = fields;
    this.#sink = sink;
    stack.parts.deliveries.onNamed = (node, site) => this.#start(node, site);
    stack.parts.deliveries.onActive = (node) => {
      if (node.name !== '') this.#use(node).fields.readAgain();
    };
  }

  /** `scope`: the call that declares the variable. Returns false if the assignment is about no instance. */
  assign(assignment: Assignment, scope: Frame | 'this' | null): boolean {
    const { holder, claim } = assignment;
    const { top, parts } = this.#stack;
    const node = this.#findNode(assignment, scope);
    if (node === undefined || node === unknownNode) return node !== undefined;
    if (holder !== 'variable' && claim !== 'alias' && claim !== 'madeLocally') this.#keepers.set(holder, node);
    // An instance without a constructor has no end of its creation.
    if (top.owner === node && !top.isSetup) parts.deliveries.nameOf(node);
    this.#use(node).fields.assign(assignment, parts.owners.instanceOf(holder) === node);
    return true;
  }

  readAgain(): void {
    const members = this.#haveRun;
    const keepsAll = this.#count <= maxAlwaysRead;
    for (let at = 0; at < members.length; at++) {
      const member = members[at]!;
      this.#stack.parts.deliveries.nameOf(member.node);
      member.fields.readAgain();
      member.hasRun = keepsAll;
    }
    if (!keepsAll) this.#haveRun = [];
  }

  #findNode({ holder, root, claim }: Assignment, scope: Frame | 'this' | null): Instance | undefined {
    const { top, parts } = this.#stack;
    const { owners } = parts;
    // Several nodes can start with the same immutable state, so the place that keeps it decides.
    const isKept = claim !== 'holder' && claim !== 'alias' && claim !== 'onlyAlias';
    const ofHolder = holder === 'variable' || isKept ? undefined : (owners.ownerOf(holder) ?? this.#keepers.get(holder));
    const known = ofHolder ?? owners.ownerOf(root);
    if (known !== undefined || scope !== 'this') return known ?? (scope as Frame | null)?.node;
    // The fields of a class get their first values before its constructor runs.
    const born = findOwner(new Frame(0, noFacts, top), root, undefined, parts);
    if (born !== undefined && born !== top.base?.owner) born.creator ??= top.base?.owner;
    return born ?? top.owner;
  }

  #start(node: Instance, site: number): void {
    const { fields, early } = this.#use(node);
    if (early !== undefined) this.#sink.change(early, node.name);
    fields.adopt(node.self?.deref(), node.className, site);
    fields.readAgain();
    node.advance();
  }

  #use(node: Instance): Member {
    const member = this.#members.get(node) ?? this.#add(node);
    if (!member.hasRun) this.#haveRun[this.#haveRun.length] = member;
    member.hasRun = true;
    return member;
  }

  #add(node: Instance): Member {
    const fields = new NodeFields(this.#fields, {
      change: (change) => {
        node.advance();
        if (node.name === '') member.early = change;
        else this.#sink.change(change, node.name);
      },
      note: (text) => this.#sink.note(text.replace(' is unknown,', ' is unknown in some instances,')),
      nameOfPeer: (value) => {
        const peer = this.#stack.parts.owners.instanceOf(value);
        return peer?.label || peer?.name;
      },
    });
    const member: Member = { node, fields, early: undefined, hasRun: false };
    this.#members.set(node, member);
    this.#count++;
    return member;
  }
}
