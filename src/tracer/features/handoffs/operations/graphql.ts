// The operations of GraphQL. Apollo Server, NestJS and Mercurius run them with graphql-js, Yoga with the executor of graphql-tools, and
// Mercurius its compiled ones itself. The channels of graphql-js 17 are of no use, because a subscriber makes it add promise reactions.

import { nameError } from '../../../base/describeError.ts';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../../base/properties.ts';
import type { DescribedCode, Point } from '../library.ts';
import { endWithErrors } from './graphqlErrors.ts';
import type { OperationStart } from './operation.ts';
import type { Operations } from './operations.ts';

interface SyntaxNode {
  readonly kind: string;
  readonly name?: { readonly value: string };
  /** `query`, `mutation` or `subscription`. */
  readonly operation?: string;
  readonly selectionSet?: { readonly selections: readonly SyntaxNode[] };
}

interface Execution {
  readonly operation: SyntaxNode;
  readonly fragments?: Readonly<Record<string, SyntaxNode & { readonly definition?: SyntaxNode }>> | undefined;
}

interface Document {
  readonly definitions: readonly SyntaxNode[];
}

type Errors = readonly unknown[];

/** Version 16 runs operations in the first file, and version 17 in the second. */
const execute = /\/graphql\/execution\/execute\.m?js$/;
const executor = /\/graphql\/execution\/Executor\.m?js$/;
const toolsExecute = /\/executor\/(?:cjs|esm)\/execution\/execute\.js$/;
const subscribe = /\/graphql\/execution\/subscribe\.m?js$/;
const invalid: OperationStart = { name: 'invalid operation', isRequested: true };
/** Fragments can form a cycle in a document that was not validated. */
const maxFragmentDepth = 8;

/** By the source of a subscription's events. */
const subscriptions = new SafeWeakMap<object, Execution>();

const startsSubscription = (file: RegExp): Point<Operations> => ({
  file,
  call: /executeSubscription/,
  isOptional: true,
  start: (operations, _, [execution]: [Execution]) => ({
    fulfilled: (source: unknown) => isObject(source) && subscriptions.set(source, execution),
    rejected: (error) => failSubscription(operations, execution, error),
  }),
});

const checksVariables = (file: RegExp): Point<Operations> => ({
  file,
  inside: /buildExecutionContext|validateExecutionArgs/,
  call: importedCall('getVariableValues'),
  values: 'operation, fragments',
  start: (operations, [operation, fragments]: [SyntaxNode, Execution['fragments']]) => ({
    fulfilled({ errors }: { errors?: Errors }) {
      if (errors) operations.refuse(describe(operations, { operation, fragments }), errors[0], 'BAD_USER_INPUT');
    },
  }),
});

const buildsResponse = (file: RegExp): Point<Operations> => ({
  file,
  inside: /execute|executeImpl/,
  call: /buildResponse/,
  isOptional: file === execute,
  values: 'exeContext',
  start: (operations, [execution]: [object], [, errors]: [unknown, Errors]) => endWithErrors(operations.find(execution), errors),
});

