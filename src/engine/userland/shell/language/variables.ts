/** The elements of an array, by index or, in an associative array, by key. */
export type ArrayElements = Map<string, string>

export interface Variable {
  /** The variable's value. Undefined if it is declared, possibly with attributes, but unset. */
  value: string | ArrayElements | undefined
  isExported?: boolean
  isReadOnly?: boolean
  isInteger?: boolean
  isAssociative?: boolean
  letterCase?: 'lower' | 'upper'
}

/** The most characters that all variables of a shell may hold together. */
const charactersMax = 64 << 20

/**
 * The variables of a shell. Scope is dynamic: a function can access its callers' variables, and
 * shadows them with `local`.
 */
export class ShellVariables {
  readonly #all: Map<string, Variable>
  readonly #shadowed: Map<string, Variable | undefined>[] = []
  #characters = 0

  constructor(all: Iterable<readonly [string, Variable]> = []) {
    this.#all = new Map()
    for (const [name, variable] of all) {
      const { value } = variable
      this.#all.set(name, { ...variable, value: value instanceof Map ? new Map(value) : value })
    }
  }

  copy(): ShellVariables {
    const copy = new ShellVariables(this.#all)
    if (this.isInFunction) copy.enterFunction()
    return copy
  }

  find(name: string): Variable | undefined {
    return this.#all.get(name)
  }

  /** Returns a shell variable. If it does not exist, creates it without a value. */
  getOrCreate(name: string): Variable {
    let variable = this.#all.get(name)
    if (!variable) {
      variable = { value: undefined }
      this.#all.set(name, variable)
    }
    return variable
  }

  /** Returns a variable as a string, which for an array is element 0. Undefined if it is unset. */
  text(name: string): string | undefined {
    const value = this.#all.get(name)?.value
    return value instanceof Map ? value.get('0') : value
  }

  names(): readonly string[] {
    return [...this.#all.keys()].sort()
  }

  remove(name: string): void {
    this.#characters -= sizeOf(this.#all.get(name))
    this.#all.delete(name)
  }

  /** Returns the environment that programs receive. */
  exported(): Map<string, string> {
    const exported = new Map<string, string>()
    for (const [name, { value, isExported }] of this.#all) {
      if (isExported && typeof value === 'string') exported.set(name, value)
    }
    return exported
  }

  /**
   * Accounts for a change in the total size of the variables. Returns false if it exceeds the
   * limit.
   */
  reserve(characters: number): boolean {
    this.#characters += characters
    return this.#characters <= charactersMax
  }

  enterFunction(): void {
    this.#shadowed.push(new Map())
  }

  leaveFunction(): void {
    for (const [name, variable] of this.#shadowed.pop() ?? []) {
      this.#characters -= sizeOf(this.#all.get(name))
      if (variable) this.#all.set(name, variable)
      else this.#all.delete(name)
    }
  }

  get isInFunction(): boolean {
    return this.#shadowed.length > 0
  }

  /**
   * Shadows a variable until the current function returns. With `keepsValue`, the local variable
   * starts with the old value.
   */
  declareLocal(name: string, keepsValue: boolean): void {
    const frame = this.#shadowed.at(-1)
    if (!frame || frame.has(name)) return
    const old = this.#all.get(name)
    frame.set(name, old)
    this.#all.set(name, { value: keepsValue ? old?.value : undefined, isExported: old?.isExported })
  }
}

function sizeOf(variable: Variable | undefined): number {
  const value = variable?.value ?? ''
  return typeof value === 'string' ? value.length : value.size
}

/** The highest index of an array, or -1 if it is empty. */
export function highestIndex(elements: ArrayElements): number {
  let last = -1
  for (const key of elements.keys()) last = Math.max(last, Number(key))
  return last
}

/**
 * A variable's elements in the order in which the shell lists them. A scalar counts as element 0.
 */
export function elementsOf(variable: Variable): readonly (readonly [key: string, value: string])[] {
  const { value } = variable
  if (value === undefined) return []
  if (!(value instanceof Map)) return [['0', value]]
  const elements = [...value]
  return variable.isAssociative ? elements : elements.sort(([a], [b]) => Number(a) - Number(b))
}
