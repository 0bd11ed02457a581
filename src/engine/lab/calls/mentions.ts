// The addresses in a container's settings, each with what its key and the other settings say about it.
import { isPort } from '../../std/ports'
import { type Address, addressesIn } from './addresses'
import { isDatabase, meaningOf, wordsOf } from './keys'
import { usualPort } from './protocol-ports'
import type { Setting } from './settings'

export interface AddressMention extends Address {
  readonly setting: Setting
  /** The variable that has the host, if `setting` only refers to it, as in `postgres://$(HOST)`. */
  readonly hostSetting: Setting | undefined
  /** The setting that has the port, such as `DB_PORT`. Undefined if that is `setting`, or none. */
  readonly portSetting: Setting | undefined
  /** The port that the key or the scheme suggests, if `port` is undefined. */
  readonly likelyPort: number | undefined
  /** Whether it is a database's address. */
  readonly isData: boolean
}

const webPorts: ReadonlyMap<string, number> = new Map(
  Object.entries({ http: 80, ws: 80, https: 443, wss: 443 }),
)

export function mentionsIn(settings: readonly Setting[]): readonly AddressMention[] {
  const ports = portsByStem(settings)
  const variables = settings.filter(({ type }) => type === 'variable')
  const mentionOf = (setting: Setting, address: Address): AddressMention => {
    const { host, scheme } = address
    const { stem } = meaningOf(setting.key)
    const words = [...wordsOf(scheme), ...wordsOf(setting.key)]
    const referredTo = (value: string) =>
      setting.line?.includes('$(')
        ? variables.find((one) => one.value === value && setting.line?.includes(`$(${one.key})`))
        : undefined
    // `PORT` beside `HOST` is as often the program's own port.
    const beside = address.port === undefined && stem ? ports.get(stem) : undefined
    const port = address.port ?? (beside ? Number(beside.value) : webPorts.get(scheme))
    const hasDataPort = setting.type === 'variable' && isDatabase([], address.port)
    return {
      ...address,
      port,
      isCertain: address.isCertain || (hasDataPort && isDatabase(words, undefined)),
      setting,
      hostSetting: referredTo(host),
      portSetting: beside ?? referredTo(`${port}`),
      likelyPort: Number(ports.get(stem)?.value) || usualPort(words),
      isData: isDatabase(words, port) && !webPorts.has(scheme),
    }
  }
  return settings
    .filter(({ key }) => !meaningOf(key).isNotCalled)
    .flatMap((one) => addressesIn(one.key, one.value).map((address) => mentionOf(one, address)))
}

/** Returns the settings such as `DB_PORT`, by their stem. */
function portsByStem(settings: readonly Setting[]): ReadonlyMap<string, Setting> {
  const ports = new Map<string, Setting>()
  for (const setting of settings) {
    const words = wordsOf(setting.key)
    if (words.at(-1) === 'port' && isPort(Number(setting.value)))
      ports.set(words.slice(0, -1).join(' '), setting)
  }
  return ports
}
