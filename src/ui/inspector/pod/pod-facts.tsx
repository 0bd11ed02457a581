import type { Pod } from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { keyOf } from '#engine/api/object'
import { SERVICES } from '#engine/api/resources'
import { durationText, microsOf } from '../../base/time'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { pod as kind } from '../../kinds/pod/pod'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { type Fact, Facts, Section, SubjectLink } from '../parts'
import { useEpoch, useNow } from '../use-now'

export function PodFacts({ pod }: { readonly pod: Pod }) {
  const epochMs = useEpoch()
  const now = useNow()
  const start = microsOf(pod.metadata.creationTimestamp, epochMs)
  const { title, facts } = kind.details(pod)
  return (
    <Section title={title}>
      <Facts
        facts={[
          ['Age', start === undefined ? 'unknown' : durationText(now - start)],
          ...facts.map(({ label, text }): Fact => [label, text]),
          ['Services', <Services key="services" pod={pod} />],
        ]}
      />
    </Section>
  )
}

/** Links to the Services whose selector matches the pod. */
function Services({ pod }: { readonly pod: Pod }) {
  const { cluster } = useSession()
  const services = useDerived(
    () =>
      derive([cluster.services], () =>
        cluster.services.all().filter((s) => serviceSelects(s, pod.metadata)),
      ),
    [cluster, pod],
  )
  const blindSpot = useBlindSpot(SERVICES, pod.metadata.namespace)
  if (services.length === 0) return blindSpot ? 'unknown' : 'none'
  return services.map((service, index) => (
    <span key={keyOf(service)}>
      {index > 0 && ', '}
      <SubjectLink subject={{ kind: 'service', key: keyOf(service) }}>
        {service.metadata.name}
      </SubjectLink>
    </span>
  ))
}
