// One instance sends three numbers to another, and defers each call itself in the way that the argument names.
class Peer {
  constructor(name) {
    this.name = name;
  }
  timer(to, number) {
    setTimeout(() => to.take({ type: 'count', number, from: this.name }), 5);
  }
  immediate(to, number) {
    setImmediate(() => to.take({ type: 'count', number }));
  }
  microtask(to, number) {
    queueMicrotask(() => to.take({ type: 'count', number }));
  }
  promise(to, number) {
    Promise.resolve().then(() => to.take({ type: 'count', number }));
  }
  async awaited(to, number) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    to.take({ type: 'count', number });
  }
  working(to, number) {
    setTimeout(() => {
      this.last = number;
      to.take({ type: 'count', number });
    }, 5);
  }
  take(message) {
    console.log(message.number);
  }
}

const [left, right] = [new Peer('left'), new Peer('right')];
for (const number of [1, 2, 3]) left[process.argv[2]](right, number);
setTimeout(() => console.log('later'), 100);
