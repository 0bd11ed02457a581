// Guesses from a manifest whether a program keeps data on an emptyDir.
import type { PodSpec } from '#engine/api/generated/core-v1'
import { mountsOf } from '#engine/lab/calls/data-directory'

const dataWord = /(^|[/_.-])((pg|app)?data(dir|base)?|db|storage|media|uploads?)($|[/_.-])/i
const scratchWord = /cache|(^|[/_.-])(te?mp|scratch|logs?|run|sockets?|shm|shared)($|[/_.-])/i

/** Returns the mount path. Undefined if every emptyDir is scratch space, or is filled at each start. */
export function findDataOnEmptyDir(spec: PodSpec): string | undefined {
  const filled = (spec.initContainers ?? [])
    .filter(({ command, args }) => !/\bch(own|mod)\b/.test(`${command} ${args}`))
    .flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name))
  const mounts = spec.containers
    .flatMap((container) => mountsOf(spec, container))
    .filter(({ volume, name }) => volume?.emptyDir && !filled.includes(name))
    .filter(({ name, at }) => !scratchWord.test(`${at}/${name}`))
  const byPath = mounts.find(({ at }) => dataWord.test(at))
  return (byPath ?? mounts.find(({ name }) => dataWord.test(name)))?.at
}
