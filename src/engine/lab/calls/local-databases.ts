// Finds the settings that give `localhost` as a database's host, and whether that can be right.
import type { Service } from '../../api/generated/core-v1'
import { callsAnnotation } from './annotation'
import type { Caller } from './call'
import { isDataStore } from './data-directory'
import { wordsOf } from './keys'
import { selects } from './locate'
import { type AddressMention, mentionsIn } from './mentions'
import { databasePorts } from './protocol-ports'
import { settingsOf } from './settings'
import { commandOf } from './store-products'

const loopback = /^(localhost|127\.[\d.]+)$/
/** Matches the words of keys for an account's host, or for another environment. */
const unusedKey = /\b(root|user|grant|test|testing|dev|development|local)\b/
/** Matches the annotations and labels that ask a webhook for a sidecar. */
const injection = /inject|sidecar|upstreams|dapr\.io/
/** Matches a command that starts a database or a tunnel beside the program. */
const localServer =
  /proxy|bouncer|supervisor|port-forward|\b(ssh|socat|s?tunnel|pg_ctl|service \w+ start)\b|(redis|valkey)-server|(mysql|mariadb|mongo)d/
/** Matches a value that chooses a file or a socket, with which the host isn't used. */
const localStore = /sqlite|\bh2\b|\.sock\b|\/cloudsql/i
const cachePorts = [databasePorts.get('redis'), databasePorts.get('memcached')]

/** Whether something in the pod or on its node may be a database, or forward to one. */
export function mayServeLocally(caller: Caller, services: readonly Service[]): boolean {
  const { spec, metadata, container } = caller
  const targetPorts = services
    .filter((service) => selects(service, caller))
    .flatMap((service) => service.spec.ports ?? [])
    .map(({ port, targetPort = port }) => Number(targetPort))
  return (
    spec.containers.length > 1 ||
    spec.hostNetwork === true ||
    spec.initContainers?.some(({ restartPolicy }) => restartPolicy === 'Always') === true ||
    Object.keys({ ...metadata.labels, ...metadata.annotations }).some((key) =>
      injection.test(key),
    ) ||
    localServer.test(commandOf(container)) ||
    isDataStore(spec, targetPorts)
  )
}

/** Returns the variables and flags with a local database that no other setting replaces or turns off. */
export function localDatabases(caller: Caller): readonly AddressMention[] {
  if (caller.metadata.annotations?.[callsAnnotation] !== undefined) return []
  const settings = settingsOf(caller)
  const databases = mentionsIn(settings).filter(({ isData, isCertain }) => isData && isCertain)
  const remote = databases.filter(({ host }) => !loopback.test(host))
  const isUnused = (mention: AddressMention) => {
    const words = wordsOf(mention.setting.key)
    return (
      unusedKey.test(words.join(' ')) ||
      remote.some((other) => mayBeSame(mention, other)) ||
      settings.some(
        ({ key, value }) =>
          (localStore.test(value) && !isCache(mention)) ||
          (/^(false|no|off|0)$/i.test(value) && isSwitchOf(key, words)),
      )
    )
  }
  return databases.filter(
    (one) => loopback.test(one.host) && one.setting.type !== 'file' && !isUnused(one),
  )
}

const portOf = ({ port, likelyPort }: AddressMention) => port ?? likelyPort
const isCache = (mention: AddressMention) => cachePorts.includes(portOf(mention))

/** `DB_HOST` may mean any database but a cache. */
const mayBeSame = (a: AddressMention, b: AddressMention): boolean =>
  portOf(a) && portOf(b) ? portOf(a) === portOf(b) : isCache(a) === isCache(b)

/** Whether a key is such as `REDIS_ENABLED` or `USE_REDIS`, for the words of `REDIS_HOST`. */
function isSwitchOf(key: string, words: readonly string[]): boolean {
  const rest = wordsOf(key).filter((word) => !words.includes(word))
  return rest.length < wordsOf(key).length && /^(enabled?|use)$/.test(rest.join())
}
