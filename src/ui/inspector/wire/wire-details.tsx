import { useMemo } from 'react'
import { useServiceResponse } from '../../commands/service-responses'
import { viewsOf } from '../../kinds/cluster/views'
import { wireView } from '../../kinds/wire/wire-view'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { PanelFrame } from '../panel-frame'
import { Actions, Facts, Section, StatusSummary, SubjectLink } from '../parts'

/**
 * The inspector panel for a connection drawn on the stage: what it carries and why, its details,
 * its two ends and its actions.
 */
export function WireDetails({ wire }: { readonly wire: string }) {
  const session = useSession()
  const source = useMemo(() => {
    const { cluster, lab } = session
    const views = viewsOf(session)
    const { pods, services, replicaSets, deployments } = cluster
    const machines = derive([lab], () => {
      const state = lab.get()
      return { machines: state?.machines, etcd: state?.etcd.map((m) => [m.machine, m.role]) }
    })
    const sources = [pods, services, replicaSets, deployments, views.endpoints, machines]
    return derive(sources, () => wireView(session, wire))
  }, [session, wire])
  const { title, sub, tone, word, sentence, facts, ends } = useValue(source)
  const content = () => (
    <div data-testid="wire-details">
      <StatusSummary
        tone={tone}
        word={word && <span className="first-letter:uppercase">{word}</span>}
      >
        {sentence}
      </StatusSummary>
      <Actions subject={{ kind: 'wire', key: wire }} />
      <LastResponse wireKey={wire} />
      <Section title="Overview">
        <Facts facts={facts} />
      </Section>
      {ends.length > 0 && (
        <Section title="Connects">
          <ul className="space-y-1 text-[13px]">
            {ends.map(({ subject, label }) => (
              <li key={`${subject.kind} ${subject.key}`}>
                <SubjectLink subject={subject}>{label}</SubjectLink>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </div>
  )
  return (
    <PanelFrame
      kind="Connection"
      name={title}
      subtitle={sub}
      tabs={[{ id: 'overview', label: 'Overview', content }]}
    />
  )
}

/**
 * For a connection from a Service to a pod, shows the response to the user's last test request if
 * that pod served it.
 */
function LastResponse({ wireKey }: { readonly wireKey: string }) {
  const isEndpoint = wireKey.startsWith('endpoint:')
  const [service = '', pod = ''] = wireKey.slice('endpoint:'.length).split('>')
  const lastRequest = useServiceResponse(isEndpoint ? service : '')
  if (!lastRequest || lastRequest.response.pod !== pod) return null
  const { status, latencyMicros } = lastRequest.response
  return (
    <p className="mt-2 text-[13px]" data-testid="wire-answer">
      Last response: {status} in {Math.round(latencyMicros / 100) / 10} ms.
    </p>
  )
}
