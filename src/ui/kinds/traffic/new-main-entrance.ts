import { serviceSelects } from '#engine/api/networking/service-selector'
import { splitKey } from '#engine/api/object'
import type { Entrance } from '#engine/lab/entrances/entrances'
import type { Session } from '../../session/owners/session'
import { diagnosisOf } from '../cluster/diagnosis'
import { viewsOf } from '../cluster/views'

interface Entrances {
  /** Those that existed when the visitors started. */
  readonly before: readonly Entrance[]
  readonly now: readonly Entrance[]
}

const isService = ({ id }: Entrance) => id.startsWith('Service ')

/**
 * Returns a new entrance that is better than the one at `url`: any from outside instead of one from inside,
 * and an Ingress or a Gateway instead of an exposed Service. Undefined while a Service or route is starting.
 */
export function newMainEntrance(session: Session, url: string, { before, now }: Entrances) {
  const used = before.find(({ urls }) => urls[0] === url)
  if (used && !isService(used)) return undefined
  const isInside = used?.from !== 'internet'
  const added = now
    .filter((one) => one.from === 'internet' && (isInside || !isService(one)))
    .filter(({ id }) => !before.some((one) => one.id === id && one.from === 'internet'))
  const entries = added.length > 0 ? diagnosisOf(session).get()?.entries : undefined
  const starting = entries?.filter(({ state }) => state === 'waiting')
  if (!starting || starting.some(({ type }) => type === 'service' || type === 'route'))
    return undefined
  const ofApp = added.find((one) => leadsTo(session, one, used?.service ?? ''))
  return ofApp ?? added.find((one) => isInside && one === now[0])
}

/** Whether an entrance leads to a Service's pods. One in its namespace that leads to no pod was probably meant to. */
function leadsTo(session: Session, entrance: Entrance, service: string): boolean {
  const { services, pods } = session.cluster
  const podsOf = (key: string) => {
    const found = services.get(key)
    return found ? pods.all().filter(({ metadata }) => serviceSelects(found, metadata)) : []
  }
  const backends = viewsOf(session).entryPoints.get().get(entrance.key)?.backends
  const keys = backends?.map((backend) => backend.service) ?? [entrance.key]
  const [own, reached] = [podsOf(service), keys.flatMap(podsOf)]
  if (reached.length > 0) return reached.some((pod) => own.includes(pod))
  return keys.some((key) => splitKey(key).namespace === splitKey(service).namespace)
}
