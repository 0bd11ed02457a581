// Remembers with which inputs each group of tests last passed, for `npm test -- --changed`. A group
// is a unit test file, or another step as a whole.
import fs from 'node:fs'
import { loadedBy } from './imports.mjs'
import { anyFile, hashOf } from './project-files.mjs'

/** The variables that change what tests do. */
const testVariable = /^(CI|HELM|KUBECTL|TZ|KUBARIUM_(?!CHROMIUM$|E2E_PORT$).*)$/

export class Passes {
  /** @type {Map<string, string>} By path. All files are hashed first, so a later edit counts. */
  #hashCache
  #environment = Object.entries(process.env).filter(([name]) => testVariable.test(name))
  #files
  #imports
  #stateFile
  /**
   * The hash of each group's inputs at its last pass, and the paths that each module has read.
   * @type {{ passed: Record<string, string>, reads: Record<string, string[]> }}
   */
  #state

  /**
   * @param {string} stateFile
   * @param {Map<string, string>} hashes The hash of each of the project's files.
   * @param {Map<string, import('./imports.mjs').Import[]>} imports
   */
  constructor(stateFile, hashes, imports) {
    this.#stateFile = stateFile
    this.#files = [...hashes.keys()]
    this.#imports = imports
    this.#hashCache = new Map([...hashes, [anyFile, hashOf(String([...hashes]))]])
    try {
      this.#state = JSON.parse(fs.readFileSync(stateFile, 'utf8'))
    } catch {
      this.#state = { passed: {}, reads: {} }
    }
  }

  /**
   * Returns the modules that `entries` can load, and the paths that those have read in any test.
   * @param {string[]} entries
   * @returns {string[]}
   */
  inputsOf(entries) {
    const modules = [...loadedBy(this.#imports, entries)]
    return [...modules, ...modules.flatMap((module) => this.#state.reads[module] ?? [])]
  }

  /** @param {string[][]} reads Each is a module, and a path that it has read. */
  addReads(reads) {
    for (const [module, read] of reads) {
      this.#state.reads[module] ??= []
      const known = this.#state.reads[module]
      if (!known.includes(read)) known.push(read)
    }
  }

  /** @type {(group: string, inputs: string[]) => boolean} */
  hasPassed = (group, inputs) => this.#state.passed[group] === this.#hash(inputs)

  /** @type {(group: string, inputs: string[], ok: boolean) => void} */
  record = (group, inputs, ok) => {
    this.#state.passed[group] = ok ? this.#hash(inputs) : 'failed'
  }

  save() {
    fs.writeFileSync(this.#stateFile, JSON.stringify(this.#state))
  }

  /** @param {string} directory A package or a missing file has no names below it. */
  #hashNamesBelow(directory) {
    return hashOf(
      String(this.#files.filter((file) => file.startsWith(directory && `${directory}/`))),
    )
  }

  /** @param {string[]} inputs */
  #hash(inputs) {
    const lines = inputs.map((input) => {
      if (!this.#hashCache.has(input)) this.#hashCache.set(input, this.#hashNamesBelow(input))
      return input + this.#hashCache.get(input)
    })
    return hashOf(String([process.version, this.#environment.sort(), lines]))
  }
}
