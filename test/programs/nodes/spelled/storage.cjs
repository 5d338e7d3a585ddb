// The first state of stored.cjs.

exports.Storage = class Storage {
  role = 'follower';
  term = 0;
};
