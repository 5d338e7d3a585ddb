// "left" sends 1 and 2 to "right", and "other" sends 3. With the argument "stop", "right" stops after its first message.
const { dispatch, spawnStateless, start, stop } = require('nact');

const system = start();
const right = spawnStateless(
  system,
  ({ number }) => {
    console.log(number);
    if (process.argv[2] === 'stop') stop(right);
  },
  'right',
);
const tell = ({ numbers }) => {
  for (const number of numbers) dispatch(right, { type: 'count', number });
};
dispatch(spawnStateless(system, tell, 'left'), { numbers: [1, 2] });
dispatch(spawnStateless(system, tell, 'other'), { numbers: [3] });
setTimeout(() => console.log('later'), 100);
