// The one step with which the report of a run ends. The command line turns it into a command, and the editor into a button.

import type { SourceLocation } from '../model/trace/sourceLocation.ts';

/** What a new recording adds. `values` are fields of messages and states of nodes. */
export type Detail = 'profile' | 'deep' | 'include' | 'instances' | 'values' | 'variables';

type Action =
  /** With these `options`, `run` records the detail. */
  | { readonly kind: 'record'; readonly detail: Detail; readonly options: readonly string[] }
  | { readonly kind: 'explore' | 'retry' }
  | { readonly kind: 'history' | 'whyLine'; readonly location: SourceLocation }
  | { readonly kind: 'whyValue'; readonly row: number }
  | { readonly kind: 'whyOutput'; readonly text: string }
  /** The steps of the first finding. */
  | { readonly kind: 'steps' };

/** `reason`: a sentence with the evidence, if the rest of the report does not have it. */
export type NextStep = Action & { readonly reason?: string };
