// Recognizes databases by their images, and finds the volume that holds their data.
import type { Container, PodSpec, Volume } from '../api/generated/core-v1'
import { isOtherProtocol } from '../lab/calls/protocol-ports'
import { shortRepository } from '../lab/calls/stand-in-images'

/** The data directory of each official image, by the last part of its repository. */
const dataDirectories: { readonly [image: string]: string | undefined } = {
  cassandra: '/var/lib/cassandra',
  'clickhouse-server': '/var/lib/clickhouse',
  couchdb: '/opt/couchdb/data',
  elasticsearch: '/usr/share/elasticsearch/data',
  mariadb: '/var/lib/mysql',
  mongo: '/data/db',
  mysql: '/var/lib/mysql',
  'mysql-server': '/var/lib/mysql',
  neo4j: '/data',
  percona: '/var/lib/mysql',
  postgis: '/var/lib/postgresql/data',
  postgres: '/var/lib/postgresql/data',
  redis: '/data',
  valkey: '/data',
}
const bitnamiDatabases = ['mariadb', 'mongodb', 'mysql', 'postgresql', 'redis', 'valkey']
/** Servers that keep state, and whose data directory isn't checked. */
const otherStores = /\b(etcd|kafka|memcached|minio|mssql|nats|rabbitmq|zookeeper)\b/

export interface DataDirectory {
  readonly container: Container
  readonly path: string
  /** The pod's volume that has it. Undefined if it is deleted with the container. */
  readonly volume: Volume | undefined
  /** The path of a volume that is hidden by the image's own, deeper `VOLUME`. */
  readonly hiddenMount?: string
}

/** Returns the image's default directory, which it also declares as a `VOLUME`. */
function defaultDirectory({ image = '' }: Container): string | undefined {
  const repository = shortRepository(image)
  const name = repository.slice(repository.lastIndexOf('/') + 1)
  if (/\bbitnami(legacy)?\//.test(repository)) {
    return bitnamiDatabases.includes(name) ? `/bitnami/${name}/data` : undefined
  }
  const major = Number(/:(\d+)/.exec(image.slice(image.lastIndexOf('/') + 1))?.[1] ?? Infinity)
  if (name === 'postgres' && major >= 18) return '/var/lib/postgresql'
  return Object.hasOwn(dataDirectories, name) ? dataDirectories[name] : undefined
}

const isWithin = (path: string, directory: string) => `${path}/`.startsWith(`${directory}/`)
const trimSlash = (path: string) => path.replace(/\/+$/, '')

/** Undefined if the pod runs no known database, or if a configuration file may have moved its data. */
export function dataDirectoryOf({ containers, volumes = [] }: PodSpec): DataDirectory | undefined {
  const container = containers.find(defaultDirectory)
  if (!container) return undefined
  const { env = [], command = [], args = [], volumeMounts = [] } = container
  const usual = defaultDirectory(container) as string
  const [, flag] =
    /--(?:datadir|dbpath|dir)[= ]"?(\/[^\s"]+)/.exec([...command, ...args].join(' ')) ?? []
  const path = trimSlash(flag ?? env.find(({ name }) => name === 'PGDATA')?.value ?? usual)
  const mounts = volumeMounts.map(({ name, mountPath }) => ({
    at: trimSlash(mountPath),
    volume: volumes.find((volume) => volume.name === name),
  }))
  const [mount] = mounts
    .filter(({ at }) => isWithin(path, at))
    .sort((a, b) => b.at.length - a.at.length)
  const isHidden = mount && isWithin(path, usual) && mount.at.length < usual.length
  if (mount && (!isHidden || usual.startsWith('/bitnami/')))
    return { container, path, volume: mount.volume }
  const lasting = mounts.filter(({ volume }) => volume?.persistentVolumeClaim ?? volume?.hostPath)
  const isConfigured = container.envFrom ?? mounts.find(({ volume }) => volume?.configMap)
  if (lasting.some(({ at }) => isConfigured || isWithin(at, path))) return undefined
  return { container, path, volume: undefined, ...(mount && { hiddenMount: mount.at }) }
}

/** Whether a pod runs a database or a broker. A second replica of it would have other data. */
export function isDataStore({ containers }: PodSpec, ports: readonly number[]): boolean {
  const isStore = (container: Container) =>
    defaultDirectory(container) !== undefined ||
    otherStores.test(shortRepository(container.image ?? '')) ||
    container.ports?.some(({ containerPort }) => isOtherProtocol(containerPort))
  return ports.some(isOtherProtocol) || containers.some(isStore)
}
