import type { Task } from '../../../../../sim/task'
import { wait } from '../../../../../sim/task'
import type { Process } from '../../../process'
import type { Memory } from '../memory'
import { applyOperator, negate } from './arithmetic'
import { formatted, plainText } from './formats'
import { isArray, isObject, isTrue, JqError, type Json, shown, written } from './json'
import { library } from './library'
import { natives } from './natives'
import { getKey } from './paths'
import { bindings, namesIn } from './patterns'
import {
  find,
  type Guard,
  keysOf,
  type Place,
  type Point,
  type Scope,
  type Sink,
  start,
} from './scope'
import type { Node, Pattern } from './syntax'

/** The interpreter charges CPU time and memory after this many steps. */
const stepsMax = 1_024
/** A filter fails with "too much recursion" once more steps than this are pending. */
const pendingMax = 4_000_000

/** The process and the input stream that the jq interpreter works with. */
export interface Surroundings {
  readonly process: Process
  readonly memory: Memory
  /** Returns the next input value, for `input`. Undefined at the end of the input. */
  readonly next: () => Task<Json | undefined>
  readonly name: () => Json
  readonly line: () => number
}

/** Thrown by jq's `halt` and `halt_error` to end the program with an exit code. */
export class Halt extends Error {
  readonly code: number
  readonly value: Json | undefined

  constructor(code: number, value?: Json) {
    super('halt')
    this.code = code
    this.value = value
  }
}

/**
 * Runs a jq filter. Pending steps are kept on an explicit stack, so that recursion does not use the
 * JavaScript stack, the process can pause after any step, and an error or a `break` can discard the
 * steps that it unwinds.
 */
