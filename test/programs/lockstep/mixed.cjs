// Three instances pass a count round over timers, copies, a queue and a mailbox.
const queue = [];
function drain() {
  while (queue.length > 0) {
    const { to, message } = queue.shift();
    to.take(message);
  }
}
const ways = [
  (to, message) => void setTimeout(() => to.take(message), 5),
  (to, message) => void setTimeout(() => to.take(JSON.parse(JSON.stringify(message))), 5),
  (to, message) => void (queue.push({ to, message }) === 1 && setImmediate(drain)),
  (to, message) => void to.inbox.push(message),
];

class Peer {
  inbox = [];
  constructor(id) {
    this.id = id;
    setInterval(() => {
      while (this.inbox.length > 0) this.take(this.inbox.shift());
    }, 10);
  }
  take({ number }) {
    console.log(this.id, number);
    const [to, message] = [peers[(this.id + 1) % 3], { type: 'count', number: number + 1 }];
    if (number % 5 === 4) setTimeout(() => to.take(message), 5);
    else if (number < 10) ways[number % 5](to, message);
  }
}

const peers = [0, 1, 2].map((id) => new Peer(id));
setTimeout(() => process.exit(), 400);
peers[0].take({ type: 'count', number: 0 });
