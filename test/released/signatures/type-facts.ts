// Answers questions about a single type, member or signature of the compiler.
import ts from 'typescript-for-typedoc'

export function isObject(type: ts.Type): boolean {
  return type.isIntersection()
    ? type.types.some(isObject) && !type.types.some(isText)
    : Boolean(type.flags & ts.TypeFlags.Object)
}

export function isText({ flags }: ts.Type): boolean {
  return Boolean(flags & ts.TypeFlags.StringLike)
}

/** A class or interface of the language or of a dependency. */
export function isForeign({ symbol }: ts.Type): boolean {
  if (!(symbol?.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface))) return false
  return symbol.declarations![0].getSourceFile().fileName.includes('/node_modules/')
}

/** A member that a class has from one of a dependency, such as a stream. */
export function isInherited({ valueDeclaration }: ts.Symbol): boolean {
  return valueDeclaration?.getSourceFile().fileName.includes('/node_modules/') ?? false
}

export function isExported({ symbol }: ts.Type): boolean {
  return symbol?.declarations?.some(one => ts.getCombinedModifierFlags(one) & ts.ModifierFlags.Export) ?? false
}

export function membersOf(type: ts.Type): Map<string, ts.Symbol> {
  return new Map(
    type
      .getProperties()
      .filter(one => !isPrivate(one))
      .map(one => [nameOf(one), one]),
  )
}

/** The compiler numbers a member that a symbol names, differently in each build. */
export function nameOf({ name }: ts.Symbol): string {
  return name.replace(/@\d+$/, '')
}

export function isPrivate({ name, valueDeclaration }: ts.Symbol): boolean {
  return (
    name.startsWith('#') ||
    Boolean(valueDeclaration && ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.Private)
  )
}

export function isOptional({ flags }: ts.Symbol): boolean {
  return Boolean(flags & ts.SymbolFlags.Optional)
}

export function requiredBy({ declaration }: ts.Signature): number {
  return declaration?.parameters.filter(one => !one.questionToken && !one.dotDotDotToken).length ?? 0
}
