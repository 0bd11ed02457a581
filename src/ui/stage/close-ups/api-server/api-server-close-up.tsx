import './api-server.css'
import { Check, Hourglass, X } from 'lucide-react'
import type { CSSProperties } from 'react'
import {
  type ApiRequestsInspection,
  mainStages,
  type RequestTrack,
} from '#engine/lab/inspections/store-inspection'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { componentSubject } from '../../../kinds/machine/component-catalog'
import { useInspection } from '../../../session/engine/use-inspection'
import { useSession } from '../../../session/owners/contexts'
import { useValue } from '../../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { Heading, Status } from '../parts'
import { elapsedText, outcomeTones, useShownSince } from '../user-requests'
import { shownTracks } from './api-server-model'

/** The stages' names, with the places where a narrow frame may hyphenate them. */
const STAGE_LABELS = mainStages.map((name) => name.replace(/[cz]ation/, '\u00ad$&'))

const at = (position: number) => ({ '--at': position }) as CSSProperties

/** Shows the requests to all API servers, because the load balancer chooses one for each. */
export default function ApiServerCloseUp({ closeUp }: { readonly closeUp: CloseUp<'api-server'> }) {
  const inspection = useInspection<ApiRequestsInspection>({ kind: 'apiRequests' })
  const requests = inspection?.requests ?? []
  const options = { since: useShownSince(), hidesComponents: spoilersStore.use(hidesMachineFaults) }
  // Prefer the current lesson step's requests: an older refused one would look like a result of this step.
  const stepBeganAt = useValue(useSession().lab)?.steps?.at(-1)?.beganAt
  const ofStep = stepBeganAt ? shownTracks(requests, { ...options, since: stepBeganAt }) : []
  const tracks = ofStep.length > 0 ? ofStep : shownTracks(requests, options)
  return (
    <div className="api-stages">
      <Servers latest={tracks[0]?.server ?? closeUp.machine} />
      <div className="stage-posts" aria-hidden>
        {STAGE_LABELS.map((label) => (
          <b key={label}>{label}</b>
        ))}
      </div>
      <ol className="cu-clipped" aria-label="Requests, newest first">
        {tracks.map((track) => (
          <Track key={track.id} track={track} />
        ))}
      </ol>
      {inspection && tracks.length === 0 && <p>Your next request will appear here.</p>}
    </div>
  )
}

/** The title line. The close-up points at the API server that handled the latest request, if that still runs. */
function Servers({ latest }: { readonly latest: string | undefined }) {
  const masters = useValue(useSession().lab)?.machines.filter(({ role }) => role === 'master') ?? []
  const running = masters.filter(({ processes }) =>
    processes.some(({ name, state }) => name === 'kube-apiserver' && state === 'running'),
  )
  const anchor = running.find(({ id }) => id === latest) ?? running[0]
  return (
    <Heading cards={anchor && [componentSubject(anchor.id, 'kube-apiserver')]}>
      {running.length < masters.length ? (
        <Status
          tone={anchor ? 'amber' : 'red'}
        >{`${running.length} of ${masters.length} running`}</Status>
      ) : (
        <small>Your latest requests</small>
      )}
    </Heading>
  )
}

function Track({ track }: { readonly track: RequestTrack }) {
  const { text, client, user, server, outcome, stop, note, message, durationMicros } = track
  const who = user && !track.isComponent ? `${client} as ${user}` : client
  const stoppedAt = mainStages[stop ?? -1]
  const duration = durationMicros === undefined ? '' : `, ${elapsedText(durationMicros)}`
  return (
    <li className="track" data-testid="request-track" data-tone={outcomeTones[outcome]}>
      <b className="track-what" title={text}>
        {text}
      </b>
      <small className="track-who" title={who}>
        {who}
      </small>
      <div className="track-rail">
        <i style={at(stop ?? mainStages.length - 0.5)} />
        {track.passed.map((sentences, index) => {
          const label = `${mainStages[index]} passed. ${sentences}`
          return (
            sentences !== null && (
              <span
                key={mainStages[index]}
                role="img"
                aria-label={label}
                title={label}
                data-tone="green"
                style={at(index)}
              >
                <Check aria-hidden />
              </span>
            )
          )
        })}
        {stop !== undefined && (
          <span
            className="track-stop"
            role="img"
            aria-label={stoppedAt ? `Stopped at ${stoppedAt}` : 'Stopped'}
            style={at(stop)}
          >
            {outcome === 'pending' ? <Hourglass aria-hidden /> : <X aria-hidden />}
          </span>
        )}
      </div>
      <b className="track-status" title={track.status}>
        {track.status}
      </b>
      <small className="track-server">{server ? server + duration : 'reached no server'}</small>
      {(note || message) && (
        <small className="track-message" title={message}>
          <b>{note}</b>
          {note && message && ': '}
          {message}
        </small>
      )}
    </li>
  )
}
