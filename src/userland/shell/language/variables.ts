/** The cells of an array by their numbers, or those of an associative one by their names. */
export type Cells = Map<string, string>

export interface Variable {
  /** Undefined: it has its marks but no value. */
  value: string | Cells | undefined
  isExported?: boolean
  isReadOnly?: boolean
  isInteger?: boolean
  isAssociative?: boolean
  letters?: 'lower' | 'upper'
}

/** How much all variables of a shell may hold. */
const charactersMax = 64 << 20

/** The variables of a shell. Functions see those of their callers, and hide them by `local`. */
export class Variables {
  readonly #all: Map<string, Variable>
  readonly #hidden: Map<string, Variable | undefined>[] = []
  #characters = 0

  constructor(all: Iterable<readonly [string, Variable]> = []) {
    this.#all = new Map()
    for (const [name, variable] of all) {
      const { value } = variable
      this.#all.set(name, { ...variable, value: value instanceof Map ? new Map(value) : value })
    }
  }

  copy(): Variables {
    const copy = new Variables(this.#all)
    if (this.isInFunction) copy.enter()
    return copy
  }

  find(name: string): Variable | undefined {
    return this.#all.get(name)
  }

  /** Made when there is none. */
  own(name: string): Variable {
    let variable = this.#all.get(name)
    if (!variable) {
      variable = { value: undefined }
      this.#all.set(name, variable)
    }
    return variable
  }

  /** The variable as one text: of an array, its first cell. */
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

  /** What programs get. */
  exported(): Map<string, string> {
    const exported = new Map<string, string>()
    for (const [name, { value, isExported }] of this.#all) {
      if (isExported && typeof value === 'string') exported.set(name, value)
    }
    return exported
  }

  /** False: there is no room for it. */
  hold(characters: number): boolean {
    this.#characters += characters
    return this.#characters <= charactersMax
  }

  enter(): void {
    this.#hidden.push(new Map())
  }

  leave(): void {
    for (const [name, variable] of this.#hidden.pop() ?? []) {
      this.#characters -= sizeOf(this.#all.get(name))
      if (variable) this.#all.set(name, variable)
      else this.#all.delete(name)
    }
  }

  get isInFunction(): boolean {
    return this.#hidden.length > 0
  }

  /** A new variable of that name until the function returns; `keeps` its old value. */
  hide(name: string, keeps: boolean): void {
    const frame = this.#hidden.at(-1)
    if (!frame || frame.has(name)) return
    const old = this.#all.get(name)
    frame.set(name, old)
    this.#all.set(name, { value: keeps ? old?.value : undefined, isExported: old?.isExported })
  }
}

function sizeOf(variable: Variable | undefined): number {
  const value = variable?.value ?? ''
  return typeof value === 'string' ? value.length : value.size
}

/** The highest number of a cell; -1 when there is none. */
export function lastPlace(cells: Cells): number {
  let last = -1
  for (const key of cells.keys()) last = Math.max(last, Number(key))
  return last
}

/** In the order in which an array lists them. */
export function cellsOf(variable: Variable): readonly (readonly [key: string, value: string])[] {
  const { value } = variable
  if (value === undefined) return []
  if (!(value instanceof Map)) return [['0', value]]
  const cells = [...value]
  return variable.isAssociative ? cells : cells.sort(([a], [b]) => Number(a) - Number(b))
}
