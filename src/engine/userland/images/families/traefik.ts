import { newProgram } from '../../files/node'
import type { Program } from '../../shell/process'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { image } from '../define'
import { entrypointOf } from '../servers/entrypoint'
import type { GoFlags } from '../servers/go'
import { textResponse } from '../servers/http'
import { healthOnlyServer } from '../stand-ins/health-only'

/** Returns the ports of flags such as `--entryPoints.web.address=:8000/tcp`. */
function entryPointPorts(flags: GoFlags): readonly number[] {
  const ports = flags.names
    .filter((name) => /^entrypoints\.[^.]+\.address$/i.test(name))
    .map((name) => Number(/:(\d+)(\/tcp)?$/.exec(flags.text(name))?.[1]))
    .filter((port) => port > 0)
  return ports.length > 0 ? ports : [80]
}

const traefik: Program = (process) => {
  // The ping and the insecure dashboard share the entry point `traefik`, on 8080 by default.
  const hasFlag = (pattern: RegExp) => process.args.some((arg) => pattern.test(arg))
  const hasPing = hasFlag(/^--ping(=true)?$/)
  const needsDefault =
    (hasPing || hasFlag(/^--api\.insecure(=true)?$/)) && !hasFlag(/^--entrypoints\.traefik\./i)
  return healthOnlyServer({
    name: 'traefik',
    ports: (flags) => [...entryPointPorts(flags), ...(needsDefault ? [8080] : [])],
    routes: { '/ping': () => textResponse('OK') },
    omits: 'route requests',
    defaultStatus: 404,
    memoryMiB: 30,
    startMillis: 100,
  })(process)
}

export const traefikImage = image('traefik', 48, {
  on: alpine(),
  files: { ...programsIn('usr/local/bin', 'traefik'), 'entrypoint.sh': newProgram('entrypoint') },
  entrypoint: ['/entrypoint.sh'],
  cmd: ['traefik'],
  ports: [80],
  programs: { entrypoint: entrypointOf('traefik'), traefik },
})
