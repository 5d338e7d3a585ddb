// Checks the input of a tool against its schema, with messages from which a model can correct its call.

import { UsageError } from '../../host/options/usageError.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { agentTools, type Parameter, type ToolInputs, type ToolName } from '../../protocol/agentTools.ts';

/** @throws UsageError */
export function parseToolInput<Name extends ToolName>(name: Name, json: string): ToolInputs[Name] {
  const input: unknown = valueOrNull(() => JSON.parse(json));
  if (!isObject(input)) throw new UsageError('expected the input as a JSON object');
  const parameters = new Map(Object.entries<Parameter>(agentTools[name].properties));
  for (const key of [...Object.keys(input), ...agentTools[name].required.map(String)]) {
    const parameter = parameters.get(key);
    if (parameter === undefined) throw new UsageError(`unknown parameter "${key}", expected ${[...parameters.keys()].join(', ')}`);
    const expected = unmetExpectation(parameter, input[key]);
    if (expected !== null) throw new UsageError(`${key}: expected ${expected}, found ${JSON.stringify(input[key]) ?? 'nothing'}`);
  }
  return input as ToolInputs[Name];
}

function unmetExpectation(parameter: Parameter, value: unknown): string | null {
  switch (parameter.type) {
    case 'string':
      return isText(value) && value !== '' ? null : 'a non-empty string';
    case 'boolean':
      return typeof value === 'boolean' ? null : 'true or false';
    case 'array':
      return Array.isArray(value) && value.every(isText) && value[0] ? null : 'a non-empty array of strings';
    case 'integer': {
      const { minimum, maximum = Infinity } = parameter;
      const isValid = typeof value === 'number' && Number.isInteger(value) && value >= minimum && value <= maximum;
      return isValid ? null : `an integer from ${minimum} to ${maximum}`;
    }
  }
}

/** Paths and arguments can't contain null characters. */
function isText(value: unknown): value is string {
  return typeof value === 'string' && !value.includes('\0');
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
