// Throws and catches values that notice when they are read, and prints what it has noticed.
import { DatabaseSync } from 'node:sqlite';

const noticed = [];
const notice = (name) => () => void noticed.push(name);
const trap = (target) => new Proxy(target, new Proxy({}, { get: (_, name) => notice(name)() }));
const withGetters = (error) => {
  for (const name of ['message', 'code', 'cause', 'name', 'stack', 'errors', 'table', 'sql', 'constructor', 'toString'])
    Object.defineProperty(error, name, { get: notice(name) });
  return error;
};
const { proxy: revoked, revoke } = Proxy.revocable({}, {});
revoke();
const circular = new Error('circular');
circular.cause = new Error('inner', { cause: circular });
const formatted = new Error('formatted');
formatted.stack.length;
const database = new DatabaseSync(':memory:');

const throwers = [
  () => withGetters(new Error('hidden')),
  () => trap(new Error('proxy')),
  () => Object.create(trap({})),
  () => new Error('outer', { cause: trap({}) }),
  () => revoked,
  () => Object.freeze(Object.assign(new RangeError('frozen for ada@example.com'), { code: 'E_FROZEN' })),
  () => Symbol('symbol'),
  () => undefined,
  () => circular,
  () => formatted,
  () => database.exec("select json_extract('{}', 'private value')"),
];

async function fail(create) {
  await null;
  throw create();
}

const { prepareStackTrace } = Error;
Error.prepareStackTrace = notice('prepareStackTrace');
for (const create of throwers) {
  await null;
  try {
    await fail(create);
  } catch {}
}
Error.prepareStackTrace = prepareStackTrace;

/(a)(x)?(b)/.test('-ab-');
try {
  throw new Error('first', { cause: formatted });
} catch (error) {
  error.message = 'changed';
  console.log(RegExp.$1, RegExp.$2, RegExp.$3, RegExp.lastMatch, RegExp.lastParen, RegExp.leftContext, RegExp.rightContext);
  console.log(error.stack.split('\n', 2), Reflect.ownKeys(error), noticed);
}
