import type { LazyModule } from '../../sim/lazy-module'
import { wait } from '../../sim/task'
import type { Program } from './process'

/** Returns a program whose code is downloaded on first use. `select` finds it in the module. */
export function lazyProgram<T>(module: LazyModule<T>, select: (exports: T) => Program): Program {
  return function* (process) {
    const program = select(yield* wait(process.computer.load(module)))
    return yield* program(process)
  }
}

type Programs = { readonly [name: string]: Program }

/** Returns a table of lazy programs. `names` has the keys of the module's table, between spaces. */
export function lazyPrograms<T>(
  module: LazyModule<T>,
  names: string,
  select: (exports: T) => Programs,
): Programs {
  const programOf = (name: string) => lazyProgram(module, (exports) => select(exports)[name]!)
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, programOf(name)]))
}
