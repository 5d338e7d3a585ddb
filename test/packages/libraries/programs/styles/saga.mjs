import { channel, runSaga } from 'redux-saga';
import { all, call, delay, put, take, takeEvery } from 'redux-saga/effects';
import { seats, utensilsOf, waitsForBell } from './scenario.mjs';

const utensils = seats.map(() => {
  const utensil = channel();
  utensil.put('free');
  return utensil;
});
function* diner(seat) {
  const [left, right] = utensilsOf(seat, utensils);
  if (waitsForBell(seat)) yield take('BELL'); // hang
  yield take(left);
  yield delay(5);
  yield take(right); // deadlock
  yield put(right, 'free');
  yield put(left, 'free');
}
function* watch() {
  yield takeEvery('GUEST', diner);
}
runSaga({}, function* idle() {
  yield all([watch()]);
})
  .toPromise()
  .catch(console.error);
await null;
await runSaga({}, function* main() {
  yield all(seats.map((seat) => call(diner, seat)));
}).toPromise();
