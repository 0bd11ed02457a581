import { Check, Minus, X } from 'lucide-react'
import type { RequestStage, StepDetails } from '#engine/lab/explanations/story'
import { ForbiddenHelp } from '../commands/access/forbidden-help'

const ICONS = { passed: Check, refused: X, notReached: Minus } as const

/**
 * The API server's stages for one request, from authentication to etcd. The stages that a refused
 * request passed start collapsed, so that the refusal is in view.
 */
export function RequestStages({ stages = [], forbiddenUser }: StepDetails) {
  const isRefused = stages.some(({ outcome }) => outcome === 'refused')
  return (
    <ol className="follow-section" aria-label="The API server's checks">
      {stages.map((stage) => {
        const { name, outcome, items, message } = stage
        const Icon = ICONS[outcome]
        return (
          <li
            key={name}
            className="follow-stage"
            data-testid="request-stage"
            data-outcome={outcome}
          >
            <Icon aria-hidden />
            {items.length === 0 && message === undefined ? (
              <Title {...stage} />
            ) : (
              <details open={!isRefused || outcome === 'refused'}>
                <summary>
                  <Title {...stage} />
                </summary>
                {items.length > 0 && <p>{items.join(' ')}</p>}
                {message !== undefined && <p>{message}</p>}
                {message !== undefined && forbiddenUser && (
                  <ForbiddenHelp message={message} groups={forbiddenUser.groups} />
                )}
              </details>
            )}
          </li>
        )
      })}
    </ol>
  )
}

function Title({ name, outcome, error }: RequestStage) {
  return (
    <span>
      <b>{error === undefined ? name : `${name}: ${error}`}</b>
      {outcome === 'passed' && <span className="sr-only">: passed</span>}
      {outcome === 'notReached' && ': not reached'}
    </span>
  )
}
