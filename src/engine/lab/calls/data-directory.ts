// Finds where a database keeps its data, and the volume that holds it.
import type { Container, PodSpec, Volume } from '../../api/generated/core-v1'
import { isOtherProtocol } from './protocol-ports'
import { shortRepository } from './repository-patterns'
import { isStandIn } from './stand-in-images'
import { commandOf, findServer, hasName, type Product } from './store-products'

export interface DataDirectory {
  readonly container: Container
  readonly path: string
  /** The pod's volume that has it. Undefined if it is deleted with the container. */
  readonly volume: Volume | undefined
  /** The path of a volume that is hidden by the image's own, deeper `VOLUME`. */
  readonly hiddenMount?: string
}

export interface DatabaseServer {
  readonly product: Product
  readonly container: Container
  /** The text of its mounted configuration files. Undefined if they weren't read. */
  readonly config?: string
}

export const isWithin = (path: string, directory: string) => `${path}/`.startsWith(`${directory}/`)
export const isBitnami = ({ image = '' }: Container) => /\bbitnami\w*\//.test(image)
const configPath = /^\/(etc|docker-entrypoint)\b/
/** Matches an absolute path without a variable or another sign that a shell would expand. */
const literalPath = /^\/[\w./@-]+$/
const trimSlash = (path: string) => path.replace(/\/+$/, '')

/** Returns the mounts that could hold data, deepest first. A lasting one outlives its pod. */
export function mountsOf({ volumes = [] }: PodSpec, { volumeMounts = [] }: Container) {
  return volumeMounts
    .flatMap((mount) => {
      const volume = volumes.find(({ name }) => name === mount.name)
      const isConfig =
        volume?.configMap ?? volume?.secret ?? volume?.projected ?? volume?.downwardAPI
      if (isConfig || mount.readOnly || configPath.test(mount.mountPath)) return []
      const isLasting = !volume?.emptyDir && !volume?.ephemeral
      return [{ ...mount, at: trimSlash(mount.mountPath), volume, isLasting }]
    })
    .sort((a, b) => b.at.length - a.at.length)
}

/** Returns a server's files, variables and command as lines. Later settings take precedence. */
export function settingsText({ container, config = '' }: DatabaseServer): string {
  const variables = (container.env ?? []).map(({ name, value = '' }) => `${name}=${value}`)
  return [config, ...variables, commandOf(container)].join('\n').replace(/^[ \t]*#.*/gm, '')
}

/** Returns the last value of the settings that a pattern names. Undefined if there is none. */
export function settingOf(server: DatabaseServer, names: string): string | undefined {
  // Matches `NAME=value`, `--name value` and `name: "value"`.
  const pattern = new RegExp(`(?<![a-zA-Z])(?:${names})["']?[ \t=:]+["']?([^\\s"';]*)`, 'gm')
  const expand = (all: string, name: string) =>
    server.container.env?.find((one) => one.name === name)?.value ?? all
  return [...settingsText(server).matchAll(pattern)]
    .at(-1)?.[1]
    ?.replace(/\$[({]?(\w+)[)}]?/g, expand)
}

/** Returns the image's own data directory. Undefined if its name and tag don't determine it. */
export function defaultDirectory({ product, container }: DatabaseServer): string | undefined {
  const { image = '' } = container
  const repository = shortRepository(image)
  if (isBitnami(container)) {
    const name = repository.replace(/.*\/|-.*/g, '')
    return `/bitnami/${name}/${product.family === 'rabbitmq' ? 'mnesia' : 'data'}`
  }
  if (product.family !== 'postgres') return product.directory
  // PostgreSQL 18 moved the directory. A tag has the version as in `17.2` or `2.19-pg17`.
  const isLatest = repository === 'postgres' && !/@|:\d/.test(image)
  const [, major] = /\bpg(\d\d)\b/.exec(image) ?? /:(9|\d\d)\b[^/]*$/.exec(image) ?? []
  if (!isLatest && !(major && hasName(product, container))) return undefined
  return Number(major) < 18 ? product.directory : '/var/lib/postgresql'
}

/** Undefined if the directory isn't known, or if a volume elsewhere may have the data instead. */
export function locateData(spec: PodSpec, server: DatabaseServer): DataDirectory | undefined {
  const { product, container, config } = server
  const mounts = mountsOf(spec, container)
  const usual = defaultDirectory(server) ?? mounts.find(({ at }) => at === product.directory)?.at
  const moved = product.movedBy && settingOf(server, product.movedBy)
  // Redis writes to its working directory.
  const start =
    (product.family === 'redis' && !isBitnami(container) && container.workingDir) || usual
  const path = trimSlash(moved?.replace(/^\.\/?$/, start ?? '') ?? start ?? '')
  if (!literalPath.test(path)) return undefined
  const mount = mounts.find(({ at }) => isWithin(path, at))
  // The image's own `VOLUME` hides a volume that is mounted above it.
  const imageVolume = product.isVolume && !isBitnami(container) && (usual ?? product.directory)
  const isInImageVolume = imageVolume && isWithin(path, imageVolume)
  const isHidden = mount && isInImageVolume && !isWithin(mount.at, imageVolume)
  if (mount?.isLasting && !isHidden) return { container, path, volume: mount.volume }
  const hasUnreadSettings =
    config === undefined && (container.envFrom ?? spec.volumes?.some((one) => one.configMap))
  const isPathCertain = usual && product.family && !isStandIn(container) && !hasUnreadSettings
  const mayHaveData = (at: string) => !isPathCertain || isWithin(at, path)
  if (mounts.some(({ at, isLasting }) => isLasting && mayHaveData(at))) return undefined
  if (isHidden) return { container, path, volume: undefined, hiddenMount: mount.at }
  return { container, path, volume: mount?.volume }
}

/** Undefined if the pod runs no known database, or if its data directory isn't known. */
export function dataDirectoryOf(spec: PodSpec): DataDirectory | undefined {
  const server = findServer(spec.containers)
  return server && locateData(spec, server)
}

/** Whether a pod runs a database or a broker. A second replica of it would have other data. */
export function isDataStore({ containers }: PodSpec, ports: readonly number[]): boolean {
  const declared = containers.flatMap((one) => one.ports ?? []).map((one) => one.containerPort)
  return [...ports, ...declared].some(isOtherProtocol) || !!findServer(containers, ports)
}
