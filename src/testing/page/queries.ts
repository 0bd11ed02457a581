import { type ByRoleMatcher, queryAllByRole, queryAllByText } from '@testing-library/dom'

/** The required values of `data-*` attributes, keyed as in `dataset`. */
export type Data = { readonly [name: string]: string | RegExp | undefined }

const quotedTextLengthMax = 2000

/** Finds elements below a root. No query waits. `ui/testids.ts` lists the test ids. */
export class Queries {
  readonly #root: () => HTMLElement

  constructor(root: () => HTMLElement) {
    this.#root = root
  }

  all(testId: string, data: Data = {}): HTMLElement[] {
    const found = [...this.#root().querySelectorAll<HTMLElement>(`[data-testid="${testId}"]`)]
    return found.filter(({ dataset }) =>
      Object.entries(data).every(([name, value]) =>
        value instanceof RegExp ? value.test(dataset[name] ?? '') : dataset[name] === value,
      ),
    )
  }

  /** Throws unless exactly one element matches, as do `role`, `byText` and `select`. */
  get(testId: string, data: Data = {}): HTMLElement {
    const attributes = Object.entries(data).map(([name, value]) => ` ${name}=${value}`)
    return this.#only(this.all(testId, data), `test id ${testId}${attributes.join('')}`)
  }

  has(testId: string, data?: Data): boolean {
    return this.all(testId, data).length > 0
  }

  text(testId: string, data?: Data): string {
    return textOf(this.get(testId, data))
  }

  texts(testId: string, data?: Data): string[] {
    return this.all(testId, data).map(textOf)
  }

  /** A string must equal the whole accessible name. Computing names is slow, so prefer `within`. */
  roles(role: ByRoleMatcher, name?: string | RegExp): HTMLElement[] {
    // Testing Library's own test for hidden elements computes the style of every ancestor.
    const found = queryAllByRole(this.#root(), role, { name, hidden: true })
    return found.filter((element) => !element.closest('[hidden]'))
  }

  role(role: ByRoleMatcher, name?: string | RegExp): HTMLElement {
    return this.#only(this.roles(role, name), `role ${role} ${name ?? ''}`)
  }

  byText(text: string | RegExp): HTMLElement {
    return this.#only(queryAllByText(this.#root(), text), `text ${text}`)
  }

  select(selector: string): HTMLElement {
    return this.#only([...this.#root().querySelectorAll<HTMLElement>(selector)], selector)
  }

  /** Narrows the queries to an element. A test id is resolved again for each query. */
  within(root: string | HTMLElement): Queries {
    return new Queries(() => (typeof root === 'string' ? this.get(root) : root))
  }

  #only(found: readonly HTMLElement[], query: string): HTMLElement {
    if (found.length === 1) return found[0]!
    const text = textOf(this.#root()).slice(-quotedTextLengthMax)
    throw new Error(`Expected one element with ${query}, but found ${found.length} in: ${text}`)
  }
}

/** An element's text, with each run of whitespace as one space. */
export function textOf(element: Element): string {
  return (element.textContent ?? '').replace(/\s+/g, ' ').trim()
}
