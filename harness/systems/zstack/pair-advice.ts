// Where the owner of two management nodes has to go instead.

export const pairAdvice =
  'Two management nodes with `zsha2` (ZStack 3.10 or newer) need a preset instead of `system: zstack` and ' +
  "`managementVm`. Write `extends: zsha2` and `onNodes: { env: { VIP: ADDRESS } }`, and call the nodes' network " +
  '`public`, or run `haywire target new --set extends=zsha2`. See docs/products/zstack.md'