export class JqMachine {
  readonly #surroundings: Surroundings
  readonly #todo: (() => void)[] = []
  /** The error handler of each entry in `#pending`, at the same index. */
  readonly #guards: (Guard | undefined)[] = []
  /** I/O that the current step started. It must finish before the next step runs. */
  #waiting: Task<void> | undefined
  #made = 0
  /**
   * Steps run since CPU time was last charged. Creating a value adds steps in proportion to its
   * size.
   */
  #steps = 0

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings
  }

  /**
   * Runs a filter on one input and passes each result to `onResult`. Throws the first uncaught
   * error.
   */
  *results(
    node: Node,
    input: Json,
    variables: ReadonlyMap<string, Json>,
    take: (value: Json) => Task<void>,
  ): Task<void> {
    this.#todo.length = 0
    this.#guards.length = 0
    let scope: Scope | undefined
    for (const [name, value] of variables) scope = { name: `$${name}`, value, next: scope }
    const results: Json[] = []
    const place: Place = { at: { value: input }, scope, guard: undefined }
    this.#do(undefined, () => this.#evaluate(node, place, ({ value }) => void results.push(value)))
    this.#steps = 0
    while (this.#todo.length > 0) {
      const guard = this.#guards.pop()
      const act = this.#todo.pop() as () => void
      try {
        act()
        if (this.#waiting) yield* this.#waiting
      } catch (error) {
        if (!(error instanceof JqError) || !guard) throw error
        this.#cut(guard.mark)
        guard.handle(error)
      }
      this.#waiting = undefined
      for (const result of results.splice(0)) yield* take(result)
      if (++this.#steps >= stepsMax) yield* this.#rest()
    }
  }

  *#rest(): Task<void> {
    const { process, memory } = this.#surroundings
    if (this.#todo.length > pendingMax) throw new JqError('too much recursion')
    if (this.#made > 0) yield* memory.hold(this.#made)
    this.#made = 0
    const rest = process.busy(this.#steps * 4)
    this.#steps = 0
    if (rest) yield* wait(rest)
  }

  /** Adds CPU steps in proportion to a value's size, and returns the value. */
  #weighed(value: Json): Json {
    const size = isObject(value)
      ? value.size
      : isArray(value) || typeof value === 'string'
        ? value.length
        : 0
    this.#steps += size >> 3
    return value
  }

  #do(guard: Guard | undefined, act: () => void): void {
    this.#todo.push(act)
    this.#guards.push(guard)
  }

  /** Discards the steps that were scheduled since the stack had the given depth. */
  #cut(mark: number): void {
    this.#todo.length = mark
    this.#guards.length = mark
  }

  /**
   * Schedules the evaluation of `node` as a separate step, so that its errors reach the right
   * handler.
   */
  #run(node: Node, place: Place, to: Sink): void {
    this.#do(place.guard, () => this.#evaluate(node, place, to))
  }

  /** Schedules an index, slice or iteration step. With a `?` suffix, its errors are ignored. */
  #step(node: { readonly isQuiet?: boolean }, guard: Guard | undefined, act: () => void): void {
    this.#do(node.isQuiet ? { mark: this.#todo.length, handle: () => {} } : guard, act)
  }

  #evaluate(node: Node, place: Place, to: Sink): void {
    const { at, scope, guard } = place
    /** Emits a computed value, which has no path in the input. */
    const made = (value: Json) => to(at.path ? { value, path: 'none' } : { value })
    /** The same context without path tracking, for subexpressions whose paths do not matter. */
    const inner: Place = at.path ? { at: { value: at.value }, scope, guard } : place
    switch (node.is) {
      case 'identity':
        to(at)
        return
      case 'value':
        made(node.value)
        return
      case 'variable':
        made(this.#variable(node.name, scope))
        return
      case 'index':
        this.#evaluate(node.key, inner, (key) =>
          this.#run(node.of, place, (of) =>
            this.#step(node, guard, () =>
              to(this.#reach(of, key.value, () => getKey(of.value, key.value))),
            ),
          ),
        )
        return
      case 'slice':
        this.#evaluate(node.to, inner, (end) =>
          this.#run(node.from, inner, (begin) => {
            const key = new Map([
              ['start', begin.value],
              ['end', end.value],
            ])
            this.#run(node.of, place, (of) =>
              this.#step(node, guard, () => to(this.#reach(of, key, () => getKey(of.value, key)))),
            )
          }),
        )
        return
      case 'each':
        this.#run(node.of, place, (of) => this.#step(node, guard, () => this.#each(of, guard, to)))
        return
      case 'pipe':
        this.#evaluate(node.left, place, (left) =>
          this.#run(node.right, { at: left, scope, guard }, to),
        )
        return
      case 'comma':
        this.#run(node.right, place, to)
        this.#run(node.left, place, to)
        return
      case 'binary':
        this.#evaluate(node.right, inner, (right) =>
          this.#run(node.left, inner, (left) =>
            this.#do(guard, () =>
              made(this.#weighed(applyOperator(node.operator, left.value, right.value))),
            ),
          ),
        )
        return
      case 'minus':
        this.#evaluate(node.of, inner, ({ value }) => this.#do(guard, () => made(negate(value))))
        return
      case 'and':
      case 'or':
        this.#evaluate(node.left, inner, ({ value }) => {
          if (isTrue(value) === (node.is === 'or')) made(node.is === 'or')
          else this.#run(node.right, inner, (right) => made(isTrue(right.value)))
        })
        return
      case 'if':
        this.#evaluate(node.test, inner, ({ value }) =>
          this.#run(isTrue(value) ? node.yes : node.no, place, to),
        )
        return
      case 'text':
        this.#text(node.parts, node.format, inner, made)
        return
      case 'format':
        made(formatted(node.format, at.value))
        return
      case 'array':
        this.#array(node.items, inner, made)
        return
      case 'object':
        this.#object(node.entries, inner, made)
        return
      case 'else':
        this.#else(node, place, to)
        return
      case 'try':
        this.#try(node, place, to)
        return
      case 'reduce':
      case 'foreach':
        this.#fold(node, place, to)
        return
      case 'bind':
        this.#evaluate(node.source, inner, ({ value }) =>
          this.#do(guard, () => this.#bind(node, value, place, to)),
        )
        return
      case 'label': {
        const own: Scope = { name: `*${node.name}`, mark: this.#todo.length, next: scope }
        this.#evaluate(node.body, { at, scope: own, guard }, to)
        return
      }
      case 'break':
        this.#cut(find(scope, `*${node.name}`)?.mark ?? 0)
        return
      case 'define': {
        const { definition, body } = node
        const name = `${definition.name}/${definition.parameters.length}`
        this.#evaluate(body, { at, scope: { name, definition, next: scope }, guard }, to)
        return
      }
      case 'call':
        this.#call(node, place, to)
        return
    }
  }

  #variable(name: string, scope: Scope | undefined): Json {
    const found = find(scope, `$${name}`)
    if (found) return found.value as Json
    if (name === 'ENV') return new Map(this.#surroundings.process.variables)
    throw new JqError(`$${name} is not defined`)
  }

  /** Returns the value at `key`, and extends the path if paths are being tracked. */
  #reach(of: Point, key: Json, get: () => Json): Point {
    if (!of.path) return { value: get() }
    if (of.path === 'none') {
      const what = `attempt to access element ${written(key)} of ${written(of.value)}`
      throw new JqError(`Invalid path expression near ${what}`)
    }
    return { value: get(), path: { before: of.path, key } }
  }

  #each(of: Point, guard: Guard | undefined, to: Sink): void {
    const { value, path } = of
    if (path === 'none') {
      throw new JqError(`Invalid path expression near attempt to iterate through ${written(value)}`)
    }
    if (!isArray(value) && !isObject(value))
      throw new JqError(`Cannot iterate over ${shown(value)}`)
    const keys = isObject(value) ? [...value.keys()] : undefined
    const count = keys ? keys.length : (value as readonly Json[]).length
    const give = (i: number) => {
      if (i + 1 < count) this.#do(guard, () => give(i + 1))
      const key = keys ? (keys[i] as string) : i
      to(this.#reach(of, key, () => getKey(value, key)))
    }
    if (count > 0) give(0)
  }

  #text(
    parts: readonly (string | Node)[],
    format: string,
    place: Place,
    made: (value: Json) => void,
  ): void {
    const { guard } = place
    const join = (i: number, rest: string) => {
      const part = parts[i]
      if (part === undefined) made(rest)
      else if (typeof part === 'string') join(i - 1, part + rest)
      else {
        this.#evaluate(part, place, ({ value }) =>
          this.#do(guard, () => join(i - 1, formatted(format, value) + rest)),
        )
      }
    }
    // In string interpolation, the last part is the outermost loop, as in jq.
    join(parts.length - 1, '')
  }

  #array(items: Node | undefined, place: Place, made: (value: Json) => void): void {
    const all: Json[] = []
    this.#do(place.guard, () => made(all))
    if (!items) return
    this.#do(place.guard, () =>
      this.#evaluate(items, place, ({ value }) => {
        this.#made += 8
        all.push(value)
      }),
    )
  }

  #object(
    entries: readonly (readonly [Node, Node])[],
    place: Place,
    made: (value: Json) => void,
  ): void {
    const { guard } = place
    const add = (i: number, object: ReadonlyMap<string, Json>) => {
      const entry = entries[i]
      if (!entry) return made(object)
      this.#evaluate(entry[0], place, (key) =>
        this.#do(guard, () => {
          if (typeof key.value !== 'string')
            throw new JqError(`Cannot use ${shown(key.value)} as object key`)
          this.#evaluate(entry[1], place, ({ value }) =>
            this.#do(guard, () => add(i + 1, new Map(object).set(key.value as string, value))),
          )
        }),
      )
    }
    add(0, new Map())
  }

  /**
   * Evaluates `left // right`: the truthy results of `left`, or all results of `right` if it has
   * none.
   */
  #else({ left, right }: Extract<Node, { is: 'else' }>, place: Place, to: Sink): void {
    let isFound = false
    this.#do(place.guard, () => {
      if (!isFound) this.#evaluate(right, place, to)
    })
    this.#run(left, place, (point) => {
      if (!isTrue(point.value)) return
      isFound = true
      to(point)
    })
  }

  #try({ body, handler }: Extract<Node, { is: 'try' }>, place: Place, to: Sink): void {
    const { at, scope, guard } = place
    const handle = (error: JqError) => {
      // `try` without `catch` discards the error.
      if (!handler) return
      this.#run(handler, { at: { value: error.value }, scope, guard }, to)
    }
    const own: Guard = { mark: this.#todo.length, handle }
    this.#do(own, () => this.#evaluate(body, { at, scope, guard: own }, to))
  }

  #fold(node: Extract<Node, { is: 'reduce' | 'foreach' }>, place: Place, to: Sink): void {
    const { at, scope, guard } = place
    const { source, pattern, update, extract } = node
    const inner: Place = { at: { value: at.value }, scope, guard }
    this.#evaluate(node.first, place, (first) => {
      let state: Point | undefined = first
      if (node.is === 'reduce') this.#do(guard, () => to(state ?? { value: null }))
      this.#do(guard, () =>
        this.#evaluate(source, inner, ({ value }) =>
          this.#do(guard, () => {
            const own = bindings(pattern, value, scope)
            this.#do(guard, () => round(own))
          }),
        ),
      )
      const round = (own: Scope | undefined) => {
        const before = state ?? { value: null }
        state = undefined
        this.#evaluate(update, { at: before, scope: own, guard }, (point) => {
          state = point
          if (node.is === 'foreach') {
            this.#run(extract, { at: point, scope: own, guard }, to)
          }
        })
      }
    })
  }

  #bind(node: Extract<Node, { is: 'bind' }>, value: Json, place: Place, to: Sink): void {
    const { at, scope, guard } = place
    // With `?//`, the variables of all patterns start as null, and an error moves on to the next
    // pattern.
    const names = node.patterns.length > 1 ? node.patterns.flatMap(namesIn) : []
    let empty = scope
    for (const name of names) empty = { name, value: null, next: empty }
    const attempt = (i: number) => {
      const pattern = node.patterns[i] as Pattern
      const isLast = i === node.patterns.length - 1
      const own: Guard | undefined = isLast
        ? guard
        : { mark: this.#todo.length, handle: () => this.#do(guard, () => attempt(i + 1)) }
      this.#do(own, () => {
        this.#run(node.body, { at, scope: bindings(pattern, value, empty), guard: own }, to)
      })
    }
    attempt(0)
  }

  #call(node: Extract<Node, { is: 'call' }>, place: Place, to: Sink): void {
    const { at, scope, guard } = place
    const { name, args } = node
    const found = find(scope, `${name}/${args.length}`)
    if (found?.argument) {
      const { argument } = found
      this.#do(guard, () => this.#evaluate(argument.node, { at, scope: argument.scope, guard }, to))
      return
    }
    const definition = found?.definition ?? library.get(`${name}/${args.length}`)
    if (!definition) {
      this.#native(node, place, to)
      return
    }
    let own: Scope | undefined = found
    definition.parameters.forEach((parameter, i) => {
      const argument = { node: args[i] as Node, scope }
      own = { name: `${parameter}/0`, argument, next: own }
    })
    this.#do(guard, () => this.#evaluate(definition.body, { at, scope: own, guard }, to))
  }

  #native(node: Extract<Node, { is: 'call' }>, place: Place, to: Sink): void {
    const { at, guard } = place
    const { name, args } = node
    const made = (value: Json) => to(at.path ? { value, path: 'none' } : { value })
    const inner: Place = at.path ? { ...place, at: { value: at.value } } : place
    const [first] = args
    switch (`${name}/${args.length}`) {
      case 'empty/0':
        return
      case 'path/1':
        this.#evaluate(first as Node, { ...place, at: { value: at.value, path: start } }, (point) =>
          this.#do(guard, () => {
            if (point.path === 'none' || !point.path) {
              throw new JqError(`Invalid path expression with result ${written(point.value)}`)
            }
            made(keysOf(point.path))
          }),
        )
        return
      case 'getpath/1':
        this.#evaluate(first as Node, inner, ({ value: path }) =>
          this.#do(guard, () => {
            if (!isArray(path)) throw new JqError('Path must be specified as an array')
            let point = at
            for (const key of path) {
              const { value } = point
              point = this.#reach(point, key, () => (value === null ? null : getKey(value, key)))
            }
            to(point)
          }),
        )
        return
      case 'range/2':
        this.#evaluate(first as Node, inner, (from) =>
          this.#run(args[1] as Node, inner, (end) =>
            this.#do(guard, () => this.#range(from.value, end.value, guard, made)),
          ),
        )
        return
      case 'input/0':
        this.#waiting = this.#input(guard, made)
        return
      case 'debug/0':
      case 'stderr/0':
        this.#waiting = this.#tell(name, at.value)
        to(at)
        return
      case 'halt/0':
        throw new Halt(0)
      case 'halt_error/1':
        this.#evaluate(first as Node, inner, ({ value }) =>
          this.#do(guard, () => {
            if (typeof value !== 'number') throw new JqError('halt_error/1: number required')
            throw new Halt(value, at.value)
          }),
        )
        return
      case 'input_filename/0':
        made(this.#surroundings.name())
        return
      case 'input_line_number/0':
        made(this.#surroundings.line())
        return
      case 'env/0':
        made(this.#variable('ENV', undefined))
        return
      case 'now/0':
        made(this.#surroundings.process.computer.now() / 1_000_000)
        return
    }
    const native = natives.get(`${name}/${args.length}`)
    if (!native) throw new JqError(`${name}/${args.length} is not defined`)
    const gather = (i: number, values: readonly Json[]) => {
      const arg = args[i]
      if (arg)
        this.#evaluate(arg, inner, ({ value }) =>
          this.#do(guard, () => gather(i - 1, [value, ...values])),
        )
      else made(this.#weighed(native(at.value, ...values)))
    }
    gather(args.length - 1, [])
  }

  #range(from: Json, end: Json, guard: Guard | undefined, made: (value: Json) => void): void {
    if (typeof from !== 'number' || typeof end !== 'number') {
      throw new JqError('Range bounds must be numeric')
    }
    const give = (at: number) => {
      if (at >= end) return
      this.#do(guard, () => give(at + 1))
      made(at)
    }
    give(from)
  }

  *#input(guard: Guard | undefined, made: (value: Json) => void): Task<void> {
    const value = yield* this.#surroundings.next()
    this.#do(guard, () => {
      if (value === undefined) throw new JqError('break')
      made(value)
    })
  }

  *#tell(name: string, value: Json): Task<void> {
    const text = name === 'debug' ? `${written(['DEBUG:', value])}\n` : plainText(value)
    yield* this.#surroundings.process.errors.write(text)
  }
}
