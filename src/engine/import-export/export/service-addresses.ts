// Separates the cluster IP and node ports that the user chose from those that were allocated.
import type { Service, ServiceSpec } from '../../api/generated/core-v1'
import type { UserObject } from '../../lab/runs/user-objects'
import { type Fields, omitUndefined } from '../../std/plain-object'

/** Returns a Service's spec with only those addresses and ports that the user's requests had. */
export function withChosenAddresses(spec: ServiceSpec | undefined, source: UserObject): Fields {
  const live = (source.live as Service).spec
  const createdPorts = (source.created as Service).spec?.ports?.map(({ nodePort }) => nodePort)
  const inCreate = wordsOf([source.requestBody])
  // An update that replaces the whole Service also repeats what was allocated before it.
  const inAny = wordsOf([source.requestBody, ...source.updateBodies])
  const ifIn = <T>(words: ReadonlySet<string>, value: T) =>
    words.has(String(value)) ? value : undefined
  const ports = spec?.ports?.map((port, index) => {
    const nodePort = live?.ports?.[index]?.nodePort
    const words = createdPorts?.includes(nodePort) ? inCreate : inAny
    return omitUndefined({ ...port, nodePort: ifIn(words, nodePort) })
  })
  return omitUndefined({
    ...spec,
    ports,
    clusterIP: spec?.clusterIP ?? ifIn(inCreate, live?.clusterIP),
    healthCheckNodePort: ifIn(inCreate, live?.healthCheckNodePort),
  })
}

/** The keys and values in request bodies, whatever their format or patch type. */
function wordsOf(bodies: readonly unknown[]): ReadonlySet<string> {
  const texts = bodies.map((body) => (typeof body === 'string' ? body : JSON.stringify(body)))
  return new Set(texts.flatMap((text) => text.split(/[\s"',{}[\]]+:?/)))
}
