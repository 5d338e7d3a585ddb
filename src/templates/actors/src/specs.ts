// What a supervisor starts: actors, and other supervisors.

import type { Actor } from './life.ts';
import type { ActorOptions, RestartLimit, RestartType } from './options.ts';
import type { Reference } from './reference.ts';

export interface ActorSpec extends ActorOptions {
  readonly actor: Actor<unknown>;
}

/** Which children restart after a crash: the crashed one, all, or the crashed one and those that were started after it. */
export type Strategy = 'one_for_one' | 'one_for_all' | 'rest_for_one';

export interface SupervisorSpec<Children = ChildSpecs> {
  readonly strategy: Strategy;
  readonly restart?: RestartLimit;
  readonly restartType?: RestartType;
  /** By name, in the order in which they are started. They are stopped in the reverse order. */
  readonly children: Children;
}

export interface ChildSpecs {
  readonly [name: string]: ActorSpec | SupervisorSpec;
}

/** The references to the actors of a supervisor, in the shape of its children. */
export type References<Children> = {
  readonly [Name in keyof Children]: Children[Name] extends { readonly actor: Actor<infer Message> }
    ? Reference<Message>
    : Children[Name] extends { readonly children: infer Inner }
      ? References<Inner>
      : never;
};
