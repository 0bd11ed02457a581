import { CircleCheck, CircleX } from 'lucide-react'
import { useState } from 'react'
import type { Service } from '#engine/api/generated/core-v1'
import { keyOf, splitKey } from '#engine/api/object'
import { ENDPOINTSLICES } from '#engine/api/resources'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { Button } from '../base/controls/button'
import { showRequestTrace } from '../commands/connection-test'
import { requestText, sendServiceRequest } from '../commands/service-request'
import { viewsOf } from '../kinds/cluster/views'
import { useBlindSpot } from '../kinds/cluster/visibility'
import { Explanation } from '../marks/explanation'
import { Needs } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import { ExpandableList, Hint, Section, SubjectLink } from './parts'
import { readableText } from './readable-text'

interface RequestResult {
  readonly id: number
  readonly url: string
  readonly response: TrafficResponse
}

const RESULTS_MAX = 8

/**
 * The Service-specific sections of the inspector: a button that sends a test request, and the
 * Service's endpoints.
 */
export function ServiceRequests({ service }: { readonly service: Service }) {
  return (
    <>
      <Needs capability="traffic">
        <TryIt service={service} />
      </Needs>
      <Endpoints serviceKey={keyOf(service)} />
    </>
  )
}

function TryIt({ service }: { readonly service: Service }) {
  const session = useSession()
  const [results, setResults] = useState<readonly RequestResult[]>([])
  const { name, namespace } = service.metadata
  const port = service.spec?.ports?.[0]?.port ?? 80
  const url = `${name}.${namespace}${port === 80 ? '' : `:${port}`}`
  const send = async () => {
    const response = await sendServiceRequest(session, keyOf(service))
    if (!response) return
    setResults((old) =>
      [{ id: (old[0]?.id ?? 0) + 1, url, response }, ...old].slice(0, RESULTS_MAX),
    )
  }
  return (
    <Section title="Try it">
      <Button variant="primary" onClick={() => void send()} data-testid="send-request">
        Send request
      </Button>
      {results.length > 0 && (
        <ol className="mt-2 space-y-1 text-[13px]" aria-label="Responses, newest first">
          {results.map((result) => (
            <li
              key={result.id}
              data-testid="answer"
              data-status={result.response.status}
              data-pod={result.response.pod ?? ''}
              className="wrap-anywhere"
            >
              {requestText(result.url, result.response)}{' '}
              <button
                type="button"
                className="link"
                onClick={() => showRequestTrace(session, result.url, result.response)}
                data-testid="show-steps"
              >
                Show steps
              </button>
              <ResponsePreview body={result.response.body} />
            </li>
          ))}
        </ol>
      )}
    </Section>
  )
}

function ResponsePreview({ body }: { readonly body: string }) {
  const text = readableText(body)
  if (text === '') return null
  return (
    <p
      className="mt-0.5 line-clamp-4 rounded bg-page px-2 py-1 font-mono text-xs whitespace-pre-wrap"
      data-testid="answer-text"
    >
      {text}
    </p>
  )
}

function Endpoints({ serviceKey }: { readonly serviceKey: string }) {
  const views = viewsOf(useSession())
  const endpoints = useDerived(
    () => derive([views.endpoints], () => views.endpoints.get().get(serviceKey) ?? []),
    [views, serviceKey],
  )
  if (useBlindSpot(ENDPOINTSLICES, splitKey(serviceKey).namespace)) return null
  return (
    <Section title={`Endpoints (${endpoints.length})`}>
      {endpoints.length === 0 && (
        <Explanation>
          <Hint>No pod matches the selector, or none has an IP address yet.</Hint>
        </Explanation>
      )}
      <ExpandableList items={endpoints} what="endpoints" first={8}>
        {(endpoint) => (
          <li
            key={endpoint.pod + endpoint.address}
            className="flex items-center gap-2"
            data-testid="endpoint"
            data-ready={endpoint.ready}
          >
            {endpoint.ready ? (
              <CircleCheck size={14} className="shrink-0 text-green" aria-label="ready" />
            ) : (
              <CircleX size={14} className="shrink-0 text-amber" aria-label="not ready" />
            )}
            {endpoint.pod === '' ? (
              'external'
            ) : (
              <SubjectLink subject={{ kind: 'pod', key: endpoint.pod }}>
                {splitKey(endpoint.pod).name}
              </SubjectLink>
            )}
            <span className="ml-auto shrink-0 font-mono text-xs text-muted">
              {endpoint.address}
            </span>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
