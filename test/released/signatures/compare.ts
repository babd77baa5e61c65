// Compares two builds' declarations member by member, and names what would stop a user's code from compiling.
// The compiler's own assignability cannot do that: it rejects any two copies of a class with private members, and
// reports one changed member for each of the hundreds of exports that lead to it.
import { join, relative } from 'node:path'
import ts from 'typescript-for-typedoc'
import {
  isExported,
  isForeign,
  isInherited,
  isObject,
  isOptional,
  isPrivate,
  isText,
  membersOf,
  nameOf,
  requiredBy,
} from './type-facts.ts'

/** Whether a user's code gets a value from Haywire, or gives one to it. */
type Use = 'gets' | 'gives'

export interface Builds {
  /** The folders of the declarations. The program holds `modules` of both. */
  released: string
  today: string
  modules: string[]
}

export function programOf(builds: Builds[]): ts.Program {
  const files = builds.flatMap(({ released, today, modules }) =>
    modules.flatMap(module => [join(released, module), join(today, module)]),
  )
  const options = { strict: true, module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ESNext, types: ['node'] }
  const host = { ...ts.createCompilerHost(options), jsDocParsingMode: ts.JSDocParsingMode.ParseNone }
  return ts.createProgram(files, options, host)
}

/** One line for each break: `FILE DECLARATION: what changed`, with the file and names of the release. */
export function breaksIn(program: ts.Program, { released, today, modules }: Builds): string[] {
  const comparison = new Comparison(program.getTypeChecker(), released)
  for (const module of modules)
    comparison.modules(program.getSourceFile(join(released, module))!, program.getSourceFile(join(today, module))!)
  return [...comparison.breaks].toSorted()
}

class Comparison {
  readonly breaks = new Set<string>()
  readonly #checker: ts.TypeChecker
  readonly #released: string
  readonly #seen = { gets: new Map<ts.Type, Set<ts.Type>>(), gives: new Map<ts.Type, Set<ts.Type>>() }

  constructor(checker: ts.TypeChecker, released: string) {
    this.#checker = checker
    this.#released = released
  }

  modules(then: ts.SourceFile, now: ts.SourceFile): void {
    const checker = this.#checker
    const today = this.#exportsOf(now)
    for (const [name, before] of this.#exportsOf(then)) {
      const where = this.#placeOf(before) ?? name
      const after = today.get(name)
      for (const [meaning, typeOf] of [
        [ts.SymbolFlags.Value, checker.getTypeOfSymbol],
        [ts.SymbolFlags.Type, checker.getDeclaredTypeOfSymbol],
      ] as const) {
        if (!(before.flags & meaning)) continue
        if (after && after.flags & meaning) this.#types(typeOf(before), typeOf(after), 'gets', where)
        else this.breaks.add(`${this.#pathOf(then)} ${name}: is no longer exported`)
      }
    }
  }

