// "left" sends 1 and 2 to "right", and "other" sends 3.
const { createActor, createMachine, sendTo } = require('xstate');

const printer = createMachine({ on: { count: { actions: ({ event }) => console.log(event.number) } } });
const right = createActor(printer, { id: 'right' }).start();
const teller = createMachine({ on: { tell: { actions: sendTo(right, ({ event }) => ({ type: 'count', number: event.number })) } } });
const [left, other] = ['left', 'other'].map((id) => createActor(teller, { id }).start());
left.send({ type: 'tell', number: 1 });
left.send({ type: 'tell', number: 2 });
other.send({ type: 'tell', number: 3 });
setTimeout(() => console.log('later'), 100);
