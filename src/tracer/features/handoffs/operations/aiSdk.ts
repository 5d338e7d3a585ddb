// The calls of tools in the AI SDK, which passes their errors on to the model. A subscriber of its channel would add promise reactions.

import type { DescribedCode, Point } from '../library.ts';
import type { Operations } from './operations.ts';

/** The first releases of version 7 have all code in `index.js`. */
const files = [
  { file: /\/dist\/core-\w+\.js$/, isOptional: false },
  { file: /\/ai\/dist\/index\.js$/, isOptional: true },
];

const points: readonly Omit<Point<Operations>, 'file'>[] = [
  {
    inside: /executeToolCall/,
    call: /executeToolInTelemetryContext/,
    isAwaited: true,
    values: 'toolName, abortSignal',
    start(operations, [name, signal]: [string, AbortSignal | undefined]) {
      const operation = operations.start({ name: `tool ${operations.serverName(name)}`, isRequested: false });
      return {
        returned: () => operation.returned(),
        fulfilled: () => operation.succeed(),
        rejected: (error) => (signal?.aborted ? operation.abort() : operation.fail(error)),
      };
    },
  },
  {
    inside: /parseToolCall/,
    call: /doParseToolCall/,
    isAwaited: true,
    start: (operations, _, [{ toolCall, tools }]: [{ toolCall: { toolName: string }; tools: object }]) => ({
      rejected(error) {
        // A model can invent the name of a tool.
        const name = Object.hasOwn(tools, toolCall.toolName) ? `tool ${operations.serverName(toolCall.toolName)}` : 'unknown tool';
        operations.refuse({ name, isRequested: false }, error, '');
      },
    }),
  },
];

export const aiSdk: DescribedCode<Operations> = {
  name: 'AI SDK',
  packages: { ai: ['7.0', '8'], '@ai-sdk/core': ['7.0', '8'] },
  points: files.flatMap((place) => points.map((point) => ({ ...point, ...place }))),
};
