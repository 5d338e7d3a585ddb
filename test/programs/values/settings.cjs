// A package with state of its own, and with a queue of callbacks.
exports.createSettings = () => {
  let chosen;
  return {
    choose(language) {
      chosen = language;
    },
    greeting: () => (chosen === 'en' ? 'hello' : 'hola'),
  };
};

const queue = [];
exports.renderLater = (author, done) => {
  if (queue.push(() => done(`by ${author}`)) > 1) return;
  process.nextTick(() => {
    for (const task of queue.splice(0)) task();
  });
};

exports.createCache = () => ({ forget() {}, load: (key) => key.length });

exports.createStore = () => {
  const entries = new Map();
  return { get: async (key) => entries.get(key) ?? '', set: async (key, value) => void entries.set(key, value) };
};
