import type { Pod } from '#engine/api/generated/core-v1'
import type { PicturePart } from '#engine/lab/lessons/mark'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { Figure } from '../figure'
import { Status } from '../parts'
import { Restarts } from './container-box'
import { type FigurePart, markedContainer, podFigure } from './pod-figures'
import { type PodModel, podModel } from './pod-model'

interface Props {
  readonly pod: Pod
  readonly model: PodModel
  readonly mark: PicturePart<FigurePart>
  /** The template of the pod's workload, which may have changed since the pod was created. */
  readonly template?: Pod | undefined
  /** Replaces the log's last line. */
  readonly note?: string | undefined
}

/** Lists a pod's containers, and below them draws what the highlighted manifest field does. */
export function MarkedPod({ pod, model, mark, template, note }: Props) {
  const isHidden = spoilersStore.use(hidesExplanations)
  const marked = markedContainer(model, mark)
  const figure = podFigure(pod, model, { mark, isHidden })
  const wanted = template && podFigure(template, podModel(template), { mark, isHidden }).value
  const lastLine = isHidden ? undefined : marked.actual?.lastLine
  return (
    <div className="cu-marked-pod cu-stack">
      <div className="cu-pod-strip cu-line">
        <ul className="cu-line" aria-label="Containers" hidden={note !== undefined}>
          {model.containers.map((each) => (
            <li
              key={each.container.name}
              className="cu-box cu-line"
              title={`${each.container.name}: ${each.word}`}
              aria-current={each === marked || undefined}
            >
              {each.role !== 'main' && <small>{each.role}</small>}
              <b className="truncate">{each.container.name}</b>
              <Status tone={each.tone}>{each.word}</Status>
              {each === marked && <Restarts model={each} />}
            </li>
          ))}
        </ul>
        {(note ?? lastLine) && (
          <p className="truncate" title={note ?? lastLine}>
            {note ?? (
              <small>
                Last log line: <code>{lastLine}</code>
              </small>
            )}
          </p>
        )}
      </div>
      <Figure figure={figure}>
        {wanted !== undefined && wanted !== figure.value && (
          <span className="cu-tag" data-tone="amber" title={wanted}>
            <span className="truncate">In the template: {wanted}</span>
          </span>
        )}
      </Figure>
    </div>
  )
}
