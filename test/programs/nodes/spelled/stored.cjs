// Keeps its state in an object that another file has created.

const { Storage } = require('./storage.cjs');

class Voter {
  constructor(storage) {
    this.storage = storage;
  }

  campaign() {
    this.storage.role = 'candidate';
    this.storage.term++;
  }
}

const voter = new Voter(new Storage());
setImmediate(() => voter.campaign());
