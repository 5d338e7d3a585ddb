// Checks the input of a tool against its schema, with messages from which a model can correct its call.

import { UsageError } from '../../host/options/usageError.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { type Check, integer, is, isBoolean, isFilledText, isList, isRecord, isText, problemOf } from '../../model/checks.ts';
import { agentTools, type Parameter, type ToolInputs, type ToolName } from '../../protocol/agentTools.ts';

/** @throws UsageError */
export function parseToolInput<Name extends ToolName>(name: Name, json: string): ToolInputs[Name] {
  const input: unknown = valueOrNull(() => JSON.parse(json));
  if (!isRecord(input)) throw new UsageError('expected the input as a JSON object');
  const parameters = new Map(Object.entries<Parameter>(agentTools[name].properties));
  for (const key of [...Object.keys(input), ...agentTools[name].required.map(String)]) {
    const parameter = parameters.get(key);
    if (parameter === undefined) throw new UsageError(`unknown parameter "${key}", expected ${[...parameters.keys()].join(', ')}`);
    const problem = problemOf(checkOf(parameter), input[key], key);
    if (problem !== null) throw new UsageError(problem);
  }
  return input as ToolInputs[Name];
}

function checkOf(parameter: Parameter): Check<unknown> {
  switch (parameter.type) {
    case 'string':
      return is('a non-empty string', (value) => isArgument(value) && value !== '');
    case 'boolean':
      return isBoolean;
    case 'array':
      return is('a non-empty array of strings', (value) => isList(value) && value.every(isArgument) && isFilledText(value[0]));
    case 'integer':
      return integer(parameter.minimum, parameter.maximum);
  }
}

/** Paths and arguments can't contain null characters. */
function isArgument(value: unknown): boolean {
  return isText(value) && !value.includes('\0');
}