  #exportsOf(file: ts.SourceFile): Map<string, ts.Symbol> {
    const checker = this.#checker
    const all = checker
      .getExportsOfModule(checker.getSymbolAtLocation(file)!)
      .map(one => [one.name, one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one] as const)
    return new Map(all.filter(([, symbol]) => !checker.isUnknownSymbol(symbol)))
  }

  /** Each alternative that one side may supply needs a counterpart on the other side. */
  #types(then: ts.Type, now: ts.Type, use: Use, where: string): void {
    if (then === now) return
    const [supplied, accepted] = (use === 'gets' ? [now, then] : [then, now]).map(type => this.#alternativesOf(type))
    if (accepted.some(({ flags }) => flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown))) return
    if (use === 'gets' && then.flags & ts.TypeFlags.Void) return
    for (const one of supplied) {
      if (accepted.includes(one) || one.flags & (ts.TypeFlags.Any | ts.TypeFlags.Never)) continue
      const other = this.#counterpartOf(one, accepted, use, supplied.filter(isObject).length === 1)
      if (other === undefined) {
        // Lists of kinds grow, like lists of ids.
        if (use === 'gets' && isObject(one) && accepted.filter(isObject).length > 1) continue
        const kind = isObject(one) ? this.#shapeOf(one) : this.#checker.typeToString(one)
        this.breaks.add(`${where}: ${use === 'gets' ? 'may now be' : 'no longer accepts'} ${kind}`)
      } else if (isObject(one) && isObject(other)) {
        if (use === 'gets') this.#objects(other, one, use, where)
        else this.#objects(one, other, use, where)
      }
    }
  }

  /** A type parameter counts as its constraint. */
  #alternativesOf(type: ts.Type): ts.Type[] {
    if (type.isUnion()) return type.types.flatMap(one => this.#alternativesOf(one))
    if (!(type.flags & (ts.TypeFlags.InstantiableNonPrimitive | ts.TypeFlags.Index))) return [type]
    const constraint = this.#checker.getBaseConstraintOfType(type)
    return constraint ? this.#alternativesOf(constraint) : [this.#checker.getAnyType()]
  }

  #counterpartOf(one: ts.Type, others: ts.Type[], use: Use, isAlone: boolean): ts.Type | undefined {
    const checker = this.#checker
    const fitting = (candidates: ts.Type[]): ts.Type | undefined =>
      candidates.find(other =>
        // A list of ids may grow, and a constant may get another value.
        checker.isTypeAssignableTo(
          one,
          use === 'gets' && (one.isLiteral() || isText(one)) ? checker.getBaseTypeOfLiteralType(other) : other,
        ),
      )
    if (!isObject(one)) return fitting(others)
    const alike = others.filter(other => isObject(other) && this.#shapeOf(other) === this.#shapeOf(one))
    if (alike.length === 0) return fitting(others)
    if (alike.length === 1 && isAlone) return alike[0]
    const scores = alike.map(other => this.#likeness(one, other))
    const best = Math.max(...scores)
    const tied = best === -Infinity ? [] : alike.filter((_, index) => scores[index] === best)
    if (tied.length < 2) return tied[0]
    return tied.find(other => checker.typeToString(other) === checker.typeToString(one)) ?? tied[0]
  }

  #shapeOf(type: ts.Type): string {
    if (this.#checker.isArrayLikeType(type)) return 'a list'
    if (type.symbol?.name === 'Promise') return 'a promise'
    return type.getCallSignatures().length > 0 ? 'a function' : 'an object'
  }

  /** Higher with more members in common. -Infinity if a tag such as `kind` differs, or every required member. */
  #likeness(one: ts.Type, other: ts.Type): number {
    let score = -other.getProperties().length
    for (const member of one.getProperties()) {
      const counterpart = other.getProperty(member.name)
      if (counterpart === undefined) continue
      const [own, theirs] = [member, counterpart].map(symbol => this.#checker.getTypeOfSymbol(symbol))
      if (own !== theirs && own.isLiteral() && theirs.isLiteral()) return -Infinity
      score += own === theirs ? 4 : 2
    }
    const required = other.getProperties().filter(member => !isOptional(member))
    return required.length > 0 && required.every(({ name }) => !one.getProperty(name)) ? -Infinity : score
  }

  #objects(then: ts.Type, now: ts.Type, use: Use, where: string): void {
    const checker = this.#checker
    const seen = this.#seen[use].get(then) ?? new Set()
    if (seen.has(now)) return
    // `string[]` is one type for all its users, and each of them is reported.
    if (!isForeign(then)) this.#seen[use].set(then, seen.add(now))

    if (
      checker.isArrayLikeType(then) &&
      checker.isArrayLikeType(now) &&
      !(checker.isTupleType(then) && checker.isTupleType(now))
    )
      return this.#types(then.getNumberIndexType()!, now.getNumberIndexType()!, use, where)
    const outputs = [then, now].map(type => type.getProperty('_zod') && type.getProperty('_output'))
    if (outputs[0] && outputs[1])
      return this.#types(checker.getTypeOfSymbol(outputs[0]), checker.getTypeOfSymbol(outputs[1]), use, where)
    if (checker.isTupleType(then) || (isForeign(then) && isForeign(now))) return this.#containers(then, now, use, where)
    // Users cannot write such an object themselves, so they give back the one that they got.
    if (use === 'gives' && then.getProperties().some(isPrivate) && now.getProperties().some(isPrivate)) return

    this.#members(then, now, use, where)
    for (const kind of [ts.SignatureKind.Call, ts.SignatureKind.Construct])
      this.#overloads(checker.getSignaturesOfType(then, kind), checker.getSignaturesOfType(now, kind), use, where)
  }

  /** Tuples, and types of other packages such as `Promise<T>` and `Map<K, V>`. */
  #containers(then: ts.Type, now: ts.Type, use: Use, where: string): void {
    const [before, after] = [then, now].map(type => this.#checker.getTypeArguments(type as ts.TypeReference))
    const [supplied, accepted] = use === 'gets' ? [now, then] : [then, now]
    if (accepted.getProperties().some(one => !isOptional(one) && !membersOf(supplied).has(nameOf(one))))
      this.breaks.add(`${where}: is now ${now.symbol?.name ?? 'a list of another length'}`)
    else
      for (const [index, type] of before.slice(0, after.length).entries()) this.#types(type, after[index], use, where)
  }

  #members(then: ts.Type, now: ts.Type, use: Use, where: string): void {
    const checker = this.#checker
    const [before, after] = [then, now].map(membersOf)
    const owner = this.#placeOf(then.aliasSymbol ?? then.symbol) ?? where
    for (const [name, member] of before) {
      if (isInherited(member) && after.get(name)?.valueDeclaration === member.valueDeclaration) continue
      const place = this.#placeOf(member) ?? `${owner}.${name}`
      const type = after.has(name) ? checker.getTypeOfSymbol(after.get(name)!) : now.getStringIndexType()
      if (type) this.#types(checker.getTypeOfSymbol(member), type, use, place)
      // A function may come to need only a part of an exported interface, which is compared by itself.
      else if (use === 'gets' || (this.#placeOf(then.symbol) && !isExported(then))) this.breaks.add(`${place}: is gone`)
    }
    if (use === 'gives')
      for (const [name, member] of after)
        if (!before.has(name) && !isOptional(member)) this.breaks.add(`${owner}: now requires ${name}`)
    const [values, todays] = [then, now].map(type => type.getStringIndexType())
    if (values && todays) this.#types(values, todays, use, owner)
  }

  /** Overloads are paired in order, so add a new one last. */
  #overloads(then: readonly ts.Signature[], now: readonly ts.Signature[], use: Use, where: string): void {
    const checker = this.#checker
    for (const [position, before] of then.entries()) {
      const after = now[position] ?? now.at(-1)
      if (after === undefined) return void this.breaks.add(`${where}: can no longer be called`)
      if (use === 'gets' && requiredBy(after) > requiredBy(before)) this.breaks.add(`${where}: needs another argument`)
      for (const [index, { name }] of before.parameters.entries()) {
        const [was, is] = [before, after].map(signature => signature.getTypeParameterAtPosition(index))
        if (index < after.parameters.length || ts.hasRestParameter(after.getDeclaration()))
          this.#types(was, is, use === 'gets' ? 'gives' : 'gets', `${where}(${name})`)
        else this.breaks.add(`${where}(${name}): is gone`)
      }
      this.#types(checker.getReturnTypeOfSignature(before), checker.getReturnTypeOfSignature(after), use, `${where}()`)
    }
  }

  /** Where the release declares the symbol, such as `harness/fault FaultKind.heal`. */
  #placeOf(symbol: ts.Symbol | undefined): string | undefined {
    const declaration = symbol?.declarations?.[0]
    if (!declaration?.getSourceFile().fileName.startsWith(this.#released)) return undefined
    const names: string[] = []
    for (let node: ts.Node = declaration; node.parent; node = node.parent) {
      const { name } = node as ts.NamedDeclaration
      if (name && !ts.isObjectBindingPattern(name)) names.unshift(name.getText())
    }
    return `${this.#pathOf(declaration.getSourceFile())} ${names.join('.')}`
  }

  #pathOf({ fileName }: ts.SourceFile): string {
    return relative(this.#released, fileName).replace(/\.d\.ts$/, '')
  }
}