export const graphql: DescribedCode<Operations> = {
  name: 'GraphQL',
  packages: { graphql: ['16.0', '18'], '@graphql-tools/executor': ['1.0', '5'], mercurius: ['14.0', '17'] },
  points: [
    {
      file: execute,
      inside: /execute/,
      call: /executeOperation/,
      isOptional: true,
      start: (operations, _, [execution]: [Execution]) => operations.start(describe(operations, execution), execution),
    },
    buildsResponse(execute),
    checksVariables(execute),
    {
      file: executor,
      inside: /executeRootSelectionSet(?:Impl)?/,
      call: /this\.executeCollectedRootFields/,
      values: 'this, this.validatedExecutionArgs',
      start: (operations, [own, execution]: [object, Execution]) => operations.start(describe(operations, execution), own),
    },
    {
      file: executor,
      inside: /finish/,
      values: 'this, this.aborted, this.collectedErrors.errors',
      start: (operations, [own, isAborted, errors]: [object, boolean, Errors]) =>
        isAborted ? operations.find(own)?.abort() : endWithErrors(operations.find(own), errors),
    },
    {
      file: toolsExecute,
      inside: /executeImpl/,
      call: /executeOperation/,
      start: (operations, _, [execution]: [Execution]) => operations.start(describe(operations, execution), execution),
    },
    buildsResponse(toolsExecute),
    checksVariables(toolsExecute),
    {
      file: toolsExecute,
      inside: /executeImpl/,
      call: /exeContext\.signal\?\.throwIfAborted/,
      isOptional: true,
      values: 'exeContext',
      start: (operations, [execution]: [object]) => ({ rejected: () => operations.find(execution)?.abort() }),
    },
    ...[execute, subscribe, toolsExecute].map(startsSubscription),
    {
      file: /\/graphql\/execution\/mapAsyncItera(?:ble|tor)\.m?js$/,
      call: /iterator\.next/,
      isAwaited: true,
      isOptional: true,
      values: 'iterable',
      start(operations, [source]: [object]) {
        const execution = subscriptions.get(source);
        return execution && { rejected: (error) => failSubscription(operations, execution, error) };
      },
    },
    {
      file: toolsExecute,
      inside: /mapSourceToResponse/,
      call: /wrapError/,
      isOptional: true,
      values: 'exeContext, exeContext.signal?.aborted',
      start(operations, [execution, isAborted]: [Execution, boolean?], [error]: [unknown]) {
        if (!isAborted) failSubscription(operations, execution, error);
      },
    },
    {
      file: /\/mercurius\/index\.js$/,
      call: /(?:cached\.)?jit\.query/,
      isAwaited: true,
      values: 'document, operationName',
      start(operations, [{ definitions }, name]: [Document, unknown]) {
        const operation = definitions.find((each) => each.operation !== undefined && (name == null || each.name?.value === name))!;
        const fragments = Object.fromEntries(definitions.filter((each) => !each.operation).map((each) => [each.name?.value, each]));
        const own = operations.start(describe(operations, { operation, fragments }));
        return {
          returned: () => own.returned(),
          fulfilled: ({ errors = [] }: { errors?: Errors }) => endWithErrors(own, errors),
          rejected: (error) => own.fail(error),
        };
      },
    },
    {
      file: /\/graphql\/error\/syntaxError\.m?js$/,
      call: /(?:\w+\.)?GraphQLError/,
      start: (operations) => ({ fulfilled: (error: unknown) => refuseDocument(operations, error, 'GRAPHQL_PARSE_FAILED') }),
    },
    {
      file: /\/graphql\/validation\/validate\.m?js$/,
      inside: /validate(?:Impl)?/,
      call: importedCall('visit'),
      values: 'errors',
      start: (operations, [errors]: [Errors]) => ({ returned: () => refuseDocument(operations, errors[0], 'GRAPHQL_VALIDATION_FAILED') }),
    },
  ],
};

/** CommonJS calls an import as `(0, module.name)()`. */
function importedCall(name: string): RegExp {
  return new RegExp(`${name}|\\(0,\\w+\\.${name}\\)`);
}

/** Each event of a subscription is an operation, and so is an error of its source. An abort is how a source ends when its client leaves. */
function failSubscription(operations: Operations, execution: Execution, error: unknown): void {
  if (nameError(dataProperty(error, 'originalError') ?? error) === 'AbortError') return;
  const operation = operations.start(describe(operations, execution));
  operation.returned();
  endWithErrors(operation, [error]);
}

/** Outside of a server, a tool is checking the program's own documents. */
function refuseDocument(operations: Operations, error: unknown, code: string): void {
  if (error !== undefined && operations.isInServer) operations.refuse(invalid, error, code);
}

function describe(operations: Operations, { operation, fragments }: Execution): OperationStart {
  const fields = operation.selectionSet?.selections.filter(({ name }) => name?.value !== '__typename') ?? [];
  const others = fields.length > 1 ? ' and others' : '';
  const name = operations.clientName(operation.name?.value) ?? operations.serverName(firstFieldOf(operation, fragments, 0)) + others;
  return { name: `${operation.operation} ${name}`.trimEnd(), isRequested: operation.operation !== 'subscription' };
}

/** Clients add `__typename` by themselves. */
function firstFieldOf(node: SyntaxNode | undefined, fragments: Execution['fragments'], depth: number): string | undefined {
  const selections = node?.selectionSet?.selections ?? [];
  const first = selections.find(({ name }) => name?.value !== '__typename') ?? selections[0];
  if (first === undefined || depth === maxFragmentDepth) return undefined;
  if (first.kind === 'Field') return first.name?.value;
  const fragment = first.kind === 'FragmentSpread' ? fragments?.[first.name!.value] : undefined;
  return firstFieldOf(fragment?.definition ?? fragment ?? first, fragments, depth + 1);
}
