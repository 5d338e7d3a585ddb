// A model that calls some tools, and then ends.

import { MockLanguageModelV4 } from 'ai/test';

const usage = { inputTokens: { total: 1 }, outputTokens: { total: 1 } };

export function modelThatCalls(calls) {
  const content = calls.map(([toolName, input], at) => ({
    type: 'tool-call',
    toolCallId: `${at}`,
    toolName,
    input: JSON.stringify(input),
  }));
  return new MockLanguageModelV4({ doGenerate: async () => ({ content, finishReason: { unified: 'tool-calls' }, usage, warnings: [] }) });
}
