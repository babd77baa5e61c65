// The expected bytes are those of glibc's iconv for EUC-JP, BIG5-HKSCS and GBK.
import { expect, test } from 'vitest'
import { encoded } from '../../../../harness/access/console/encoding.ts'

test.for([
  ['EUC-JP', 'a é 故\r', '61208fabb120b8ce0d'],
  ['eucjp', '鄧', '8fe2c7'],
  ['big5', 'a哋故', '61925dac47'],
  ['Big5-HKSCS', 'ÊÊ\u0304𨋢', '886688629df2'],
  ['big5', '覩蠏', 'a0d48fb6'],
  ['gbk', '故障', 'b9cad5cf'],
  ['EUC-JP', 'a한', undefined],
  ['big5', '한', undefined],
  ['latin1', '€', undefined],
] as const)('%s types %j as %s', ([encoding, text, bytes]) => {
  expect(encoded(text, encoding)?.toString('hex')).toBe(bytes)
})
