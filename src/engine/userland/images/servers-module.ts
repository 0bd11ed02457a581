import { LazyModule } from '../../sim/lazy-module'
import { lazyProgram } from '../shell/lazy-program'
import type { Program } from '../shell/process'
import type { Image } from './image'

/** The databases with their clients, and agnhost. */
export const serversModule = new LazyModule(() => import('./large-servers'))

const lazyServers = new WeakSet<Program>()

/** Returns a program of `serversModule`. The runtime preloads that for an image with such a program. */
export function lazyServer(
  select: (servers: typeof import('./large-servers')) => Program,
): Program {
  const program = lazyProgram(serversModule, select)
  lazyServers.add(program)
  return program
}

export const hasLazyServer = ({ programs = {} }: Image): boolean =>
  Object.values(programs).some((program) => lazyServers.has(program))
