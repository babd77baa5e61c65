// Finds the items about which a JSONPath filter cannot decide. RFC 9535 silently takes such a comparison as false.
import type { JSONValue, jsonpath } from 'json-p3'
import { library } from './libraries.ts'
import { shortened } from './selection.ts'

type Expression = jsonpath.expressions.FilterExpression

export interface Undecided {
  /** completes the sentence `node-1 showed …` */
  why: string
  /** the filter compares this, and the item lacks it */
  key?: string
  /** the filter may also have taken the item by mistake */
  isInexact?: boolean
}

/** An item that another part of `&&` or `||` settles is decided, as in `@.lag && @.lag > 5`. */
export function decide(expression: Expression, context: jsonpath.FilterContext): boolean | Undecided {
  const { expressions: kinds, JSONPathNodeList } = library('json-p3').jsonpath
  if (expression instanceof kinds.LogicalExpression) return decide(expression.expression, context)
  if (expression instanceof kinds.PrefixExpression) {
    const inner = decide(expression.right, context)
    return typeof inner === 'boolean' ? !inner : inner
  }
  if (expression instanceof kinds.InfixExpression && expression.logical) {
    const settling = expression.operator === '||'
    const parts = [expression.left, expression.right].map(part => decide(part, context))
    return parts.includes(settling) ? settling : (parts.find(part => part !== !settling) ?? !settling)
  }
  const result = expression.evaluate(context)
  if (result instanceof JSONPathNodeList) return !result.empty()
  const isInfix = expression instanceof kinds.InfixExpression
  const operands = isInfix ? [expression.left, expression.right] : (expression as Call).args
  const values = operands.map(valueIn(context))
  const [lacking] = operands.filter((_, at) => values[at] === undefined).flatMap(keysIn)
  if (lacking !== undefined) return { why: `no ${lacking}`, key: lacking }
  const [left, right] = values
  const operator = isInfix ? expression.operator : 'match'
  const isInexact = isRounded(left, right, operator) || isRounded(right, left, operator)
  if (!isInexact && (result === true || !isWrittenOtherwise(left, right, operator))) return result === true
  const at = operands.findIndex(one => !('value' in one))
  const why = isInexact ? 'a filter compares only as text: use == and quotes' : 'the filter writes in another way'
  return {
    why: `${operands[at]?.toString()} as ${shortened(JSON.stringify(values[at] ?? null))}, which ${why}`,
    isInexact,
  }
}

type Call = jsonpath.expressions.FunctionExtension

function valueIn(context: jsonpath.FilterContext): (operand: Expression) => JSONValue {
  const { JSONPathNodeList, Nothing } = library('json-p3')
  return operand => {
    const value = operand.evaluate(context)
    return value instanceof JSONPathNodeList ? value.values()[0] : value === Nothing ? undefined : (value as JSONValue)
  }
}

function keysIn(operand: Expression): string[] {
  return 'args' in operand ? (operand as Call).args.flatMap(keysIn) : [operand.toString()]
}

/** `parseJson` keeps a large integer as its digits, and the filter's own number has lost some of them. */
function isRounded(value: JSONValue, other: JSONValue, operator: string): boolean {
  const isLarge = typeof value === 'string' && /^-?\d+$/.test(value) && !Number.isSafeInteger(Number(value))
  return isLarge && (/[<>]/.test(operator) || Number(value) === other)
}

function isWrittenOtherwise(left: JSONValue, right: JSONValue, operator: string): boolean {
  const plain = (value: JSONValue): string => (typeof value === 'string' ? value : JSON.stringify(value ?? null))
  if (operator === '==') return plain(left).toLowerCase() === plain(right).toLowerCase()
  return operator !== '!=' && typeof left !== typeof right
}
