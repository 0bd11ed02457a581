// Reads redis-server's configuration file and flags: Redis's `loadServerConfig`.
import { textOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import { matchingPaths } from '../../shell/language/glob'
import type { Process } from '../../shell/process'
import { type ParsedValue, parseDirective } from './directives'
import { splitRedisArgs } from './resp'

const defaultSettings: { readonly [name: string]: string } = {
  appendonly: 'no',
  bind: '* -::*',
  databases: '16',
  dbfilename: 'dump.rdb',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  'stop-writes-on-bgsave-error': 'yes',
  'tcp-keepalive': '300',
  timeout: '0',
}

/** Why the server can't start: a line for its log, or the report of an invalid directive. */
export type ConfigurationError = { readonly logged: string } | { readonly report: string }

/** Converts flags to the lines that Redis appends to its configuration file. */
function flagLines(args: readonly string[]): readonly string[] {
  const lines: string[] = []
  for (const arg of args) {
    const last = lines.at(-1) ?? ''
    // The word after a bare name is its value, even if it looks like a flag.
    const needsValue = /^[^\s"]+$/.test(last) && !/^(save|sentinel)$/i.test(last)
    if (arg.startsWith('--') && !needsValue) lines.push(arg.slice(2))
    else lines.push(`${lines.pop() ?? ''} ${JSON.stringify(arg)}`)
  }
  return lines
}

/** The settings of a starting server. A later directive overrides an earlier one. */
export class RedisConfig {
  readonly settings: Map<string, string>
  readonly #process: Process
  readonly #version: string
  readonly #loadedPaths = new Set<string>()
  #savePoints = ''

  constructor(process: Process, version: string) {
    this.#process = process
    this.#version = version
    this.settings = new Map(Object.entries({ ...defaultSettings, dir: process.files.cwd }))
    // Sentinel isn't simulated: an ordinary server on its port logs that the mode has no effect.
    if (process.args.some((arg) => /^(--|(.*\/)?redis-)sentinel$/.test(arg)))
      this.settings.set('port', '26379').set('sentinel', '')
  }

  /** Reads the file that the first argument names, and then the flags. Stops at the first error. */
  load(): ConfigurationError | undefined {
    const args = this.#process.args.slice(1)
    const path = /^-./.test(args[0] ?? '') ? undefined : args.shift()
    if (path === undefined) return this.#applyLines(['', ...flagLines(args)])
    return this.#loadFile(path, flagLines(args))
  }

  #loadFile(path: string, appended: readonly string[]): ConfigurationError | undefined {
    if (this.#loadedPaths.has(path)) return undefined
    this.#loadedPaths.add(path)
    const read = this.#process.files.read(path)
    if (read.ok) return this.#applyLines([...textOf(read.value).split('\n'), ...appended])
    return { logged: `Fatal error, can't open config file '${path}': ${errorText(read.error)}` }
  }

  /** Since Redis 7, the path may be a pattern, which needn't match any file. */
  #include(path: string): ConfigurationError | undefined {
    const isPattern = /[*?[]/.test(path) && Number.parseInt(this.#version, 10) >= 7
    for (const file of isPattern ? matchingPaths(this.#process.files, path, false) : [path]) {
      const error = this.#loadFile(file, [])
      if (error) return error
    }
    return undefined
  }

  #applyLines(lines: readonly string[]): ConfigurationError | undefined {
    for (const [index, line] of lines.map((text) => text.trim()).entries()) {
      if (line === '' || line.startsWith('#')) continue
      const [word = '', ...values] = splitRedisArgs(line)
      const name = word.toLowerCase()
      const value = this.#parse(name, values)
      if (typeof value !== 'string') {
        const report = `
*** FATAL CONFIG FILE ERROR (Redis ${this.#version}) ***
Reading the configuration file, at line ${index + 1}
>>> '${line}'
${value.error}
`
        return { report }
      }
      const error = name === 'include' ? this.#include(value) : undefined
      if (error) return error
      if (name !== 'include') this.#set(name, value)
    }
    return undefined
  }

  #parse(name: string, values: readonly string[]): ParsedValue {
    const value = parseDirective(name, values, this.#version)
    if (name === 'sentinel' && !this.settings.has(name))
      return { error: 'sentinel directive while not in sentinel mode' }
    if (name !== 'dir' || typeof value !== 'string') return value
    const found = this.#process.files.stat(value)
    return found.ok ? value : { error: errorText(found.error) }
  }

  #set(name: string, value: string): void {
    // Each `save` directive adds save points, and an empty one removes them all.
    if (name === 'save') this.#savePoints = value && `${this.#savePoints} ${value}`.trim()
    const key = name === 'slaveof' ? 'replicaof' : name
    this.settings.set(key, name === 'save' ? this.#savePoints : value)
  }
}
