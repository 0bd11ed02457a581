// How much CPU the software of well-known images uses. The figures are typical, not measured.
import { type Micros, micros, millis } from '../../../sim/time'

export interface CpuProfile {
  /** The millicores that the image's server uses while it has no requests. */
  readonly idleMillis: number
  /** The CPU time that it needs for one request. */
  readonly requestTime: Micros
}

const profile = (idleMillis: number, requestTime: Micros): CpuProfile => ({
  idleMillis,
  requestTime,
})

/** The profiles by space-separated image names: the last parts of the repositories. */
const profiles: readonly (readonly [string, CpuProfile])[] = [
  ['kube-apiserver', profile(42, millis(1))],
  ['etcd', profile(24, micros(300))],
  ['kube-controller-manager', profile(14, micros(300))],
  ['kube-scheduler', profile(6, micros(300))],
  ['cloud-controller-manager cluster-autoscaler metrics-server', profile(3, micros(300))],
  ['coredns', profile(2, micros(100))],
  ['controller speaker gateway-controller redis-operator', profile(2, micros(400))],
  ['kube-proxy traefik caddy httpd memcached', profile(1, micros(300))],
  ['nginx nginx-unprivileged haproxy', profile(0, micros(200))],
  ['redis valkey', profile(3, micros(50))],
  ['postgres', profile(1, micros(500))],
  ['mysql mariadb mongo rabbitmq', profile(7, micros(500))],
  ['node python ruby php hpa-example', profile(1, millis(1))],
  ['tomcat jenkins elasticsearch cassandra kafka zookeeper keycloak', profile(4, millis(2))],
  ['prometheus grafana', profile(4, millis(2))],
  ['wordpress', profile(1, millis(30))],
]

const byName: ReadonlyMap<string, CpuProfile> = new Map(
  profiles.flatMap(([names, found]) => names.split(' ').map((name) => [name, found] as const)),
)
const defaultProfile: CpuProfile = profile(0, micros(500))

/** Matches a command that keeps a container alive without starting the image's server. */
const waitCommand = /^(\S*sh -c )?(\S*\/)?(sleep|tail)\b|^\S*sh$/

export function cpuProfileOf(repository: string, argv: readonly string[]): CpuProfile {
  const found = byName.get(repository.slice(repository.lastIndexOf('/') + 1))
  if (!found || (found.idleMillis > 0 && waitCommand.test(argv.join(' ')))) return defaultProfile
  return found
}
