// Replaces some members of an object without copying it, since a copy would lose its getters and private fields.

export function overriding<T extends object>(original: T, members: Partial<T>): T {
  return new Proxy(original, {
    get(_, key) {
      const member: unknown = Reflect.get(Object.hasOwn(members, key) ? members : original, key)
      return typeof member === 'function' ? member.bind(original) : member
    },
  })
}
