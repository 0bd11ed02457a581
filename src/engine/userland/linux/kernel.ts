// The settings of a machine's running Linux kernel: sysctls, modules and swap. A reboot loses them.
import type { StepKey } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { dependenciesOf, nodeModules } from './modules'
import { SwapAreas } from './swap'
import { bridgeSysctls, defaultSysctls, forwardingSysctls } from './sysctls'

export class LinuxKernel {
  readonly swap = new SwapAreas(() => this.#onChange('swap'))
  /** Counts the overlay file systems, each of which keeps the module `overlay` in use. */
  overlayMounts = (): number => 0
  readonly #modules = new Set<string>()
  /** The sysctls that have been written, by path below `/proc/sys`. */
  readonly #sysctls = new Map<string, string>()
  readonly #onChange: (setting: string) => void

  /** Starts with the settings that the installed configuration files give, without reading them. */
  constructor(onChange = (_setting: string) => {}) {
    this.#onChange = onChange
    for (const name of nodeModules) this.loadModule(name)
    for (const path of Object.values(forwardingSysctls)) this.#sysctls.set(path, '1')
  }

  /** Restores Linux's own defaults. */
  reset(): void {
    this.#modules.clear()
    this.#sysctls.clear()
  }

  /** Returns a sysctl's value. Undefined if it is unknown, or if its module isn't loaded. */
  sysctl(path: string): string | undefined {
    if (path.startsWith('net/bridge/') && !this.#modules.has('br_netfilter')) return undefined
    return this.#sysctls.get(path) ?? defaultSysctls.get(path)
  }

  setSysctl(path: string, value: string): void {
    if (this.sysctl(path) === value) return
    this.#sysctls.set(path, value)
    this.#onChange(path)
  }

  /** The loaded modules, oldest first. */
  get modules(): ReadonlySet<string> {
    return this.#modules
  }

  /** Loads a module after its dependencies. Returns false if there is no such module. */
  loadModule(name: string): boolean {
    const dependencies = dependenciesOf(name)
    if (!dependencies) return false
    for (const dependency of dependencies) this.loadModule(dependency)
    this.#modules.add(name)
    return true
  }

  /** Returns a module's reference count, and the loaded modules that depend on it. */
  moduleUsers(name: string): { readonly count: number; readonly names: readonly string[] } {
    const names = [...this.#modules].filter((other) => dependenciesOf(other)?.includes(name))
    return { names, count: name === 'overlay' ? this.overlayMounts() : names.length }
  }

  /** Returns false if the module is in use. */
  unloadModule(name: string): boolean {
    if (this.moduleUsers(name).count > 0) return false
    this.#modules.delete(name)
    for (const path of name === 'br_netfilter' ? Object.values(bridgeSysctls) : []) {
      this.#sysctls.delete(path)
      this.#onChange(path)
    }
    return true
  }
}

/** The key of the step that last changed a machine's setting: a sysctl's path, `swap` or `cni`. */
export const settingKey = (machine: string, setting: string): StepKey =>
  `${machine}/setting/${setting}`

const stateKey = 'linux'

export function linuxKernel({ host: { kernelState }, causes, self }: ProcessEnv): LinuxKernel {
  if (!kernelState.has(stateKey)) {
    const record = (name: string) => causes.addKey(settingKey(self.machine, name), causes.current)
    kernelState.set(stateKey, new LinuxKernel(record))
  }
  return kernelState.get(stateKey) as LinuxKernel
}

/** Reads a setting for an observer. Undefined if nothing has used the machine's kernel. */
export const peekSysctl = ({ kernelState }: ProcessEnv['host'], name: string): string | undefined =>
  (kernelState.get(stateKey) as LinuxKernel | undefined)?.sysctl(name)
