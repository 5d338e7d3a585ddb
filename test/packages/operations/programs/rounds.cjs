// Counts rounds of microtasks, so that one further promise reaction changes what a program prints.

let round = 0;

const note = (name) => console.log(name, round);
const step = (name, fails) => async () => {
  note(`${name} starts`);
  await null;
  note(`${name} ends`);
  if (fails) throw new Error('planned');
  return 1;
};

exports.step = step;
exports.typeDefs = 'type Query { good: Int  bad: Int }';
exports.source = '{ good bad }';
exports.rootValue = { good: step('good'), bad: step('bad', true) };

exports.countRounds = async (name, run) => {
  round = 0;
  const count = () => ++round < 2000 && queueMicrotask(count);
  queueMicrotask(count);
  await run();
  note(`${name} is done`);
  await new Promise((resolve) => setImmediate(resolve));
};
