// Decides by its name whether an option, a variable or a field holds a secret, and finds the secrets of an environment variable.

import { attempt } from '../attempt.ts';
import { minSecretLength } from './fingerprints.ts';
import { patterns } from './secretPatterns.ts';

/** A shorter line of a key or a certificate can be anything else as well. */
const minLineLength = 16;
// Captured at startup, because the traced program may replace it.
const { parse } = JSON;

/** For an option, or a parameter of a URL. */
export function isSecret(name: string): boolean {
  if (!patterns.partOfName.test(name)) return false;
  const words = name.replaceAll(patterns.wordStart, '$1-$2');
  return patterns.secretName.test(words) && !patterns.tokenCount.test(words);
}

/** Whether a variable, a field or a function with this name has a secret as its value. */
export function namesSecretValue(name: string): boolean {
  if (!patterns.partOfName.test(name)) return false;
  const words = name.replaceAll(patterns.wordStart, '$1-$2');
  return patterns.secretWord.test(words) || (patterns.secretName.test(words) && !patterns.harmlessInCode.test(words));
}

/** The whole value if the name marks a secret, and the secrets within it, such as the password in `DATABASE_URL`. */
export function secretsOfVariable(name: string, value: string): readonly string[] {
  if (value.length < minSecretLength) return [];
  const credentials = value.includes('@') || value.includes('=') ? credentialsIn(value) : [];
  const inner = [...credentials, ...secretPartsOf(name, value)];
  if (!isSecretVariable(name, value)) return inner;

  // Output is recorded by line, and a header such as `Bearer x` is often used without its scheme.
  const parts = [...value.split('\n'), value.slice(value.lastIndexOf(' ') + 1)].map((part) => part.trim());
  return [value, value.trim(), ...inner, ...parts.filter((part) => part.length >= minLineLength)];
}

/** The secrets within JSON, or else the items of a list such as `API_KEYS=a,b`. */
function secretPartsOf(name: string, value: string): readonly string[] {
  const start = value.trimStart()[0];
  const inJson = start === '{' || start === '[' ? attempt(() => secretsInJson(name, parse(value))) : undefined;
  if (inJson !== undefined) return inJson;
  if (!value.includes(',') && !value.includes(';')) return [];
  const items = isSecret(name) ? value.replaceAll(';', ',').split(',') : [];
  return items.map((item) => item.trim());
}

/** The items of an array have its name. As in code, a field such as `key` names no secret. */
function secretsInJson(name: string, data: unknown): readonly string[] {
  if (typeof data === 'string') return secretsOfVariable(name, data);
  if (Array.isArray(data)) return data.flatMap((item) => secretsInJson(name, item));
  return Object.entries(data ?? {}).flatMap(([field, item]) => secretsInJson(namesSecretValue(field) ? field : '', item));
}

function isSecretVariable(name: string, value: string): boolean {
  if (!patterns.partOfName.test(name) || name === 'PWD' || name === 'OLDPWD') return false;
  if (isSecret(name)) return true;
  if (!namesSecretValue(name)) return false;
  const mayBeWord = name.toLowerCase().includes('pass') || name.toLowerCase().includes('secret');
  return !patterns.setting.test(value) || (mayBeWord && patterns.plainWord.test(value));
}

function credentialsIn(value: string): readonly string[] {
  const found: string[] = [];
  const afterColon = (login: string): string => login.slice(login.indexOf(':') + 1);
  if (value.includes('@')) {
    for (const { 0: login } of value.matchAll(patterns.userAndPassword)) found.push(afterColon(login.slice('://'.length, -1)));
    for (const { 0: login } of value.matchAll(patterns.dataSourceUser)) found.push(afterColon(login.slice(0, -1)));
    for (const { 1: http, 2: user } of value.matchAll(patterns.login)) if (http !== undefined) found.push(afterColon(user!));
  }
  if (value.includes('=') && patterns.partOfName.test(value)) {
    for (const { 2: name, 3: secret } of `;${value}`.matchAll(patterns.parameter)) if (isSecret(name!)) found.push(secret!);
  }
  return found.flatMap((secret) => [secret, attempt(() => decodeURIComponent(secret)) ?? secret]);
}
