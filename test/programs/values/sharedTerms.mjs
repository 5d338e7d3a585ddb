// Two orders share one object, so the first gets the discount of the second.
const terms = { discount: 0 };
function applyCoupon(coupon) {
  terms.discount = coupon === 'HALF' ? 0.5 : 0;
}
async function placeOrder(order) {
  applyCoupon(order.coupon);
  await new Promise((resolve) => setTimeout(resolve, 50));
  return order.price * (1 - terms.discount);
}
const first = placeOrder({ id: 12, note: '<img src=x>', price: 3000, city: 'Lima' });
placeOrder({ id: 13, note: 'the second', price: 500, coupon: 'HALF' });
const total = await first;
console.log(`order 12: total ${total}`);
function sumUp(prices) {
  let sum = 0;
  for (const price of prices) {
    sum += price;
  }
  return sum;
}
setTimeout(sumUp, 0, [3, 4]);
// So many at once that their row is a chart.
for (let id = 20; id < 28; id++) placeOrder({ id, price: 1 });
